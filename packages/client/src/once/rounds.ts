import type { Clock } from '../base/clock.js'
import type { Count, Round } from '../durable/replica-counter.js'
import { encode, isError, obstacleOf } from './marker.js'
import type { Wire } from './wire.js'

/** WAIT blocks the connection, so one call lasts no longer than this. */
const WAIT_SLICE_MS = 100

/** A burst gets its first round after this many batches. */
const EARLY_BATCHES = 2

/** What the option `durable` requires of a connection. */
export interface Durability {
  round(timeoutMs: number, offset: number | undefined): Round
  readonly timeoutMs: number
}

/**
 * Follows which writes of one connection enough replicas have. Writes are numbered with tickets, and each round of WAIT
 * confirms the tickets that were issued before it. Without `durability`, every ticket counts as confirmed.
 */
export class Rounds {
  /** The last ticket that was issued. */
  issued = 0
  /** The last ticket that enough replicas have. */
  confirmed: number
  /** The replies of the round that is waiting for the replicas; 0 if none is. */
  owed = 0
  /** Defined while too few replicas acknowledge. */
  shortage: (Count & { readonly since: number }) | undefined
  readonly #wire: Wire
  readonly #clock: Clock
  readonly #durability: Durability | undefined
  readonly #onMoved: (error: Error) => void
  /** No write is sent before this ticket is confirmed. Writes that stay in the client can be rejected as not executed. */
  #barrier = 0
  /** Whether the outstanding round was sent in the middle of a burst. */
  #isEarly = false
  #afterEarly: (() => void) | undefined
  /** The replication offset that covers a ticket, so that a further round does not wait for other clients' writes. */
  #covering: { readonly ticket: number; readonly offset: number | undefined } | undefined
  /** A WAIT that has failed at once is not repeated at once. */
  #notBefore = Number.NEGATIVE_INFINITY

  /** `onMoved` is called if the server is no longer the master. */
  constructor(wire: Wire, clock: Clock, durability: Durability | undefined, onMoved: (error: Error) => void) {
    this.#wire = wire
    this.#clock = clock
    this.#durability = durability
    this.#onMoved = onMoved
    this.confirmed = durability ? 0 : Number.POSITIVE_INFINITY
  }

  get allowsWrites(): boolean {
    return this.confirmed >= this.#barrier
  }

  /** Returns the ticket of a write that is being sent. */
  issue(): number {
    return ++this.issued
  }

  /** The same for a write that the replicas must have before another is sent. */
  issueBarrier(): number {
    this.#barrier = this.issue()
    return this.#barrier
  }

  /** A new write gets its round at once. A round is repeated only while a write waits, because it would hold up reads. */
  isDue(isWriteWaiting: boolean): boolean {
    if (this.owed > 0 || this.confirmed >= this.issued) return false
    return isWriteWaiting || this.issued > this.#barrier
  }

  /**
   * Sends a round in the middle of a burst. The burst then goes on as two groups, and the application handles the replies of
   * one while the servers work on the other.
   */
  sendEarly(): void {
    if (!this.isDue(false) || this.issued - this.#barrier < EARLY_BATCHES || !this.allowsWrites) return
    this.send()
    this.#isEarly = this.owed > 0
  }

  /** The connection is about to end, so the rest of a burst does not wait for its first round. */
  finish(): void {
    if (this.#isEarly) this.#barrier = this.confirmed
  }

  /** Calls `then` once no round from the middle of a burst is outstanding. */
  afterEarlyRound(then: () => void): void {
    if (this.#isEarly) this.#afterEarly = then
    else then()
  }

  /** Sends a WAIT for everything that was sent so far, and holds further writes until the replicas have that. */
  send(): void {
    const durability = this.#durability
    const since = this.#clock.now()
    if (!durability || since < this.#notBefore) return
    const ticket = this.issued
    const offset = this.#covering?.ticket === ticket ? this.#covering.offset : undefined
    const { commands, read } = durability.round(Math.min(WAIT_SLICE_MS, durability.timeoutMs), offset)
    this.owed = commands.length
    this.#barrier = ticket
    this.#wire.request(commands.map((words) => encode(...words)).join(''), commands.length, (replies) => {
      const reply = read(replies)
      this.owed = 0
      this.#isEarly = false
      this.#afterEarly?.()
      if (isError(reply) && obstacleOf(reply) === 'moved') return this.#onMoved(reply)
      if (isError(reply)) this.#notBefore = since + WAIT_SLICE_MS
      else this.#covering = { ticket, offset: reply.offset }
      const count = isError(reply)
        ? { required: this.shortage?.required ?? 1, reached: 0, reason: reply.message }
        : reply
      const isReached = count.reached >= count.required
      if (isReached) this.confirmed = ticket
      this.shortage = isReached ? undefined : { ...count, since: this.shortage?.since ?? since }
    })
  }

  /** No write waits any more, so the last count may be out of date by the next one. */
  forgetShortage(): void {
    this.shortage = undefined
  }
}
