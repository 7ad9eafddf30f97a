import { formatAddress } from '../base/address.js'
import type { ReplicaCount } from '../options/once.js'
import { isEligible, outranks, preferredAmong, priorityAllowsPromotion, type Standing } from './promotable.js'

/** A write is durable if `reached` is at least `required`. */
export interface Count {
  readonly required: number
  readonly reached: number
  /** For an error message: why a replica does not count, or why more are required than were asked for. */
  readonly reason?: string | undefined
  /** Defined if enough replicas have the write, and only the sentinels' word is missing. Tells whether that has come. */
  readonly isVouchedFor?: () => boolean
  /** Whether a replica that lacks the write is merely behind, and makes progress. */
  readonly isCatchingUp?: boolean
}

const describe = ({ address, priority, isListed, isDown }: Standing): string => {
  const name = formatAddress(address)
  if (priority === 0) return `${name} has replica-priority 0`
  if (!isListed) return `${name} is not listed by the sentinels`
  return isDown ? `${name} is down for the sentinels` : `${name} has an unknown replica-priority`
}

const names = (replicas: readonly Standing[]): string =>
  replicas.map(({ address }) => formatAddress(address)).join(', ')

/** Turns `'majority'` and `'all'` into a number. */
export const replicasFor = (count: ReplicaCount, replicas: readonly Pick<Standing, 'priority'>[]): number => {
  if (typeof count === 'number') return count
  const total = replicas.filter(({ priority }) => priorityAllowsPromotion(priority)).length
  return Math.max(1, count === 'all' ? total : Math.ceil(total / 2))
}

/**
 * Counts the replicas that have a write. One that Sentinel may be unable to promote counts only in addition to those that it
 * would promote instead. One of those with the best priority is required, because Sentinel promotes it even if it lags.
 *
 * While the master is suspected or being replaced, every eligible replica is required: the sentinels may choose by offsets that they read
 * before this write.
 */
export const countReplicas = (
  count: ReplicaCount,
  replicas: readonly Standing[],
  hasWrite: (replica: Standing) => boolean,
  isMasterSuspected: boolean,
): Count => {
  const lacking = replicas.filter((replica) => !hasWrite(replica))
  const having = replicas.filter(hasWrite)
  const standIns = having.filter((replica) => lacking.some((other) => outranks(other, replica)))
  const reached = having.length - standIns.length
  const usual = replicasFor(count, replicas)
  const awaited = isMasterSuspected ? lacking.filter(isEligible) : []
  if (awaited.length > 0 && reached + awaited.length > usual) {
    const reason = `a sentinel may be about to replace the master, and could promote ${names(awaited)}`
    return { required: reached + awaited.length, reached, reason }
  }
  const first = reached >= usual && lacking.length > 0 ? preferredAmong(replicas) : []
  if (first.length > 0 && !first.some(hasWrite))
    return { required: reached + 1, reached, reason: `Sentinel prefers ${names(first)} by replica-priority` }
  if (reached >= usual || standIns.length === 0) return { required: usual, reached }
  const preferred = lacking.filter((other) => standIns.some((replica) => outranks(other, replica)))
  const reason = `${standIns.map(describe).join(', ')} and cannot stand in for ${names(preferred)}`
  return { required: usual, reached, reason }
}
