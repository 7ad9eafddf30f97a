import { setImmediate } from '../base/clock.js'

/** How long hits may keep the event loop from reading its sockets. */
const SLICE_MS = 1

/**
 * Paces cache hits. A loop that awaits only hits would never return to the event loop, and so never read an invalidation.
 * Once hits have used up their slice of a turn, the rest wait for the end of that turn.
 */
export class Pacer {
  #sliceEnd: number | undefined
  #waiting: Array<() => void> = []

  /** Whether a hit may be delivered at once. Otherwise it goes to {@link defer}. */
  allows(now: number): boolean {
    if (this.#sliceEnd === undefined) {
      this.#sliceEnd = now + SLICE_MS
      setImmediate(this.#endTurn)
    }
    return now < this.#sliceEnd
  }

  defer(deliver: () => void): void {
    this.#waiting.push(deliver)
  }

  /** Must precede every reply, which may have a newer value than the hits that wait. */
  flush(): void {
    if (this.#waiting.length > 0) for (const deliver of this.#waiting.splice(0)) deliver()
  }

  readonly #endTurn = (): void => {
    this.#sliceEnd = undefined
    this.flush()
  }
}
