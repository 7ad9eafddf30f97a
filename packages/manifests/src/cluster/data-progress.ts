import type { V1Pod } from '@kubernetes/client-node'
import type { Clock } from './clock.js'
import type { Connection } from './connection.js'
import { execScript } from './exec.js'
import { isReady } from './explain.js'
import { EXEC_TIMEOUT_MS, isRunning, podsOf, type Subject } from './look.js'
import type { Work } from './poll.js'

/** Each reading starts a process in a pod, and may print a line. */
const EVERY_MS = 10_000

/** The end of a readiness text, as progress.sh writes it: `loading its data (1024 of 4096 bytes)`. */
const PROGRESS = /(\w[\w ]*) \((\d+)(?: of \d+)? (?:bytes|keys)\)$/m

type ReadinessTexts = ReadonlyArray<readonly [pod: string, text: string]>

/** Only an amount beyond all earlier ones is an advance, so a resync that starts over again and again does not prolong a wait. */
export const trackProgress = (clock: Clock, read: () => Promise<ReadinessTexts>): Work => {
  const highest = new Map<string, number>()
  let readAt = clock.now()
  let lines: string[] = []
  return async () => {
    let hasAdvanced = false
    if (clock.now() - readAt < EVERY_MS) return { lines, hasAdvanced }
    readAt = clock.now()
    lines = []
    for (const [pod, text] of await read()) {
      const [progress, activity, amount] = PROGRESS.exec(text) ?? []
      if (progress === undefined) continue
      lines.push(`${pod} is ${progress}`)
      const key = `${pod} ${activity}`
      if (Number(amount) <= (highest.get(key) ?? 0)) continue
      highest.set(key, Number(amount))
      hasAdvanced = true
    }
    return { lines, hasAdvanced }
  }
}

/** Follows the loads and resyncs of the Redis pods that are not ready. */
export const dataProgress = (connection: Connection, subject: Subject, signal: AbortSignal): Work => {
  // A pod that cannot be asked shows no progress, and the diagnosis after the timeout describes it.
  const textOf = (pod: V1Pod): Promise<string> =>
    execScript(connection, pod, 'redis', 'sh /scripts/probe.sh ready', EXEC_TIMEOUT_MS).catch(() => '')
  return trackProgress(connection.clock, async () => {
    const pods = (await podsOf(connection, subject, signal)).filter((pod) => isRunning(pod, 'redis') && !isReady(pod))
    return Promise.all(pods.map(async (pod) => [pod.metadata?.name ?? '', await textOf(pod)] as const))
  })
}
