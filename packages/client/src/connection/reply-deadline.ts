/** A silent master gets writes for this long, and their outcome is unknown if it never replies. */
const OVERDUE_MS = 200

/** The handshake and the first command. Later writes overlap with earlier replies, which hides the round trip. */
const MEASURED_EXCHANGES = 2

interface Time {
  now(): number
  /** For how long the event loop has waited for input so far. A stall of the process does not count in it. */
  idleMs(): number
}

/** Knows whether a connection has been silent for too long after a write. It has no timer. */
export class ReplyDeadline {
  readonly #time: Time
  readonly #roundTrips: number[] = []
  #limitMs = OVERDUE_MS
  #isAwaited = false
  /** The first write since anything has arrived. */
  #sentAt = 0
  #idleMsAtSend = 0

  constructor(time: Time) {
    this.#time = time
  }

  get isOverdue(): boolean {
    return this.#isAwaited && this.#time.now() - this.#sentAt > this.#limitMs
  }

  sent(): void {
    if (this.#isAwaited) return
    this.#isAwaited = true
    this.#sentAt = this.#time.now()
    if (this.#roundTrips.length < MEASURED_EXCHANGES) this.#idleMsAtSend = this.#time.idleMs()
  }

  received(): void {
    if (this.#isAwaited && this.#roundTrips.length < MEASURED_EXCHANGES) {
      this.#roundTrips.push(this.#time.idleMs() - this.#idleMsAtSend)
      this.#limitMs = OVERDUE_MS + Math.min(...this.#roundTrips)
    }
    this.#isAwaited = false
  }
}
