import type { Failover } from '../options/types.js'

/** Whether a process may go on writing to its master, although a failover could lose what it has written. */
export type Lease =
  /** No acknowledged write is in doubt. */
  | { readonly type: 'idle' }
  | { readonly type: 'running'; readonly endsAt: number; readonly reviewedAt: number }
  /** Writes are held. `hold` is defined from the first one on. */
  | { readonly type: 'expired'; readonly askedAt: number; readonly hold: Hold | undefined }
  /** Writes are sent without a lease, because it could not be renewed in time. */
  | { readonly type: 'waived'; readonly askedAt: number }

export interface Hold {
  readonly since: number
  /** How often the witnesses have been asked since then. */
  readonly questions: number
  /** Whether the process has been cut off for long enough that a failover may be under way. */
  readonly isLong: boolean
  /** Since when a witness has been answering again. */
  readonly answeredSince: number | undefined
}

type Ended = Extract<Lease, { type: 'expired' | 'waived' }>

export const hasEnded = (lease: Lease): lease is Ended => lease.type === 'expired' || lease.type === 'waived'

/**
 * Whether the witnesses have had their chance to answer. A lease also expires because its own process has stalled, and
 * time alone does not show that the process has read its sockets since.
 */
export const isUnanswered = (hold: Hold | undefined): boolean => hold !== undefined && hold.questions > 2

export const IDLE: Lease = { type: 'idle' }

/** Either witness can rule out a failover that loses writes: the replicas have them, or the sentinels keep the master. */
export type Witness = 'replicas' | 'sentinels'

/** When the latest questions were sent that these have answered in favor of the master. */
export interface Answers {
  readonly replicas: number
  readonly majority: number
  readonly allSentinels: number
}

export interface LeaseFacts {
  readonly now: number
  /** When the oldest write was acknowledged for which neither witness has vouched. */
  readonly doubtSince: number | undefined
  readonly lastWriteAt: number
  readonly answers: Answers
  readonly roundTripMs: number
  /** Whether every promotable replica was connected to the master in the last sample. */
  readonly areReplicasConnected: boolean
  readonly areSentinelsHeard: boolean
  /** A random number from 0 to 1 that is constant for the process. */
  readonly eagerness: number
  /** Whether a client has just held a command. */
  readonly isHolding: boolean
}

export interface LeaseDecision {
  readonly lease: Lease
  readonly ask: readonly Witness[]
  readonly reviewAt: number | undefined
}

export type LeasePolicy = Pick<Failover, 'isolation' | 'leaseMs' | 'leaseTimeoutMs'>

/** The time between two questions while writes wait for the answer, and while none does. */
const URGENT_RETRY_MS = 100
const RETRY_MS = 1000

/** No failover begins sooner after a fault. */
const LONG_HOLD_MS = 1000

/**
 * A partition can heal in the middle of a failover of which only its leader knows. By these times the chosen replica has
 * stopped confirming, and the other sentinels name it.
 */
const SETTLE_MS = { replicas: 500, majority: 1500 }

/** `leaseMs` has room for round trips up to this time. */
const NEARBY_MS = 10

/** Writes that are further apart than this belong to more than one request. */
const BURST_MS = 20

interface Step {
  readonly witness: Witness
  /** The share of `leaseMs` that has passed. Each step also leaves one round trip to the one before it. */
  readonly share: (facts: LeaseFacts) => number
  readonly isUseful: (facts: LeaseFacts, since: number) => boolean
}

/**
 * A process that keeps writing asks the replicas first: its next writes bring the answer, and so do those of all other
 * processes. For a single burst, the sentinels are the cheaper witness.
 */
const STEPS: readonly Step[] = [
  {
    witness: 'replicas',
    // One confirmation restarts the leases of all processes together. The few that ask early spare the others.
    share: ({ eagerness }) => 0.5 - 0.25 * eagerness ** 4,
    isUseful: (facts, since) =>
      !facts.areSentinelsHeard || (facts.areReplicasConnected && facts.lastWriteAt - since > BURST_MS),
  },
  { witness: 'sentinels', share: () => 0.62, isUseful: () => true },
  { witness: 'replicas', share: () => 0.8, isUseful: () => true },
]

