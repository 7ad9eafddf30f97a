import type { ClusterEvent } from '../clusters/events.js'
import type { LocalCluster } from '../clusters/local/cluster.js'
import type { LocalNode } from '../clusters/local/server-process.js'
import { switchesOf } from '../clusters/master.js'
import type { FaultEffect } from './context.js'
import type { SentinelName, Target } from './fault.js'

/** What comes of a fault whose target was not found. */
export const NO_TARGET: FaultEffect = { on: [], detail: 'no server had that role' }

export const sentinelAt = (cluster: LocalCluster, name: SentinelName): LocalNode =>
  cluster.sentinels.find((sentinel) => sentinel.name === name) as LocalNode

const nodeAt = (cluster: LocalCluster, address: string): LocalNode | undefined =>
  cluster.nodes.find(({ host, port }) => `${host}:${port}` === address)

/** The next choice of a candidate: `slave <host:port> <host> <port> @ <master's name> ...`, by the sentinel that leads. */
const nextChoice = (cluster: LocalCluster, signal: AbortSignal): Promise<ClusterEvent | undefined> =>
  cluster.events
    .waitFor((event) => event.kind === 'sentinel' && event.channel === '+selected-slave', {
      since: performance.now(),
      timeoutMs: 60_000,
      signal,
    })
    .catch(() => undefined)

/** The server that plays this part now; `undefined` where none came to play it before the schedule was over. */
export const findTarget = async (
  cluster: LocalCluster,
  target: Target,
  over: AbortSignal,
): Promise<LocalNode | undefined> => {
  if (target === 'master') return cluster.master
  if (target === 'former')
    return nodeAt(cluster, switchesOf(cluster.events.all).at(-1)?.from ?? '') ?? cluster.replicas[0]
  if (target === 'candidate' || target === 'leader') {
    const choice = await nextChoice(cluster, over)
    if (choice?.kind !== 'sentinel') return undefined
    if (target === 'leader') return sentinelAt(cluster, choice.sentinel as SentinelName)
    const [, , host, port] = choice.payload.split(' ')
    return nodeAt(cluster, `${host}:${port}`)
  }
  if (target.startsWith('replica-')) return cluster.replicas[Number(target.slice('replica-'.length))]
  return sentinelAt(cluster, target as SentinelName)
}
