import type { Clock } from '../base/clock.js'
import type { Round } from '../replication/replica-counter.js'
import { type Cover, WAIT_SLICE_MS, WaitLoop } from '../replication/wait-loop.js'
import { encodeCommand } from '../server/exchange.js'
import { isError, type Marker, obstacleOf } from './marker.js'
import type { Wire } from './wire.js'

/** A burst gets its first round after this many batches. */
const EARLY_BATCHES = 2

/** A round is overdue once it has taken this many times as long as the last one. */
const OVERDUE_FACTOR = 1.5

/** A round that is waiting for the replicas. */
interface Outstanding {
  readonly ticket: number
  readonly sentAt: number
  /** Whether it was sent in the middle of a burst. */
  isEarly: boolean
}

/** What the option `durable` requires of a connection. */
export interface Durability {
  round(timeoutMs: number, offset: number | undefined): Round
  /** A round that needs no write to cover those of other clients. It does not wait. */
  poll(offset: number | undefined): Round
  readonly timeoutMs: number
}

interface RoundsParts {
  readonly clock: Clock
  readonly marker: Pick<Marker, 'key' | 'ttlMs'>
  /** Without it, every ticket counts as confirmed. */
  readonly durable: Durability | undefined
}

interface RoundsEvents {
  /** The server is no longer the master. */
  readonly onMoved: (error: Error) => void
  /** Reads are confirmed more slowly until the marker has been reset. */
  readonly onMarkerMissing: () => void
}

/**
 * Runs the {@link WaitLoop} on the connection that writes. A round takes a round trip to the master and one to the replica, but
 * blocks the server's side only for the second, so one more group of writes and its round may follow it. Further writes are held.
 */
export class Rounds extends WaitLoop {
  /** The replies of the rounds that are waiting for the replicas. */
  owed = 0
  readonly #wire: Wire
  readonly #parts: RoundsParts
  readonly #onMoved: (error: Error) => void
  /** Renewing the marker is a write that the server propagates, so the WAIT behind it covers all earlier ones. */
  readonly #cover: Cover
  /** No write is sent before this ticket is confirmed. Writes that stay in the client can be rejected as not executed. */
  #barrier = 0
  /** The last ticket of {@link issueBarrier}, which no write may pass. */
  #strictBarrier = 0
  readonly #outstanding: Outstanding[] = []
  #lastRoundMs = 0
  /** Called when a round has its reply. */
  #afterRound: (() => void) | undefined
  /** Whether the marker could not be renewed, as on a full master, so that the replicas' own reports have to be awaited. */
  #isPolling = false
  /** A round that has failed at once is not repeated at once. */
  #notBefore = Number.NEGATIVE_INFINITY

  constructor(wire: Wire, parts: RoundsParts, { onMoved, onMarkerMissing }: RoundsEvents) {
    super(parts.clock)
    this.#wire = wire
    this.#parts = parts
    this.#onMoved = onMoved
    this.#cover = {
      get command() {
        return ['pexpire', parts.marker.key, `${parts.marker.ttlMs}`]
      },
      read: (reply) => {
        if (isError(reply) && obstacleOf(reply) === 'moved') return reply
        if (Number(reply) === 0) onMarkerMissing()
        this.#isPolling = Number(reply) !== 1
        return !this.#isPolling
      },
    }
    if (!parts.durable) this.confirmed = Number.POSITIVE_INFINITY
  }

  get allowsWrites(): boolean {
    if (this.confirmed >= this.#barrier) return true
    const round = this.#sharedRound
    return round !== undefined && this.#parts.clock.now() - round.sentAt < OVERDUE_FACTOR * this.#lastRoundMs
  }

  /** The only outstanding round, if another may follow it. */
  get #sharedRound(): Outstanding | undefined {
    const round = this.#outstanding.length === 1 ? this.#outstanding[0] : undefined
    const isSteady = !this.shortage && !this.#isPolling && this.confirmed >= this.#strictBarrier
    return isSteady && !round?.isEarly ? round : undefined
  }

  /** Returns the ticket of a write that the replicas must have before another is sent. */
  issueBarrier(): number {
    this.#strictBarrier = this.#barrier = this.issue()
    return this.#barrier
  }

  /** A new write gets its round at once. A round is repeated only while a write waits, because it would hold up reads. */
  isDue(isWriteWaiting: boolean): boolean {
    if (this.confirmed >= this.issued) return false
    const isNew = this.issued > this.#barrier
    return this.owed > 0 ? isNew && this.#sharedRound !== undefined : isNew || isWriteWaiting
  }

  /**
   * Sends a round in the middle of a burst. The burst then goes on as two groups, and the application handles the replies of
   * one while the servers work on the other.
   */
  sendEarly(): void {
    if (this.owed > 0 || !this.isDue(false) || this.issued - this.#barrier < EARLY_BATCHES || !this.allowsWrites) return
    this.send()
    for (const round of this.#outstanding) round.isEarly = true
  }

  /** The connection is about to end, so the rest of a burst does not wait for its first round. */
  finish(): void {
    if (this.#outstanding[0]?.isEarly) this.#barrier = this.confirmed
  }

  /** Calls `then` once no write is waiting on the server behind a WAIT. */
  afterBlockedWrites(then: () => void): void {
    const [round] = this.#outstanding
    this.#afterRound = undefined
    if (round && round.ticket < this.issued) this.#afterRound = () => this.afterBlockedWrites(then)
    else then()
  }

  /** Sends a WAIT for everything that was sent so far. */
  send(): void {
    const { durable, clock } = this.#parts
    const since = clock.now()
    if (!durable || since < this.#notBefore) return
    const ms = Math.min(WAIT_SLICE_MS, durable.timeoutMs)
    const isPolling = this.#isPolling
    const { commands, read } = isPolling
      ? this.next((offset) => durable.poll(offset), undefined)
      : this.next((offset) => durable.round(ms, offset), this.#cover)
    this.owed += commands.length
    this.#outstanding.push({ ticket: this.issued, sentAt: since, isEarly: false })
    this.#barrier = this.issued
    this.#wire.request(commands.map(encodeCommand).join(''), commands.length, (replies) => {
      const { shortage } = this
      const error = read(replies)
      this.owed -= commands.length
      this.#outstanding.shift()
      this.#lastRoundMs = this.shortage ? 0 : clock.now() - since
      this.#afterRound?.()
      if (error && obstacleOf(error) === 'moved') {
        this.shortage = shortage
        this.#onMoved(error)
      } else if (error || (isPolling && this.shortage)) this.#notBefore = since + WAIT_SLICE_MS
      // Only a poll counts up to an offset that covers the reads, so no other round may follow one that has fallen short.
      else if (isPolling) this.#isPolling = false
    })
  }

  /** No write waits any more, so the last count may be out of date by the next one. */
  forgetShortage(): void {
    this.shortage = undefined
  }
}
