import { type Address, sameAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import {
  type Answers,
  type Hold,
  IDLE,
  type Lease,
  type LeaseFacts,
  type LeasePolicy,
  reviewLease,
  withHeldWrite,
} from './rules.js'
import type { Obstacle, SentinelCounts } from './warnings.js'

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
  readonly silentSince: LeaseFacts['masterSilentSince']
  readonly roundTripMs: number
  /** Makes the replicas acknowledge now, which they otherwise do once a second. */
  prompt(): void
}

/** The sentinels' word on the master. */
export interface SentinelWitness {
  /** They have named the master in answer to questions that were sent at these times or later. */
  readonly namedAt: Omit<Answers, 'replicas'>
  /** Defined if this process has reached too few of them for their silence to mean anything. */
  readonly shortage: SentinelCounts | undefined
  /** Whether the first connection to one of them is still under way. */
  readonly isConnecting: boolean
  readonly isHeard: boolean
  readonly roundTripMs: number
  readonly longestRoundTripMs: number
  ask(): void
  /** Forgets the questions and answers so far. */
  clear(): void
}

/** The write lease of this process, as `stats()` shows it. */
export interface LeaseStats {
  /**
   * `expired`: writes are held. `waived`: they are sent without a lease, unless they are durable. `off`: the option is
   * `'serve'`, no replica could be promoted, the user lacks a permission, or the process has reached too few sentinels.
   */
  readonly state: 'off' | 'valid' | 'expired' | 'waived'
  /** For how long the lease has held writes in all, in milliseconds. */
  readonly heldMs: number
}

/** What has ended a hold or a waiver. */
type LeaseEnd = 'renewed' | 'switched' | 'closed'

export type LeaseChange =
  | { readonly type: 'lease-expired' }
  | { readonly type: 'lease-waived'; readonly tookMs: number }
  | { readonly type: 'lease-renewed'; readonly tookMs: number; readonly wasWaived: boolean; readonly reason: LeaseEnd }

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
  /** Called when a write has had no lease, although the options ask for one. */
  readonly warn: (obstacle: Obstacle) => void
}

export type LeaseStatus = Exclude<LeaseStats['state'], 'off'>

