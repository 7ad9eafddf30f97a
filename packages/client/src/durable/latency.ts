import { WAIT_SLICE_MS } from '../replication/wait-loop.js'

/** Replicas that answer within this time are near, and WAIT blocks the connection until they have. */
const NEAR_MS = 4

/** This many confirmations are remembered. */
const RECENT = 16

/** The shortest timeout of WAIT, and a time by which that has certainly passed. */
const BRIEF_MS = 1
const AFTER_BRIEF_MS = 2

/** The replicas are late once they have taken this many times as long as usual, and this much more. */
const LATE_FACTOR = 1.25
const LATE_MS = 2

/** Writes go on for this long after that, because holding them also holds the reads behind them. */
const JITTER_MS = 20

/** Rounds follow each other at this share of the time that the replicas take, which limits what they add to it. */
const STEP = 1 / 8

/** A longer time is that of an outage, and says nothing about the next write. */
const MAX_USUAL_MS = 1000

/** In a long shortage, further tickets share the last question. */
const MAX_QUESTIONS = 64

/** Measures how long the replicas take to confirm the tickets of one connection, and derives the timing of its rounds. */
export class Latency {
  /** The first WAIT for each unconfirmed ticket, oldest first. */
  readonly #questions: Array<{ ticket: number; readonly at: number }> = []
  readonly #recentMs: number[] = []
  /** The shortest of the recent times. The others include queueing, and the delays of this client's own rounds. */
  #usualMs = 0
  /** The part of that which is the round trip to the master. */
  #masterMs = 0
  #lastMasterMs = Number.POSITIVE_INFINITY

  /** The least time between two WAITs for new writes. It leaves the connection free while distant replicas answer. */
  get spacingMs(): number {
    return this.#isDistant ? this.#usualMs * STEP : 0
  }

  get #isDistant(): boolean {
    return this.#usualMs - this.#masterMs > NEAR_MS
  }

  asked(ticket: number, now: number): void {
    const last = this.#questions.at(-1)
    if (last && (last.ticket === ticket || this.#questions.length === MAX_QUESTIONS)) last.ticket = ticket
    else this.#questions.push({ ticket, at: now })
  }

  confirmed(ticket: number, now: number): void {
    let askedAt: number | undefined
    while ((this.#questions[0]?.ticket ?? Number.POSITIVE_INFINITY) <= ticket) askedAt = this.#questions.shift()?.at
    if (askedAt === undefined) return
    const ms = now - askedAt
    if (ms > MAX_USUAL_MS) return
    if (this.#recentMs.push(ms) > RECENT) this.#recentMs.shift()
    this.#usualMs = Math.min(...this.#recentMs)
  }

  /** A round without WAIT has taken this long. */
  looked(ms: number): void {
    this.#masterMs = Math.min(ms, this.#lastMasterMs, this.#usualMs)
    this.#lastMasterMs = ms
  }

  /** Whether the replicas are distant, or have not answered as near ones would. */
  isSlow(now: number): boolean {
    return this.#isDistant || this.#waitedMs(now) - this.#masterMs > NEAR_MS
  }

  /** Whether the oldest question may have its answer by now. It is a step early, so that the usual time can also fall. */
  isExpected(now: number): boolean {
    return this.#waitedMs(now) >= (1 - STEP) * (this.#usualMs - this.#masterMs)
  }

  /** The time after which an answer is late. */
  get lateMs(): number {
    return LATE_FACTOR * this.#usualMs + LATE_MS
  }

  isLate(now: number): boolean {
    return this.#waitedMs(now) >= this.lateMs
  }

  /** Whether the replicas may have stopped answering. */
  isSilent(now: number): boolean {
    return this.#waitedMs(now) >= this.lateMs + JITTER_MS
  }

  /** Whether the replicas are so late that too few of them count as available. */
  isOverdue(now: number): boolean {
    return this.#waitedMs(now) >= WAIT_SLICE_MS && this.isLate(now)
  }

  /** The timeout of the next WAIT. */
  waitMs(now: number): number {
    return this.#isDistant || this.isLate(now) ? BRIEF_MS : NEAR_MS
  }

  /** The time between the rounds for one question. It grows while that has no answer. */
  intervalMs(now: number): number {
    const beyondMs = this.#waitedMs(now) - this.#usualMs
    const least = beyondMs > LATE_MS && !this.#isDistant ? BRIEF_MS : AFTER_BRIEF_MS
    return Math.min(WAIT_SLICE_MS, Math.max(least, this.#usualMs * STEP * STEP, beyondMs * STEP))
  }

  #waitedMs(now: number): number {
    return now - (this.#questions[0]?.at ?? now)
  }
}
