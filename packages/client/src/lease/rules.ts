import type { Failover } from '../options/types.js'

/** Whether a process may go on writing to its master, although a failover could lose what it has written. */
export type Lease = Idle | Running | Expired

/** No acknowledged write is in doubt. */
interface Idle {
  readonly type: 'idle'
  readonly incident: Incident | undefined
}

interface Running {
  readonly type: 'running'
  readonly incident: Incident | undefined
  readonly reviewedAt: number
  /** The question to the sentinels whose answer would cover the oldest write in doubt. */
  readonly question: Question | undefined
}

interface Question {
  readonly askedAt: number
  /** The share of the time for an answer in which the process was running, and so could have read one. */
  readonly listened: number
}

/** Neither witness has answered in time. */
interface Expired {
  readonly type: 'expired'
  /** For how long the earlier expiries of this incident have held writes. */
  readonly heldBeforeMs: number
  /** Whether writes that are not durable are sent all the same. */
  readonly isWaived: boolean
  /** When the last question and the one before it were sent. */
  readonly askedAt: readonly [last: number, previous: number]
  /** Defined from the first held write on. */
  readonly hold: Hold | undefined
}

export interface Hold {
  readonly since: number
  /** Whether a write has waited that may be sent without a lease. */
  readonly isWaivable: boolean
  /** Whether the process has been cut off for long enough that a failover may be under way. */
  readonly isLong: boolean
  /** Since when a witness has been answering again. */
  readonly answeredSince: number | undefined
}

/** Expiries that follow each other closely. They share one `leaseTimeoutMs`. */
interface Incident {
  readonly heldMs: number
  readonly wasWaived: boolean
  /** It is over unless the lease expires again by this time. */
  readonly endsAt: number
}

export const IDLE: Lease = { type: 'idle', incident: undefined }

/** Either witness can rule out a failover that loses writes: the replicas have them, or the sentinels keep the master. */
export type Witness = 'replicas' | 'sentinels'

/** When the latest questions were sent that these have answered in favor of the master. */
export interface Answers {
  readonly replicas: number
  /** So many sentinels that the others cannot start a failover. */
  readonly enoughSentinels: number
  readonly allSentinels: number
}

