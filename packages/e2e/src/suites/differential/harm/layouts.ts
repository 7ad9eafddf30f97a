import type { ClusterNode } from '../../../clusters/cluster.js'
import type { LocalCluster } from '../../../clusters/local/cluster.js'
import type { LocalOptions } from '../../../clusters/local/options.js'
import { SHIPPED_DOWN_AFTER_MS } from '../../../clusters/local/server-scripts.js'
import { CALM_DOWN_AFTER_MS } from '../faults.js'

/** A cluster whose master is healthy, whatever else it lacks. */
export interface Layout {
  readonly name: string
  readonly servers: LocalOptions
  /** The services reach the sentinels only through one load-balanced address. */
  readonly isBalanced?: true
  /** The master's replies become slow once the services have connected and written. */
  readonly hasSlowLink?: true
  /** What happens before the services start. */
  readonly before?: (cluster: LocalCluster) => Promise<void>
  /** What happens once they have connected and written. */
  readonly event?: (cluster: LocalCluster) => Promise<void>
  readonly replacesMaster?: true
  /** No replica is left to confirm a durable write. */
  readonly lacksReplicas?: true
  /** For how long the services then write steadily, because a hold can begin some time after its cause. */
  readonly steadyMs: number
}

const downAfterMs = SHIPPED_DOWN_AFTER_MS

/** Waits until each running sentinel has sent an event about a server. */
const announced = async (
  cluster: LocalCluster,
  channel: string,
  { host, port }: ClusterNode,
  since: number,
): Promise<void> => {
  for (const { name } of cluster.sentinels.filter(({ state }) => state === 'running')) {
    await cluster.events.waitFor(
      (event) =>
        event.kind === 'sentinel' &&
        event.sentinel === name &&
        event.channel === channel &&
        event.payload.includes(`${host} ${port} `),
      { since, timeoutMs: 60_000 },
    )
  }
}

/** Leaves entries of dead servers in the sentinels, as replaced pods do. */
const makeStale = async (cluster: LocalCluster, servers: readonly ClusterNode[]): Promise<void> => {
  const since = performance.now()
  await Promise.all(servers.map((server) => cluster.kill(server)))
  for (const server of servers) await announced(cluster, '+sdown', server, since)
}

const crashMaster = async (cluster: LocalCluster): Promise<void> => {
  const [{ master }, since] = [cluster, performance.now()]
  await cluster.kill(master)
  await announced(cluster, '+switch-master', master, since)
}

const TWO_HOSTS: LocalOptions = { replicas: 1, sentinels: 2, quorum: 2, downAfterMs }

const standbyOf = ({ replicas, sentinels }: LocalCluster): readonly ClusterNode[] => [
  ...replicas,
  ...sentinels.slice(1),
]

export const LAYOUTS: readonly Layout[] = [
  { name: 'complete', servers: { downAfterMs: CALM_DOWN_AFTER_MS }, steadyMs: 500 },
  {
    name: 'balanced-crash',
    servers: { downAfterMs, failoverTimeoutMs: 5000 },
    isBalanced: true,
    event: crashMaster,
    replacesMaster: true,
    steadyMs: 5000,
  },
  {
    name: 'balanced-stale',
    servers: { downAfterMs },
    isBalanced: true,
    before: (cluster) => makeStale(cluster, cluster.replicas.slice(1)),
    steadyMs: 1500,
  },
  {
    name: 'standby-stops',
    lacksReplicas: true,
    servers: TWO_HOSTS,
    event: async (cluster) => {
      await Promise.all(standbyOf(cluster).map((server) => cluster.stop(server)))
    },
    steadyMs: downAfterMs + 1000,
  },
  {
    name: 'standby-gone',
    lacksReplicas: true,
    servers: TWO_HOSTS,
    before: (cluster) => makeStale(cluster, standbyOf(cluster)),
    steadyMs: 1500,
  },
  {
    name: 'stale-sentinels',
    servers: { sentinels: 6, quorum: 2, downAfterMs },
    before: (cluster) => makeStale(cluster, [...cluster.replicas.slice(1), ...cluster.sentinels.slice(3)]),
    steadyMs: 1500,
  },
  { name: 'slow-link', servers: { downAfterMs: CALM_DOWN_AFTER_MS }, hasSlowLink: true, steadyMs: 100 },
]

/** A durable client gets this in place of a layout that lacks replicas. */
export const SENTINELS_DOWN: Layout = {
  name: 'sentinels-down',
  servers: { downAfterMs },
  event: async (cluster) => {
    await Promise.all(cluster.sentinels.map((sentinel) => cluster.kill(sentinel)))
  },
  steadyMs: downAfterMs,
}

const WITH_MINIMUM = { downAfterMs: CALM_DOWN_AFTER_MS, config: { 'min-replicas-to-write': '1' } }

/** The default has to write on every layout, and also on these. */
export const ALL_LAYOUTS: readonly Layout[] = [
  ...LAYOUTS,
  SENTINELS_DOWN,
  { name: 'no-replica', servers: { replicas: 0, downAfterMs: CALM_DOWN_AFTER_MS }, steadyMs: 500 },
  { name: 'one-replica', servers: { replicas: 1, downAfterMs: CALM_DOWN_AFTER_MS }, steadyMs: 500 },
  {
    name: 'replica-gone',
    servers: { replicas: 1, downAfterMs },
    before: (cluster) => makeStale(cluster, cluster.replicas),
    steadyMs: 500,
  },
  { name: 'minimum', servers: WITH_MINIMUM, steadyMs: 500 },
  { name: 'minimum-one-replica', servers: { ...WITH_MINIMUM, replicas: 1 }, steadyMs: 500 },
]
