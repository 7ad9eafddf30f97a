import type { Clock } from '../base/clock.js'

const WINDOW_MS = 100

/** Above this many round trips with writes in a window, a ROLE behind each costs the master more than sampling by the clock. */
const MAX_ROUND_TRIPS = 10

/** Tells whether the clients of a process write to a master often. Reading that takes no clock, because every command does. */
export class WriteRate {
  isHigh = false
  readonly #clock: Clock
  #since = -Infinity
  #roundTrips = 0
  #cancel: () => void = () => {}

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** A packet has acknowledged writes. */
  count(now: number): void {
    if (!this.isHigh && now - this.#since >= WINDOW_MS) {
      this.#since = now
      this.#roundTrips = 0
    }
    // A burst counts as soon as it is over the limit, but only a whole window shows that it has ended.
    if (++this.#roundTrips > MAX_ROUND_TRIPS && !this.isHigh) this.#endWindow()
  }

  stop(): void {
    this.#cancel()
  }

  readonly #endWindow = (): void => {
    this.isHigh = this.#roundTrips > MAX_ROUND_TRIPS
    this.#roundTrips = 0
    if (this.isHigh) this.#cancel = this.#clock.after(WINDOW_MS, this.#endWindow)
  }
}
