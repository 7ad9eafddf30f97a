import type { Address } from '../base/address.js'
import type { Replica } from '../sentinels/answer.js'
import { type Fields, numberIn } from '../server/info.js'
import { type ReplicationInfo, replicationIn } from '../server/replication.js'
import type { KnownReplica } from './known-replicas.js'

/** What Sentinel considers before it promotes a replica. A fact that is not known does not rule the replica out. */
export interface Candidacy {
  /** Whether the sentinel is connected to the replica, and does not report it as down. */
  readonly isUp: boolean
  readonly priority: number | undefined
  /** See {@link hasStaleLink}. */
  readonly isStale?: boolean
}

export const priorityAllowsPromotion = (priority: number | undefined): boolean => priority !== 0

/**
 * Whether a replica lost its link more than ten times `down-after` before the master went down. It takes the replica's INFO
 * and a sentinel's record of the master. A replica that has never synchronized reports -1 seconds, which Sentinel accepts.
 */
export const hasStaleLink = (info: Fields, master: Fields): boolean => {
  const downAfterMs = numberIn(master, 'down-after-milliseconds') ?? Number.POSITIVE_INFINITY
  const limitMs = 10 * downAfterMs + (numberIn(master, 's-down-time') ?? 0)
  return 1000 * (numberIn(info, 'master_link_down_since_seconds') ?? 0) > limitMs
}

/** Sentinel's own rule. It predicts what can happen, which includes the promotion of an empty replica. */
export const sentinelMayPromote = ({ isUp, priority, isStale = false }: Candidacy): boolean =>
  isUp && priorityAllowsPromotion(priority) && !isStale

/** Applies Sentinel's rule to an entry in its list of replicas. */
export const isListedAsPromotable = ({ status, priority }: Pick<Replica, 'status' | 'priority'>): boolean =>
  sentinelMayPromote({ isUp: status === 'up', priority })

/**
 * Whether a node that has replied with this INFO protects against the loss of the master. Sentinel would also promote a
 * replica that has never synchronized, but that loses the data.
 */
export const isPromotableWithData = (info: Fields, master: Fields): boolean => {
  const { priority, hasNeverSynced } = replicationIn(info)
  const hasSynced = info.master_link_status === 'up' || ('master_link_down_since_seconds' in info && !hasNeverSynced)
  return hasSynced && sentinelMayPromote({ isUp: true, priority, isStale: hasStaleLink(info, master) })
}

/** Whether the sentinels on the far side of a partition could promote this replica. */
export const maySucceed = ({ priority, isGone }: KnownReplica): boolean =>
  sentinelMayPromote({ isUp: !isGone, priority })

/** One replica, as the sentinels, the master and it itself describe it. */
export interface Standing {
  readonly address: Address
  readonly priority: number | undefined
  readonly isListed: boolean
  readonly isDown: boolean
  /** The offset that it has acknowledged; `undefined` if it is not connected to the master. */
  readonly offset: number | undefined
}

/** Whether a failover that began now could choose this replica. The sentinels soon find one that is connected. */
export const isEligible = ({ priority, isDown, isListed, offset }: Standing): boolean =>
  sentinelMayPromote({ isUp: !isDown && (isListed || offset !== undefined), priority })

/**
 * The connected replicas among which Sentinel would choose by offset. One that has disconnected is left out, because writes
 * would otherwise stop for every restart of that replica, and for a former master until it has rejoined.
 */
export const preferredAmong = (replicas: readonly Standing[]): Standing[] => {
  const connected = replicas.filter((replica) => replica.offset !== undefined && isEligible(replica))
  const best = Math.min(...connected.map(({ priority }) => priority ?? Infinity))
  return connected.filter(({ priority }) => priority === best)
}

/** How sure it is that Sentinel can promote a replica. A lower rank is surer. */
const RANK = { promotable: 0, notNow: 1, unknown: 2, never: 3 } as const

const rankOf = ({ priority, isListed, isDown }: Standing): number => {
  if (priority === undefined) return RANK.unknown
  if (priority === 0) return RANK.never
  return isListed && !isDown ? RANK.promotable : RANK.notNow
}

/** Whether `other` could be promoted while `replica` could not. Then `replica` must not stand in for it. */
export const outranks = (other: Standing, replica: Standing): boolean =>
  rankOf(other) < rankOf(replica) ||
  (rankOf(other) === RANK.unknown && rankOf(replica) === RANK.unknown && other.offset !== undefined)

/** A switchover does not pause writes for a replica that is further behind. At a slow 10 MB/s, this takes 100 ms. */
export const MAX_LAG_BYTES: number = 2 ** 20

export type SwitchoverObjection = 'down' | 'priority-0' | 'not-linked' | 'lags'

/** Why a replica cannot take over without loss; `undefined` if it can. `info` is missing if it has not replied. */
export const switchoverObjection = (
  { isUp, priority }: Candidacy,
  info: ReplicationInfo | undefined,
  masterOffset: number,
): SwitchoverObjection | undefined => {
  if (info === undefined || !isUp) return 'down'
  if (!priorityAllowsPromotion(priority)) return 'priority-0'
  if (info.role !== 'slave' || !info.linked) return 'not-linked'
  return masterOffset - info.offset > MAX_LAG_BYTES ? 'lags' : undefined
}
