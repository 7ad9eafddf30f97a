import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from '@switchmaster/client'
import { startLocal } from '@switchmaster/e2e'
import { causeFailover, plannedFailover } from '@switchmaster/e2e/internal'
import { BOUND_MS, type Sample } from '../../benchmark.js'
import { OURS } from '../setup/clients.js'
import { sentinelOptions } from '../setup/cluster.js'

const CHANNEL = 'news'
const PUBLISH_EVERY_MS = 10
/** This outlasts the hooks' last steps, which could interrupt the messages again. */
const TAIL_MS = 2_000

/** Measures the time from `publish()` to another client's listener, through a planned failover with the server scripts. */
export const measureMessageDelay = async (signal: AbortSignal): Promise<readonly Sample[]> => {
  await using cluster = await startLocal({ recommended: true })
  await using publisher = new Redis(sentinelOptions(cluster))
  await using subscriber = new Redis(sentinelOptions(cluster))
  for (const client of [publisher, subscriber]) client.on('error', () => {})
  const missing = new Set<string>()
  let longestMs = 0
  subscriber.on('message', (_channel: string, sentAt: string) => {
    if (missing.delete(sentAt)) longestMs = Math.max(longestMs, performance.now() - Number(sentAt))
  })
  await Promise.all([subscriber.subscribe(CHANNEL), publisher.ping()])
  const timer = setInterval(() => {
    const sentAt = String(performance.now())
    missing.add(sentAt)
    // A rejected message counts as missing.
    publisher.publish(CHANNEL, sentAt).catch(() => {})
  }, PUBLISH_EVERY_MS)
  try {
    // Sentinel's timers have a period of one second.
    await sleep(1_000 * (1 + Math.random()), undefined, { signal })
    await causeFailover(cluster, plannedFailover(), { signal })
    await sleep(TAIL_MS, undefined, { signal })
  } finally {
    clearInterval(timer)
  }
  const deadline = performance.now() + BOUND_MS
  while (missing.size > 0 && performance.now() < deadline) await sleep(50, undefined, { signal })
  return [
    { metric: 'messages-delay', client: OURS, value: longestMs },
    { metric: 'messages-missing', client: OURS, value: missing.size },
  ]
}
