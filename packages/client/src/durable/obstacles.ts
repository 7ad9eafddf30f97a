import type { Clock } from '../base/clock.js'
import type { ReadCheck } from './read-check.js'
import type { Rounds } from './rounds.js'

/** How long a refused write waits for its next attempt, and how often the limits are checked. */
export const RETRY_MS = 20

/** A client is behind once a command has waited this long to be sent, although nothing is in its way. */
const MAX_LAG_MS = 1000

/** What keeps the commands of one connection from being sent or confirmed, and since when. */
export class Obstacles {
  /** Whether the server has said that it is not the master. */
  hasMoved = false
  /** When the client began to send more slowly than the application issues commands; `undefined` if it keeps up. */
  behindSince: number | undefined
  readonly #clock: Clock
  readonly #rounds: Pick<Rounds, 'shortage'>
  readonly #reads: Pick<ReadCheck, 'failingSince'>
  #refusal: { readonly error: Error; readonly since: number; readonly at: number } | undefined
  /** While the master is being replaced, a reply does not show that the next master has the write. */
  #failoverSince: number | undefined
  /** Since when commands have been waiting for no other reason than their number. */
  #queuingSince: number | undefined

  constructor(clock: Clock, rounds: Pick<Rounds, 'shortage'>, reads: Pick<ReadCheck, 'failingSince'>) {
    this.#clock = clock
    this.#rounds = rounds
    this.#reads = reads
  }

  /** When the first of the current obstacles appeared; `undefined` if there is none. */
  get since(): number | undefined {
    const never = Number.POSITIVE_INFINITY
    const since = Math.min(
      this.#rounds.shortage?.since ?? never,
      this.#reads.failingSince ?? never,
      this.#refusal?.since ?? never,
      this.#failoverSince ?? never,
    )
    return since === never ? undefined : since
  }

  /** The error with which the master refuses writes for now. */
  get refusal(): Error | undefined {
    return this.#refusal?.error
  }

  /** Whether the only obstacle is that the replicas are behind, and they make progress. */
  get isCatchingUp(): boolean {
    return this.#rounds.shortage?.isCatchingUp === true && this.#refusal === undefined && !this.isFailingOver
  }

  get isFailingOver(): boolean {
    return this.#failoverSince !== undefined
  }

  /** Whether the master refuses writes but stays the master, so that it still serves what does not write. */
  get isRefusing(): boolean {
    return this.#refusal !== undefined && !this.isFailingOver
  }

  get mayWrite(): boolean {
    if (this.isFailingOver) return false
    return this.#refusal === undefined || this.#clock.now() - this.#refusal.at >= RETRY_MS
  }

  /** `undefined` ends a refusal. */
  setRefusal(error: Error | undefined): void {
    if (error === undefined) this.#refusal = undefined
    else {
      const at = this.#clock.now()
      this.#refusal = { error, since: this.#refusal?.since ?? at, at }
    }
  }

  setFailingOver(isFailingOver: boolean): void {
    this.#failoverSince = isFailingOver ? (this.#failoverSince ?? this.#clock.now()) : undefined
  }

  /** `queuedAt` is when the oldest unsent command was queued; `undefined` if none is, or if it waits for a blocking one. */
  measureLag(queuedAt: number | undefined): void {
    if (queuedAt === undefined || this.since !== undefined) {
      this.#queuingSince = this.behindSince = undefined
      return
    }
    const now = this.#clock.now()
    this.#queuingSince ??= now
    const isBehind = now - Math.max(queuedAt, this.#queuingSince) >= MAX_LAG_MS
    this.behindSince = isBehind ? (this.behindSince ?? now) : undefined
  }
}
