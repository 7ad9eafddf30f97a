import { type Address, sameAddress } from '../base/address.js'
import { choiceOf } from './phase.js'
import type { Belief, Consequence, Observation, PendingPromotion, TopologyState, View } from './state.js'
import { agreedIn, namesAsMaster } from './views.js'

// A promotion that the sentinels have not settled may still take effect, and would then discard whatever the old master
// has accepted since. This file decides for how long that is so. The fence stays closed meanwhile.

/** How long a promotion is waited for once no sentinel backs it and its candidate is unreachable. */
export const ABANDONED_MS = 10_000

/** The same where the candidate still answers as a master. The other sentinels demote it within about 30 s, or never. */
export const ORPHANED_MS = 60_000

/** A leader aborts after its `failover-timeout`, by default within six minutes. This limit is for one that never does. */
export const PENDING_MS = 600_000

/** A leader tells the other sentinels of a promotion within a tick of its timer, whatever it tells this client. */
const DISPUTED_MS = 1000

/** Within this time of the choice, a failover hook may announce a promotion that its leader has forgotten. */
const HOOK_MS = 2500

/** An answer that arrives this soon after a choice may have been given before it. */
const OVERTAKEN_MS = 500

/** Each leader has one candidate at a time, so more than a few are a sentinel's invention. */
const MOST_PENDING = 8

type Pending = readonly PendingPromotion[]

const announces = (view: View, candidate: Address): boolean =>
  sameAddress(view.announced?.address, candidate) || namesAsMaster(view, candidate)

/** A failover raises the epoch, so a sentinel that names the candidate without that was told to monitor it. */
const isReconfigured = ({ statement }: View, { candidate, epoch, since }: PendingPromotion): boolean =>
  statement.type === 'master' &&
  statement.heardAt >= since &&
  sameAddress(statement.claim.address, candidate) &&
  statement.claim.epoch <= epoch

/** Whether a sentinel that is heard pursues the promotion, or names its candidate in an epoch that others would adopt. */
const isBacked = (promotion: PendingPromotion, { views }: TopologyState): boolean =>
  [...views].some(
    ([sentinel, view]) =>
      view.status === 'live' &&
      (promotion.leaders.includes(sentinel) || namesAsMaster(view, promotion.candidate)) &&
      !isReconfigured(view, promotion),
  )

/** When a promotion is given up although no evidence has come. */
export const expiresAt = ({ since, orphanedAt, masterAt = since, disputedUntil }: PendingPromotion): number => {
  const limit = Math.min(since + PENDING_MS, disputedUntil ?? Number.POSITIVE_INFINITY)
  if (orphanedAt === undefined) return limit
  return Math.min(Math.max(orphanedAt, masterAt) + ABANDONED_MS, orphanedAt + ORPHANED_MS, limit)
}

/** Whether a sentinel reports a result of a failover. One that merely gives its failover up keeps the epoch. */
const reportsResult = ({ epoch }: PendingPromotion, observation: Observation): boolean =>
  observation.type === 'announced' ||
  (observation.type === 'answered' && observation.answer !== 'unknown-name' && observation.answer.epoch > epoch)

/** Until when the other sentinels may still report a promotion that its last leader has dropped. */
const disputeEndsAt = (promotion: PendingPromotion, observation: Observation, now: number): number => {
  // The other sentinels report an announced promotion within DISPUTED_MS, so an older orphan needs no further wait.
  const mayHaveSpread = promotion.wasAnnounced && now < (promotion.orphanedAt ?? now) + DISPUTED_MS
  if (mayHaveSpread || reportsResult(promotion, observation)) return now + DISPUTED_MS
  // The hook pauses a live master. One that was down can return, and accept writes that the promotion then discards.
  return promotion.wasMasterDown && observation.type !== 'failover-ended' ? promotion.since + HOOK_MS : now
}

/** The sentinel that an observation shows not to pursue this promotion, if there is one. */
const disownedBy = (
  { candidate, since }: PendingPromotion,
  observation: Observation,
  now: number,
): string | undefined => {
  switch (observation.type) {
    case 'failover-ended':
    case 'forgotten':
      return observation.sentinel
    case 'announced':
      return sameAddress(observation.to, candidate) ? undefined : observation.sentinel
    case 'answered': {
      const { answer, sentinel } = observation
      const pursues =
        answer !== 'unknown-name' &&
        (sameAddress(answer.address, candidate) || sameAddress(observation.candidate, candidate))
      return pursues || now < since + OVERTAKEN_MS ? undefined : sentinel
    }
    default:
      return undefined
  }
}

