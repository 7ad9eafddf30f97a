import type { Address } from '../base/address.js'
import type { Replica } from '../sentinels/answer.js'
import type { UnheardSentinel } from '../sentinels/members.js'

/** A replica, as last reported by the sentinels. */
export type TopologyReplica = Replica

/** A sentinel, as seen from this process. */
export interface TopologySentinel extends Address {
  /** Whether this process is connected to the sentinel. */
  readonly status: 'up' | 'down'
  /** The sentinel's ID (SENTINEL MYID), while it is up. */
  readonly runId: string | undefined
}

/** A snapshot of the topology of one master name. */
export interface TopologySnapshot {
  readonly master: Address | undefined
  /** The config-epoch, or -1 until a master is discovered. */
  readonly epoch: number
  readonly replicas: readonly TopologyReplica[]
  readonly sentinels: readonly TopologySentinel[]
  readonly unheard: readonly UnheardSentinel[]
  readonly quorum: { readonly status: 'unknown' | 'held' | 'lost'; readonly reachable: number; readonly known: number }
}

export const NOTHING_KNOWN: TopologySnapshot = {
  master: undefined,
  epoch: -1,
  replicas: [],
  sentinels: [],
  unheard: [],
  quorum: { status: 'unknown', reachable: 0, known: 0 },
}
