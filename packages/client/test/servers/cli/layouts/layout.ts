import type { Random } from '../../../../../e2e/src/base/random.js'
import type { Servers } from '../servers.js'

export const DOWN_AFTER_MS = 2000
/** This is short because Sentinel repeats a failed election only after twice this time. */
export const FAILOVER_TIMEOUT_MS = 5000
export const MAX_LAG_SECONDS = 3

export interface NodePlan {
  readonly name: string
  host: number
  /** These override the settings that all nodes have. */
  readonly config: Record<string, string | number>
  /** The replica that this one replicates from. The sentinels never learn of such a node. */
  source?: string
}

export interface SentinelPlan {
  readonly name: string
  host: number
  quorum: number
  downAfterMs: number
}

/** The plan of a cluster. A mistake edits it before the servers start. */
export interface Layout {
  /** The first node is the master. */
  nodes: NodePlan[]
  sentinels: SentinelPlan[]
  /** With `acl`, the application, the sentinels and replication each have a user. */
  auth: 'none' | 'password' | 'acl'
  /** An application's user may not read the configuration. */
  doctorRunsAs: 'administrator' | 'application'
  readonly parallelSyncs: number
  /** The application's `durable.replicas`, if it is durable. */
  durable?: number | 'majority' | 'all'
  isSupervised?: boolean
  /** These run once the cluster has formed. */
  readonly changes: ((servers: Servers) => Promise<unknown>)[]
  /** The names of the mistakes that were made. */
  readonly mistakes: string[]
}

/** Draws a layout that follows the production checklist, with variations that do no harm. */
export const drawSoundLayout = (random: Random): Layout => {
  const replicas = random.pick([2, 2, 3])
  const sentinels = random.pick([3, 3, 3, 4, 5])
  const majority = Math.floor(sentinels / 2) + 1
  const firstSentinelHost = random.pick([0, 0, 0, 1, replicas + 1])
  // Five sentinels can spare two, so three hosts are enough for them.
  const sentinelHosts = sentinels === 5 ? random.pick([3, 5]) : sentinels
  const minReplicas = random.between(1, replicas - 1)
  const priorities = random.pick([[100], [100], [100, 10, 50, 100], [1, 100, 20, 20], [100, 0, 100, 50]])
  const servesStaleData = random.pick(['yes', 'yes', 'no'])
  const auth = random.pick(['none', 'password', 'acl', 'acl'] as const)
  return {
    nodes: Array.from({ length: replicas + 1 }, (_, index) => ({
      name: `redis-${index}`,
      host: index,
      config: {
        'min-replicas-to-write': minReplicas,
        'min-replicas-max-lag': MAX_LAG_SECONDS,
        'replica-priority': priorities[index % priorities.length] as number,
        'replica-serve-stale-data': servesStaleData,
      },
    })),
    sentinels: Array.from({ length: sentinels }, (_, index) => ({
      name: `sentinel-${index}`,
      host: firstSentinelHost + (index % sentinelHosts),
      quorum: majority,
      downAfterMs: DOWN_AFTER_MS,
    })),
    auth,
    doctorRunsAs: auth === 'acl' && random.chance(0.2) ? 'application' : 'administrator',
    parallelSyncs: random.pick([1, 10]),
    changes: [],
    mistakes: [],
  }
}