/** What an observation leaves of a promotion: nothing where it is settled, void or expired. */
const reviewed = (
  before: PendingPromotion,
  state: TopologyState,
  observation: Observation,
  now: number,
): PendingPromotion | undefined => {
  const { candidate, epoch } = before
  const { belief, views } = state
  const isAgreed = sameAddress(agreedIn(views)?.claim.address, candidate)
  const isSuperseded =
    belief?.type === 'confirmed' && belief.claim.epoch > epoch && !sameAddress(belief.claim.address, candidate)
  const isDenied = observation.type === 'master-denied' && sameAddress(observation.address, candidate)
  if (isAgreed || isSuperseded || isDenied) return undefined

  const wasAnnounced = before.wasAnnounced || [...views.values()].some((view) => announces(view, candidate))
  const gone = disownedBy(before, observation, now)
  const remaining = before.leaders.filter((leader) => leader !== gone)
  // One sentinel's word for another result does not send writes back before the others could contradict it.
  const disputedUntil = disputeEndsAt({ ...before, wasAnnounced }, observation, now)
  const isDisputed = remaining.length === 0 && now < disputedUntil
  const leaders = isDisputed ? before.leaders : remaining
  if (leaders.length === 0) return undefined
  const role =
    observation.type === 'candidate-role' && sameAddress(observation.candidate, candidate)
      ? observation.role
      : undefined
  const isOrphan = !isBacked({ ...before, leaders }, state)
  // A live leader can still promote a replica. Without one, a replica was never promoted or has been demoted again.
  if (role === 'slave' && isOrphan) return undefined
  const after = {
    ...before,
    leaders,
    orphanedAt: isOrphan ? (before.orphanedAt ?? now) : undefined,
    masterAt: role === 'master' ? now : before.masterAt,
    disputedUntil: before.disputedUntil ?? (isDisputed ? disputedUntil : undefined),
    wasAnnounced,
    hasSwitchedEarly:
      before.hasSwitchedEarly || (belief?.type === 'provisional' && sameAddress(belief.claim.address, candidate)),
  }
  return now < expiresAt(after) ? after : undefined
}

/** The promotions that are still pending after one more observation. `state` has the new views and belief. */
export const stillPending = (state: TopologyState, observation: Observation, now: number): Pending =>
  state.pending.flatMap((promotion) => reviewed(promotion, state, observation, now) ?? [])

const isLeaderless = (belief: Belief | undefined): boolean =>
  belief?.type === 'provisional' && belief.leaders.length === 0

/** The promotion that this step has brought to light, if any. */
const begun = (
  { belief, phase, views }: TopologyState,
  observation: Observation,
  told: readonly Consequence[],
): Pick<PendingPromotion, 'candidate' | 'leaders' | 'epoch' | 'wasMasterDown'> | undefined => {
  if (belief === undefined) return undefined
  const { address, epoch } = belief.claim
  const choice = choiceOf(phase)
  if (choice && told.some(({ type }) => type === 'candidate-selected')) {
    const wasMasterDown = phase.type === 'failing-over' && phase.reason === 'master-down'
    return { candidate: choice.candidate, leaders: [choice.leader], epoch, wasMasterDown }
  }
  // The phase ignores a failover to the believed master, but this switch may be undone before that failover ends.
  if (observation.type === 'candidate-seen' && isLeaderless(belief) && sameAddress(observation.candidate, address)) {
    return { candidate: address, leaders: [observation.sentinel], epoch }
  }
  // Nobody has announced it, so any sentinel may be its leader.
  if (observation.type === 'replica-promoted' && !sameAddress(observation.replica, address)) {
    return { candidate: observation.replica, leaders: [...views.keys()], epoch }
  }
  // A minority names a new master whose failover was not seen from here.
  const switched = told.find((consequence) => consequence.type === 'switched')
  if (switched?.standing !== 'confirmed' || sameAddress(agreedIn(views)?.claim.address, address)) return undefined
  const leaders = [...views].filter(([, view]) => namesAsMaster(view, address)).map(([sentinel]) => sentinel)
  return { candidate: address, leaders, epoch: switched.from.epoch }
}

/** Adds the promotion that this step has brought to light to `state.pending`. */
export const withBegun = (
  state: TopologyState,
  observation: Observation,
  now: number,
  told: readonly Consequence[],
): Pending => {
  const found = begun(state, observation, told)
  if (found === undefined) return state.pending
  const known = state.pending.find(({ candidate }) => sameAddress(candidate, found.candidate))
  const leaders = [...new Set([...(known?.leaders ?? []), ...found.leaders])]
  const others = state.pending.filter((promotion) => promotion !== known)
  const hasSwitchedEarly = known?.hasSwitchedEarly ?? false
  return [...others, { ...found, leaders, since: now, wasAnnounced: false, hasSwitchedEarly }].slice(-MOST_PENDING)
}

/** Whether a write to the believed master could be discarded: by a pending promotion, or because its own has no leader. */
export const isUnsettled = (state: TopologyState): boolean => {
  if (isLeaderless(state.belief)) return true
  const latest = state.pending.at(-1)
  return (
    latest !== undefined && !(sameAddress(latest.candidate, state.belief?.claim.address) && isBacked(latest, state))
  )
}

/** The candidates whose role has to be asked for. A failover that ends in its usual time needs none. */
export const candidatesToAsk = ({ fence, pending }: TopologyState): readonly Address[] =>
  fence.type === 'closed' && fence.stage !== 'waiting' ? pending.map(({ candidate }) => candidate) : []
