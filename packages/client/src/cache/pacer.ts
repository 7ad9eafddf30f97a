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
    // A test's fake timers can have swallowed the callback that ends the slice, and every later hit would wait forever.
    if (this.#waiting.push(deliver) === 1) setImmediate(this.#endTurn)
  }

  readonly #endTurn = (): void => {
    this.#sliceEnd = undefined
    for (const deliver of this.#waiting.splice(0)) deliver()
  }
}
