import { type Address, formatAddress, sameAddress } from '../base/address.js'
import {
  type Candidacy,
  MAX_LAG_BYTES,
  type SwitchoverObjection,
  sentinelMayPromote,
  switchoverObjection,
} from '../replication/promotable.js'
import { type RefusalReason, SwitchoverRefusedError } from './errors.js'
import type { ReplicaReport } from './inspect.js'
import { type PriorityChange, steer } from './priorities.js'

/** What is known before anything is changed. */
export interface Situation {
  readonly to: Address | undefined
  readonly master: Address
  readonly masterOffset: number
  readonly replicas: readonly ReplicaReport[]
}

/** Who may become master, and what it takes for the sentinels to choose none but these. */
export interface SwitchoverPlan {
  readonly candidates: readonly ReplicaReport[]
  /** Empty where the sentinels would choose one of them anyway. */
  readonly changes: readonly PriorityChange[]
}

/** Decides, or throws {@link SwitchoverRefusedError}. */
export const planSwitchover = (situation: Situation): SwitchoverPlan => {
  const { to, replicas } = situation
  if (to !== undefined) {
    const target = named(to, situation)
    const objection = objectionTo(target, situation)
    if (objection) throw refusal(objection, target, situation)
    return { candidates: [target], changes: steer(target, replicas) }
  }
  const fit = replicas.filter((replica) => objectionTo(replica, situation) === undefined).sort(byPreference)
  const [best] = fit
  if (best === undefined) throw nobody(situation)
  const changes = steer(best, replicas)
  // Those that the sentinels could choose instead are as good where they are fit themselves.
  const rivals = replicas.filter(
    (replica) => replica !== best && sentinelMayPromote(candidacyOf(replica)) && replica.priority <= best.priority,
  )
  const equals = rivals.every((rival) => fit.includes(rival))
  return equals ? { candidates: [best, ...rivals], changes: [] } : { candidates: [best], changes }
}

const named = (to: Address, { master, replicas }: Situation): ReplicaReport => {
  const target = replicas.find((replica) => sameAddress(replica.address, to) || sameAddress(replica.announced, to))
  if (target) return target
  if (sameAddress(master, to)) {
    throw new SwitchoverRefusedError('already-master', `${formatAddress(to)} is already the master: specify a replica`)
  }
  const known = replicas.map(({ address }) => formatAddress(address)).join(', ') || 'none'
  throw new SwitchoverRefusedError(
    'unknown-node',
    `${formatAddress(to)} is not a known replica; known replicas: ${known}`,
  )
}

const candidacyOf = ({ sentinelSays, priority }: ReplicaReport): Candidacy => ({
  isUp: sentinelSays === 'up',
  priority,
})

const objectionTo = (replica: ReplicaReport, { masterOffset }: Situation): SwitchoverObjection | undefined =>
  switchoverObjection(candidacyOf(replica), replica.info, masterOffset)

const WORDS = {
  down: 'does not reply, or a sentinel reports it as down: restore it first',
  'priority-0': 'has replica-priority 0, which prevents promotion: set a nonzero priority first',
  'not-linked': 'has no replication link to the master, or is in a full resync: wait until master_link_status is up',
  lags: 'is too far behind the master: wait until it has caught up',
} as const satisfies Partial<Record<RefusalReason, string>>

const refusal = (reason: SwitchoverObjection, { address, info }: ReplicaReport, { masterOffset }: Situation): Error => {
  const lag = reason === 'lags' && info ? ` (${masterOffset - info.offset} bytes; ${MAX_LAG_BYTES} are allowed)` : ''
  return new SwitchoverRefusedError(reason, `${formatAddress(address)} ${WORDS[reason]}${lag}`)
}

const nobody = (situation: Situation): Error => {
  const { replicas } = situation
  if (replicas.length === 0) {
    return new SwitchoverRefusedError(
      'no-replica',
      'the sentinels report no replica of this master: add a replica first',
    )
  }
  const objections = replicas.map((replica) => {
    const reason = objectionTo(replica, situation) ?? 'down'
    return { reason, text: `${formatAddress(replica.address)} ${WORDS[reason]}` }
  })
  const reasons = new Set(objections.map(({ reason }) => reason))
  const [only] = reasons
  return new SwitchoverRefusedError(
    reasons.size === 1 && only !== undefined ? only : 'no-replica',
    `no replica can be promoted: ${objections.map(({ text }) => text).join('; ')}`,
  )
}

/** Sentinel's own order: the lower priority, then the more data. */
const byPreference = (a: ReplicaReport, b: ReplicaReport): number =>
  a.priority - b.priority || (b.info?.offset ?? 0) - (a.info?.offset ?? 0)
