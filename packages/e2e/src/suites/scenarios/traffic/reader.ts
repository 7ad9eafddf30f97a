import { setTimeout as sleep } from 'node:timers/promises'
import type { Read } from '../../../workloads/writers/history.js'

const REST_MS = 20

/** Asks again and again how many ids there are, and ends with what was answered. An answer that fails is none. */
export const readUntil = async (read: () => Promise<number>, over: AbortSignal): Promise<readonly Read[]> => {
  const reads: Read[] = []
  while (!over.aborted) {
    const tInvoke = performance.now()
    const count = await Promise.race([read().catch(() => undefined), aborted(over)])
    if (count !== undefined) reads.push({ tInvoke, tDone: performance.now(), count })
    await sleep(REST_MS, undefined, { signal: over }).catch(() => {})
  }
  return reads
}

const aborted = (signal: AbortSignal): Promise<undefined> =>
  new Promise((resolve) => {
    if (signal.aborted) resolve(undefined)
    signal.addEventListener('abort', () => resolve(undefined), { once: true })
  })
