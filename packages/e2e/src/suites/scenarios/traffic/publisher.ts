import { setTimeout as sleep } from 'node:timers/promises'
import { abortable } from '../../../base/wait.js'
import type { ClientProgram } from '../../../clients/program/client-program.js'
import { CHANNEL } from '../../../clients/program/protocol.js'
import type { Cluster } from '../../../clusters/cluster.js'
import type { Message } from '../../../workloads/writers/history.js'
import type { LatestMaster } from './latest-master.js'

const EVERY_MS = 50

/**
 * Publishes numbered messages on the master, and ends with what a client has heard of them. What the master has not
 * taken was not published.
 */
export const publishUntil = async (
  cluster: Cluster,
  master: LatestMaster,
  program: ClientProgram,
  over: AbortSignal,
): Promise<readonly Message[]> => {
  const published = new Map<string, Message>()
  const subscribing = program.subscribe(CHANNEL, (number) => {
    const message = published.get(number)
    if (message) published.set(number, { ...message, heardAt: performance.now() })
  })
  const isSubscribed = await abortable(subscribing, over).then(
    () => true,
    () => false,
  )
  for (let number = 1; isSubscribed && !over.aborted; number++) {
    published.set(`${number}`, { at: performance.now() })
    await cluster.command(master.among(cluster), 'PUBLISH', CHANNEL, number).catch(() => published.delete(`${number}`))
    await sleep(EVERY_MS, undefined, { signal: over }).catch(() => {})
  }
  // The last ones are under way.
  await sleep(2 * EVERY_MS)
  return [...published.values()]
}