/** The hold that events and statistics show. It ends with a waiver, although durable writes go on waiting. */
const holdOf = (lease: Lease): Hold | undefined =>
  lease.type === 'expired' && !lease.isWaived ? lease.hold : undefined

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
  #answers: Answers = { replicas: -Infinity, enoughSentinels: -Infinity, allSentinels: -Infinity }
  /** No write that was acknowledged by this time is in doubt. */
  #vouchedAt = -Infinity
  #heldMs = 0
  #hasWarnedUntracked = false
  #cancelReview: () => void = () => {}

  constructor(parts: LeaseParts) {
    this.#parts = parts
  }

  get status(): LeaseStatus {
    if (this.#lease.type !== 'expired') return 'valid'
    return this.#lease.isWaived ? 'waived' : 'expired'
  }

  get stats(): LeaseStats {
    const { status } = this
    const hold = holdOf(this.#lease)
    const heldMs = Math.round(this.#heldMs + (hold ? this.#parts.clock.now() - hold.since : 0))
    const isOff = status === 'valid' && (!this.#isWanted || !this.#replicas || this.#obstacle !== undefined)
    return { state: isOff ? 'off' : status, heldMs }
  }

  /** The returned function removes the witness. */
  addWitness(witness: ReplicaWitness): () => void {
    this.#replicaWitnesses.add(witness)
    return () => this.#replicaWitnesses.delete(witness)
  }

  /** The master has acknowledged a write. */
  acknowledged(writes: LeasedWrites, at: number): void {
    if (this.#parts.policy.isolation === 'serve') return
    if (this.#lease.type === 'expired') {
      // A waiver can last for days, and must not keep every client that has closed since.
      this.#writes.clear()
      this.#writes.add({ unconfirmedSince: (after) => (at > after ? after : undefined) })
    } else this.#writes.add(writes)
    this.#lastWriteAt = at
    // Most writes are confirmed before the first review, so their samples are not read yet.
    if (this.#lease.type === 'idle') this.#decide(at)
  }

  /** The master has acknowledged a write of a user who may not call INFO. */
  untracked(): void {
    if (this.#hasWarnedUntracked || !this.#isWanted) return
    this.#hasWarnedUntracked = true
    this.#parts.warn('permission')
  }

  /** A witness has answered. A running lease reads the answer at its next review. */
  answered(): void {
    if (this.#lease.type === 'expired') this.#review()
  }

  /** A client is holding a command, perhaps because of the lease. Durable writes are no reason to waive it. */
  held(isWaivable: boolean): void {
    const lease = withHeldWrite(this.#lease, isWaivable, this.#parts.clock.now())
    if (lease === this.#lease) return
    // A review could release the commands while their client is still ordering them.
    this.#reviewIn(0)
    this.#enter(lease)
  }

  /** A client has no room to hold another command. */
  waive(): void {
    if (this.#lease.type === 'expired') this.#enter({ ...this.#lease, isWaived: true })
  }

  /** The master has changed, or is no longer watched. */
  reset(reason: LeaseEnd = 'switched'): void {
    this.#cancelReview()
    this.#writes.clear()
    this.#parts.sentinels.clear()
    this.#enter(IDLE, reason)
  }

  get #isWanted(): boolean {
    return this.#parts.policy.isolation !== 'serve' && this.#parts.hasSuccessor()
  }

  get #obstacle(): Obstacle | undefined {
    return this.#replicas?.isPermitted === false ? 'permission' : this.#parts.sentinels.shortage
  }

  /** The clients can have different users, and one that may ask speaks for all. */
  get #replicas(): ReplicaWitness | undefined {
    const master = this.#parts.master()
    let denied: ReplicaWitness | undefined
    for (const witness of this.#replicaWitnesses) {
      if (!sameAddress(witness.address, master)) continue
      if (witness.isPermitted) return witness
      denied = witness
    }
    return denied
  }

  #review(): void {
    this.#decide(this.#doubtSince())
  }

  #reviewIn(ms: number): void {
    this.#cancelReview()
    this.#cancelReview = this.#parts.clock.after(ms, () => this.#review())
  }

  /** Takes in the witnesses' latest answers, and returns the time of the oldest write that they leave in doubt. */
  #doubtSince(): number | undefined {
    const { clock, sentinels, isMasterNew, warn } = this.#parts
    const isNeeded = this.#isWanted && !isMasterNew()
    const obstacle = this.#obstacle
    if (isNeeded && obstacle && (obstacle === 'permission' || !sentinels.isConnecting)) warn(obstacle)
    const now = clock.now()
    const named = isNeeded && !obstacle ? sentinels.namedAt : { enoughSentinels: now, allSentinels: now }
    this.#answers = { replicas: this.#replicas?.confirmedAt ?? -Infinity, ...named }
    this.#vouchedAt = Math.max(this.#vouchedAt, this.#answers.replicas, named.enoughSentinels)
    let first = Infinity
    for (const writes of this.#writes) {
      const since = writes.unconfirmedSince(this.#vouchedAt)
      if (since === undefined) this.#writes.delete(writes)
      else first = Math.min(first, since)
    }
    return first < Infinity ? first : undefined
  }

  #decide(doubtSince: number | undefined): void {
    const { clock, policy, sentinels, eagerness } = this.#parts
    const replicas = this.#replicas
    const now = clock.now()
    const facts: LeaseFacts = {
      now,
      lastWriteAt: this.#lastWriteAt,
      masterSilentSince: replicas?.silentSince ?? Infinity,
      answers: this.#answers,
      roundTripMs: Math.max(sentinels.roundTripMs, replicas?.roundTripMs ?? 0),
      longestRoundTripMs: sentinels.longestRoundTripMs,
      areReplicasConnected: replicas?.areReplicasConnected ?? false,
      areSentinelsHeard: sentinels.isHeard,
      eagerness,
      doubtSince,
    }
    const { lease, ask, reviewAt } = reviewLease(this.#lease, facts, policy)
    if (reviewAt === undefined) this.#cancelReview()
    else this.#reviewIn(Math.ceil(reviewAt - now))
    if (ask.includes('sentinels')) sentinels.ask()
    if (ask.includes('replicas')) replicas?.prompt()
    this.#enter(lease)
  }

  #enter(lease: Lease, reason: LeaseEnd = 'renewed'): void {
    const { clock, changed, announce } = this.#parts
    const [before, status] = [this.#lease, this.status]
    this.#lease = lease
    const ended = holdOf(lease) ? undefined : holdOf(before)
    const heldMs = ended ? clock.now() - ended.since : 0
    this.#heldMs += heldMs
    const next = this.status
    if (status !== next) changed()
    const tookMs = Math.round(heldMs)
    if (holdOf(lease) && !holdOf(before)) announce({ type: 'lease-expired' })
    else if (next === 'waived' && status !== 'waived') announce({ type: 'lease-waived', tookMs })
    else if (next === 'valid' && (ended || status === 'waived'))
      announce({ type: 'lease-renewed', tookMs, wasWaived: !ended, reason })
  }
}