export interface LeaseFacts {
  readonly now: number
  /** When the oldest write was acknowledged for which neither witness has vouched. */
  readonly doubtSince: number | undefined
  readonly lastWriteAt: number
  /** Since when the master has owed this process a sample and has sent none; `Infinity` if it owes none. */
  readonly masterSilentSince: number
  readonly answers: Answers
  /** To the master or to most sentinels, and to the farthest sentinel. */
  readonly roundTripMs: number
  readonly longestRoundTripMs: number
  /** Whether every promotable replica was connected to the master in the last sample. */
  readonly areReplicasConnected: boolean
  readonly areSentinelsHeard: boolean
  /** A random number from 0 to 1 that is constant for the process. */
  readonly eagerness: number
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
const SETTLE_MS = { replicas: 500, sentinels: 1500 }

/** `leaseMs` has room for round trips up to this time. */
const NEARBY_MS = 10

/** Writes that are further apart than this belong to more than one request. */
const BURST_MS = 20

/** The sentinels are asked after this share of the lease. The rest is their time to answer. */
const SENTINELS_SHARE = 0.62

/**
 * The time for an answer is counted in steps. A step that took longer than planned counts for at most `most`, because the
 * process has stalled in it, perhaps together with the proxy or the machine that carries the answer.
 */
const LISTENING = { step: 0.17, most: 0.25 }

/**
 * A step in which the master does not answer either counts this much. It shows a pause of the whole network rather than a
 * partition, and the master acknowledges no write in it.
 */
const SILENT_MASTER_WEIGHT = 0.1

/** The shortest timer. The lease leaves room for two: the rounding of the last step, and the review after it. */
const TIMER_MS = 1

/** An incident ends when the lease has not expired for `leaseTimeoutMs`, and for at least this long. */
const STEADY_MS = 5000

const BOTH: readonly Witness[] = ['replicas', 'sentinels']

const latencyOf = ({ roundTripMs }: LeaseFacts): number => Math.max(0, roundTripMs - NEARBY_MS)

/** A near sentinel can fall silent at any time, and only a far one's answer tells that from a partition. */
const answerLatencyOf = (facts: LeaseFacts): number => Math.max(latencyOf(facts), facts.longestRoundTripMs - NEARBY_MS)

/** Decides on the lease, and on the questions that renew it. */
export const reviewLease = (before: Lease, facts: LeaseFacts, policy: LeasePolicy): LeaseDecision =>
  before.type === 'expired' ? reviewExpired(before, facts, policy) : reviewValid(before, facts, policy)

/** A client has begun to hold a write. Returns the same lease if that changes nothing. */
export const withHeldWrite = (lease: Lease, isWaivable: boolean, now: number): Lease => {
  if (lease.type !== 'expired' || (lease.hold && (lease.hold.isWaivable || !isWaivable))) return lease
  return { ...lease, hold: { since: now, isLong: false, answeredSince: undefined, ...lease.hold, isWaivable } }
}

const reviewValid = (before: Idle | Running, facts: LeaseFacts, policy: LeasePolicy): LeaseDecision => {
  const { now, doubtSince } = facts
  const { incident } = before
  if (doubtSince === undefined) return { lease: { type: 'idle', incident }, ask: [], reviewAt: undefined }
  const { reviewedAt = -Infinity, question: earlier = undefined } = before.type === 'running' ? before : {}
  const running = (question: Question | undefined, ask: readonly Witness[], reviewAt: number): LeaseDecision => ({
    lease: { type: 'running', incident, reviewedAt: now, question },
    ask,
    reviewAt,
  })

  // One confirmation restarts the leases of all processes together. The few that ask early spare the others.
  const replicasAt = doubtSince + (0.5 - 0.25 * facts.eagerness ** 4) * policy.leaseMs
  // A process that keeps writing asks the replicas first. For a single burst, the sentinels are the cheaper witness.
  const keepsWriting = facts.areReplicasConnected && facts.lastWriteAt - doubtSince > BURST_MS
  const isReplicasTurn = reviewedAt < replicasAt && replicasAt <= now && (keepsWriting || !facts.areSentinelsHeard)
  const ask: Witness[] = isReplicasTurn ? ['replicas'] : []
  const sentinelsAt = doubtSince + SENTINELS_SHARE * policy.leaseMs + latencyOf(facts)
  if (now < sentinelsAt) return running(undefined, ask, now < replicasAt ? replicasAt : sentinelsAt)

  const answerMs = (1 - SENTINELS_SHARE) * policy.leaseMs + 2 * answerLatencyOf(facts) - 2 * TIMER_MS
  if (earlier === undefined || earlier.askedAt <= doubtSince)
    return running({ askedAt: now, listened: 0 }, [...ask, 'sentinels'], now + LISTENING.step * answerMs)
  // Timers run before sockets are read, so the lease expires only in the review after its time is over.
  if (earlier.listened >= 1) return expire(incident && now < incident.endsAt ? incident : undefined, earlier, now)
  const isMasterSilent =
    facts.lastWriteAt < reviewedAt && facts.masterSilentSince + latencyOf(facts) <= reviewedAt + TIMER_MS
  const weight = isMasterSilent ? SILENT_MASTER_WEIGHT : 1
  const listened = earlier.listened + weight * Math.min((now - reviewedAt) / answerMs, LISTENING.most)
  const stepMs = Math.max(TIMER_MS, Math.min(LISTENING.step, (1 - listened) / weight) * answerMs)
  return running({ ...earlier, listened }, ['replicas'], now + stepMs)
}

const expire = (incident: Incident | undefined, { askedAt }: Question, now: number): LeaseDecision => ({
  lease: {
    type: 'expired',
    heldBeforeMs: incident?.heldMs ?? 0,
    isWaived: incident?.wasWaived ?? false,
    askedAt: [now, askedAt],
    hold: undefined,
  },
  ask: BOTH,
  reviewAt: now + RETRY_MS,
})

const reviewExpired = (before: Expired, facts: LeaseFacts, policy: LeasePolicy): LeaseDecision => {
  const { now, answers } = facts
  const { heldBeforeMs, hold: earlier } = before
  const [lastAskedAt, previousAskedAt] = before.askedAt
  const heldMs = heldBeforeMs + (earlier ? now - earlier.since : 0)
  // An answer that has spent a partition on its way says nothing about the master of today. A busy process reads every
  // answer late, so its last two questions count whatever their age.
  const freshFrom = Math.min(previousAskedAt, now - policy.leaseMs - 3 * answerLatencyOf(facts))
  const isAnswered = Math.max(answers.replicas, answers.enoughSentinels) >= freshFrom
  if (isAnswered && isSettled(earlier, answers)) {
    const incident = { heldMs, wasWaived: before.isWaived, endsAt: now + Math.max(STEADY_MS, policy.leaseTimeoutMs) }
    return reviewValid({ type: 'idle', incident }, facts, policy)
  }

  const leftMs = earlier && !before.isWaived ? policy.leaseTimeoutMs - heldMs : 0
  const retryMs = leftMs > 0 || isAnswered ? URGENT_RETRY_MS : RETRY_MS
  const isDue = now >= lastAskedAt + retryMs
  const askedAt = isDue ? ([now, lastAskedAt] as const) : before.askedAt
  const hold = earlier && {
    ...earlier,
    isLong: earlier.isLong || now >= earlier.since + (facts.areSentinelsHeard ? LONG_HOLD_MS : 2 * URGENT_RETRY_MS),
    answeredSince: isAnswered ? (earlier.answeredSince ?? now) : undefined,
  }
  const isWaived = before.isWaived || (policy.isolation === 'lease' && hold?.isWaivable === true && leftMs <= 0)
  return {
    lease: { type: 'expired', heldBeforeMs, isWaived, askedAt, hold },
    ask: isDue ? BOTH : [],
    reviewAt: Math.min(askedAt[0] + retryMs, leftMs > 0 ? now + leftMs : Infinity),
  }
}

/** Whether the answers rule out a failover that has begun during the hold. */
const isSettled = (hold: Hold | undefined, { replicas, enoughSentinels, allSentinels }: Answers): boolean => {
  if (!hold?.isLong) return true
  const { answeredSince = Infinity } = hold
  return (
    allSentinels >= Math.min(answeredSince, Math.max(replicas, enoughSentinels)) ||
    replicas >= answeredSince + SETTLE_MS.replicas ||
    enoughSentinels >= answeredSince + SETTLE_MS.sentinels
  )
}
