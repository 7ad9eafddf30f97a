import { type Address, sameAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import {
  type Answers,
  type Hold,
  hasEnded,
  IDLE,
  isUnanswered,
  type Lease,
  type LeaseFacts,
  type LeasePolicy,
  reviewLease,
} from './rules.js'

/** The acknowledged writes of one connection to the master. */
export interface LeasedWrites {
  /** When the first write after this time was acknowledged that a promotable replica has not confirmed. */
  unconfirmedSince(after: number): number | undefined
}

/** The master's word on its replicas. */
export interface ReplicaWitness {
  readonly address: Address
  /** Whether this user may ask. */
  readonly isPermitted: boolean
  /** Every promotable replica has confirmed all that the master had executed by this time. */
  readonly confirmedAt: number
  readonly areReplicasConnected: boolean
  readonly roundTripMs: number
  /** Makes the replicas acknowledge now, which they otherwise do once a second. */
  prompt(): void
}

/** The sentinels' word on the master. */
export interface SentinelWitness {
  /** They have named the master in answer to questions that were sent at these times or later. */
  readonly namedAt: { readonly byMajority: number; readonly byAll: number }
  readonly isHeard: boolean
  readonly roundTripMs: number
  ask(): void
  /** Forgets the questions and answers so far. */
  clear(): void
}

/** The write lease of this process, as `stats()` shows it. */
export interface LeaseStats {
  /**
   * `expired`: writes are held. `waived`: they are sent without a lease. `off`: the option is `'serve'`, the master has no
   * replica that could be promoted, or the user lacks a permission.
   */
  readonly state: 'off' | 'valid' | 'expired' | 'waived'
  /** For how long the lease has held writes in all, in milliseconds. */
  readonly heldMs: number
}

export type LeaseChange =
  | { readonly type: 'lease-expired' }
  | { readonly type: 'lease-waived'; readonly tookMs: number }
  | { readonly type: 'lease-renewed'; readonly tookMs: number; readonly wasWaived: boolean }

export interface LeaseParts extends Pick<LeaseFacts, 'eagerness'> {
  readonly clock: Clock
  readonly policy: LeasePolicy
  readonly sentinels: SentinelWitness
  readonly master: () => Address | undefined
  /** Whether the master has a replica that could be promoted. */
  readonly hasSuccessor: () => boolean
  /** Whether the master is so new that neither witness can vouch for it yet. */
  readonly isMasterNew: () => boolean
  /** Called when {@link WriteLease.status} has changed. */
  readonly changed: () => void
  readonly announce: (change: LeaseChange) => void
}

/** `checking` means that writes are held for an answer which may be on its way, as after a stall of this process. */
export type LeaseStatus = 'valid' | 'checking' | 'expired'

const holdOf = (lease: Lease): Hold | undefined => (lease.type === 'expired' ? lease.hold : undefined)

/**
 * Limits for how long the clients of this process write to a master that may have been replaced. It gathers the facts for
 * the pure {@link reviewLease}, asks the witnesses and runs the timer.
 */
export class WriteLease {
  readonly #parts: LeaseParts
  #lease = IDLE
  /** The connections with writes in doubt. A closed one stays, so that the next connection gets no new lease. */
  readonly #writes = new Set<LeasedWrites>()
  /** One for each connection to the master. */
  readonly #replicaWitnesses = new Set<ReplicaWitness>()
  #lastWriteAt = -Infinity
  #answers: Answers = { replicas: -Infinity, majority: -Infinity, allSentinels: -Infinity }
  /** No write that was acknowledged by this time is in doubt. */
  #vouchedAt = -Infinity
  #heldMs = 0
  #cancelReview: () => void = () => {}

  constructor(parts: LeaseParts) {
    this.#parts = parts
  }

  /** A lease that was waived counts as valid. */
  get status(): LeaseStatus {
    if (this.#lease.type !== 'expired') return 'valid'
    return isUnanswered(this.#lease.hold) ? 'expired' : 'checking'
  }

  get stats(): LeaseStats {
    const lease = this.#lease
    const hold = holdOf(lease)
    const heldMs = Math.round(this.#heldMs + (hold ? this.#parts.clock.now() - hold.since : 0))
    if (hasEnded(lease)) return { state: lease.type, heldMs }
    return { state: this.#isOn && this.#replicas?.isPermitted ? 'valid' : 'off', heldMs }
  }

  /** The returned function removes the witness. */
  addWitness(witness: ReplicaWitness): () => void {
    this.#replicaWitnesses.add(witness)
    return () => this.#replicaWitnesses.delete(witness)
  }

  /** The master has acknowledged a write. */
  acknowledged(writes: LeasedWrites, at: number): void {
    if (this.#parts.policy.isolation === 'serve') return
    if (hasEnded(this.#lease)) {
      // A waiver can last for days, and must not keep every client that has closed since.
      this.#writes.clear()
      this.#writes.add({ unconfirmedSince: (after) => (at > after ? after : undefined) })
    } else this.#writes.add(writes)
    this.#lastWriteAt = at
    // Most writes are confirmed before the first review, so their samples are not read yet.
    if (this.#lease.type === 'idle') this.#decide({ doubtSince: at })
  }

  /** Ends the lease if its time is over. A process that has stalled can issue a command before the timer runs. */
  check(): void {
    if (this.#lease.type === 'running' && this.#parts.clock.now() >= this.#lease.endsAt) this.#review()
  }

  /** A witness has answered. A running lease reads the answer at its next review. */
  answered(): void {
    if (hasEnded(this.#lease)) this.#review()
  }

  /** A client is holding a command, perhaps because of the lease. */
  held(): void {
    if (this.#lease.type === 'expired' && !this.#lease.hold)
      this.#decide({ doubtSince: this.#doubtSince(), isHolding: true })
  }

  /** A client has no room to hold another command. */
  waive(): void {
    if (this.#lease.type === 'expired') this.#enter({ type: 'waived', askedAt: this.#lease.askedAt })
  }

  /** The master has changed, or is no longer watched. */
  reset(): void {
    this.#cancelReview()
    this.#writes.clear()
    this.#parts.sentinels.clear()
    this.#enter(IDLE)
  }

  get #isOn(): boolean {
    return this.#parts.policy.isolation !== 'serve' && this.#parts.hasSuccessor()
  }

  get #replicas(): ReplicaWitness | undefined {
    const master = this.#parts.master()
    return [...this.#replicaWitnesses].find(({ address }) => sameAddress(address, master))
  }

  #review(): void {
    this.#decide({ doubtSince: this.#doubtSince() })
  }

  /** Takes in the witnesses' latest answers, and returns the time of the oldest write that they leave in doubt. */
  #doubtSince(): number | undefined {
    const { clock, sentinels, isMasterNew } = this.#parts
    const replicas = this.#replicas
    const isExempt = replicas?.isPermitted === false || !this.#isOn || isMasterNew()
    const now = clock.now()
    const { byMajority, byAll } = isExempt ? { byMajority: now, byAll: now } : sentinels.namedAt
    this.#answers = { replicas: replicas?.confirmedAt ?? -Infinity, majority: byMajority, allSentinels: byAll }
    this.#vouchedAt = Math.max(this.#vouchedAt, this.#answers.replicas, byMajority)
    let first = Infinity
    for (const writes of this.#writes) {
      const since = writes.unconfirmedSince(this.#vouchedAt)
      if (since === undefined) this.#writes.delete(writes)
      else first = Math.min(first, since)
    }
    return first < Infinity ? first : undefined
  }

  #decide(news: Pick<LeaseFacts, 'doubtSince'> & { readonly isHolding?: true }): void {
    const { clock, policy, sentinels, eagerness } = this.#parts
    const replicas = this.#replicas
    const now = clock.now()
    const facts: LeaseFacts = {
      now,
      lastWriteAt: this.#lastWriteAt,
      answers: this.#answers,
      roundTripMs: Math.max(sentinels.roundTripMs, replicas?.roundTripMs ?? 0),
      areReplicasConnected: replicas?.areReplicasConnected ?? false,
      areSentinelsHeard: sentinels.isHeard,
      eagerness,
      isHolding: false,
      ...news,
    }
    const { lease, ask, reviewAt } = reviewLease(this.#lease, facts, policy)
    this.#cancelReview()
    if (reviewAt !== undefined) this.#cancelReview = clock.after(Math.ceil(reviewAt - now), () => this.#review())
    if (ask.includes('sentinels')) sentinels.ask()
    if (ask.includes('replicas')) replicas?.prompt()
    this.#enter(lease)
  }

  #enter(lease: Lease): void {
    const { clock, changed, announce } = this.#parts
    const [before, status] = [this.#lease, this.status]
    this.#lease = lease
    const ended = holdOf(lease) ? undefined : holdOf(before)
    const heldMs = ended ? clock.now() - ended.since : 0
    this.#heldMs += heldMs
    if (status !== this.status) changed()
    const tookMs = Math.round(heldMs)
    if (holdOf(lease) && !holdOf(before)) announce({ type: 'lease-expired' })
    else if (lease.type === 'waived' && before.type !== 'waived') announce({ type: 'lease-waived', tookMs })
    else if (lease.type !== 'waived' && (ended || before.type === 'waived'))
      announce({ type: 'lease-renewed', tookMs, wasWaived: !ended })
  }
}
