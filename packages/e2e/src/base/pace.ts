import { setTimeout as sleep } from 'node:timers/promises'

/** Slows loops down while nothing happens to the cluster, so that a run spends its processor time around the faults. */
export class Pace {
  readonly #calmRestMs: number
  #rushUntil = 0
  #calm: { readonly over: Promise<void>; readonly end: () => void } | undefined

  /** With 0, the loops always run at their full rate. */
  constructor(calmRestMs: number = 0) {
    this.#calmRestMs = calmRestMs
  }

  /** Runs the loops at their full rate for this long. */
  rush(ms: number): void {
    this.#rushUntil = Math.max(this.#rushUntil, performance.now() + ms)
    this.#calm?.end()
  }

  /** Waits between two rounds of a loop. One without a rest of its own, such as a consumer, is never slowed down. */
  async rest(ms: number): Promise<void> {
    if (ms > 0 && this.#calmRestMs > 0 && performance.now() >= this.#rushUntil) return this.#calmRest()
    // With no rest at all, a client that rejects at once would leave the event loop no turn.
    await sleep(Math.max(ms, 1))
  }

  #calmRest(): Promise<void> {
    if (this.#calm) return this.#calm.over
    const { promise: over, resolve } = Promise.withResolvers<void>()
    const end = (): void => {
      clearTimeout(timer)
      this.#calm = undefined
      resolve()
    }
    const timer = setTimeout(end, this.#calmRestMs)
    this.#calm = { over, end }
    return over
  }
}
