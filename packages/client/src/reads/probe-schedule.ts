import type { Clock } from '../base/clock.js'

/** The usual interval returns this long after the last read with a tighter limit. */
const TIGHTENED_MS = 10_000

/** When the nodes are probed: at the usual interval, or more often while reads ask for a small `maxLagMs`. */
export class ProbeSchedule {
  readonly #clock: Clock
  readonly #usualMs: number
  readonly #probe: () => void
  #intervalMs: number
  #tightenedAt = 0
  #cancel: () => void = () => {}

  constructor(clock: Clock, usualMs: number, probe: () => void) {
    this.#clock = clock
    this.#usualMs = usualMs
    this.#intervalMs = usualMs
    this.#probe = probe
  }

  /** Probes often enough to keep reads within this limit, for as long as there are such reads. */
  tighten(maxLagMs: number): void {
    const intervalMs = maxLagMs / 4
    if (intervalMs > this.#intervalMs) return
    this.#tightenedAt = this.#clock.now()
    if (intervalMs === this.#intervalMs) return
    this.#intervalMs = intervalMs
    this.restart()
  }

  /** The next probe is one interval from now. */
  restart(): void {
    if (this.#clock.now() - this.#tightenedAt > TIGHTENED_MS) this.#intervalMs = this.#usualMs
    this.#cancel()
    this.#cancel = this.#clock.after(this.#intervalMs, this.#probe)
  }

  stop(): void {
    this.#cancel()
  }
}
