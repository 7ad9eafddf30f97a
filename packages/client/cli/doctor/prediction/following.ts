import { sameAddress } from '#library/base/address.js'
import { replicasFor } from '#library/replication/count.js'
import { numberIn } from '#library/server/info.js'
import { addressOf, type NodeWord } from '../../cluster/observation.js'
import { isStrictOn } from './durability.js'
import {
  canLinkTo,
  canResync,
  minReplicasOf,
  obeysSentinels,
  type Promotion,
  priorityOf,
  type Replica,
  wordOf,
} from './promotion.js'

/** The leader repoints `parallel-syncs` replicas at a time, and sees their progress once a second. */
const TURN_MS = 1000
/** After this time, the leader passes over a replica that has not taken its command. */
const IGNORED_MS = 10_000

/** The leader's last command at `failover-timeout` can get lost. A sentinel repeats it after its next INFO. */
const INFO_PERIOD_MS = 10_000

export interface Following {
  readonly usualMs: number
  /** What it adds if the replicas that cannot follow have the first turn. Their order is random. */
  readonly stallMs: number
}

/** How long a new master waits until Sentinel has given it the replicas that writes need. */
export const followingOf = (candidate: Replica, { observation, leader, replicas }: Promotion): Following => {
  const [word, durable] = [wordOf(candidate), isStrictOn(observation, candidate) && observation.once?.durable]
  const priorities = replicas.map((replica) => ({ priority: priorityOf(replica) }))
  const needed = Math.max(
    word ? minReplicasOf(word).atLeast : 0,
    durable ? replicasFor(durable.replicas, priorities) : 0,
  )
  if (needed === 0) return { usualMs: 0, stallMs: 0 }
  const atOnce = numberIn(leader.record, 'parallel-syncs') ?? 1
  const timeoutMs = numberIn(leader.record, 'failover-timeout') ?? 0
  const blockedMs = leader.replicas
    .filter((record) => !record.flags?.includes('disconnected') && !sameAddress(addressOf(record), candidate))
    .flatMap((record) => {
      const replica = replicas.find((one) => one.record === record)
      if (replica === undefined || !obeysSentinels(wordOf(replica))) return [IGNORED_MS]
      return canLinkTo(candidate, wordOf(replica)) && canResync(replica) ? [] : [timeoutMs]
    })
  const totalMs = blockedMs.reduce((sum, ms) => sum + ms, 0)
  const worstMs = totalMs < timeoutMs ? totalMs : timeoutMs + INFO_PERIOD_MS
  // An old master that returns needs no turn.
  const repointed = Math.max(1, Math.min(needed, replicas.length - 1))
  return {
    usualMs: Math.ceil(repointed / atOnce) * TURN_MS,
    stallMs: blockedMs.length < atOnce ? 0 : worstMs,
  }
}

/** How long a master waits for further replicas before it begins a full resync for these. Since Redis 7.0, 5 s by default. */
export const resyncDelayOf = ({ examined }: NodeWord, replicas: number): number => {
  const config = examined?.config ?? {}
  const enough = numberIn(config, 'repl-diskless-sync-max-replicas') || Number.POSITIVE_INFINITY
  if (config['repl-diskless-sync'] !== 'yes' || replicas >= enough) return 0
  return 1000 * (numberIn(config, 'repl-diskless-sync-delay') ?? 0)
}