const BOTH: readonly Witness[] = ['replicas', 'sentinels']

/** Decides on the lease, and on the questions that renew it. */
export const reviewLease = (before: Lease, facts: LeaseFacts, policy: LeasePolicy): LeaseDecision => {
  const { now, doubtSince, answers } = facts
  const latencyMs = Math.max(0, facts.roundTripMs - NEARBY_MS)
  const leaseMs = policy.leaseMs + STEPS.length * latencyMs
  // An answer that has spent a partition on its way says nothing about the master of today.
  const isAnswered = Math.max(answers.replicas, answers.majority) + leaseMs > now
  if (hasEnded(before) && !(isAnswered && isSettled(before, answers)))
    return withoutLease(before, isAnswered, facts, policy)
  if (doubtSince === undefined) return { lease: IDLE, ask: [], reviewAt: undefined }
  const endsAt = doubtSince + leaseMs
  if (now >= endsAt) return withoutLease({ type: 'expired', askedAt: -Infinity, hold: undefined }, false, facts, policy)
  const reviewedAt = before.type === 'running' ? before.reviewedAt : -Infinity
  const steps = STEPS.map((step, index) => ({
    ...step,
    at: doubtSince + step.share(facts) * policy.leaseMs + index * latencyMs,
  }))
  const due = steps.filter(({ at, isUseful }) => at > reviewedAt && at <= now && isUseful(facts, doubtSince))
  return {
    lease: { type: 'running', endsAt, reviewedAt: now },
    ask: BOTH.filter((witness) => due.some((step) => step.witness === witness)),
    reviewAt: steps.find(({ at }) => at > now)?.at ?? endsAt,
  }
}

/** Whether the answers rule out a failover that has begun during the hold. */
const isSettled = (lease: Ended, { replicas, majority, allSentinels }: Answers): boolean => {
  if (lease.type === 'waived' || !lease.hold?.isLong) return true
  const { answeredSince = Infinity } = lease.hold
  return (
    allSentinels >= Math.min(answeredSince, Math.max(replicas, majority)) ||
    replicas >= answeredSince + SETTLE_MS.replicas ||
    majority >= answeredSince + SETTLE_MS.majority
  )
}

const withoutLease = (
  before: Ended,
  isAnswered: boolean,
  { now, isHolding, areSentinelsHeard }: LeaseFacts,
  { isolation, leaseTimeoutMs }: LeasePolicy,
): LeaseDecision => {
  const earlier = before.type === 'expired' ? before.hold : undefined
  const isFirstHold = before.type === 'expired' && earlier === undefined && isHolding
  const since = isFirstHold ? now : earlier?.since
  const limit = since === undefined ? -Infinity : since + leaseTimeoutMs
  const retryMs = now < limit || (earlier && (isAnswered || !isUnanswered(earlier))) ? URGENT_RETRY_MS : RETRY_MS
  const isDue = isFirstHold || now >= before.askedAt + retryMs
  const askedAt = isDue ? now : before.askedAt
  const hold: Hold | undefined =
    since === undefined
      ? undefined
      : {
          since,
          questions: (earlier?.questions ?? 0) + Number(isDue),
          isLong: earlier?.isLong || (isUnanswered(earlier) && (now >= since + LONG_HOLD_MS || !areSentinelsHeard)),
          answeredSince: isAnswered ? (earlier?.answeredSince ?? now) : undefined,
        }
  const isWaived = before.type === 'waived' || (isolation === 'lease' && now >= limit && isUnanswered(hold))
  return {
    lease: isWaived ? { type: 'waived', askedAt } : { type: 'expired', askedAt, hold },
    ask: isDue ? BOTH : [],
    reviewAt: Math.min(askedAt + retryMs, now < limit ? limit : Infinity),
  }
}
