import type { Sendable } from '../ioredis/internals.js'

/** How long hits may keep the event loop from reading its sockets. */
const SLICE_MS = 1

/**
 * Delivers cache hits. A loop that awaits only hits would never return to the event loop, and so never read an
 * invalidation. Once hits have used up their slice of a turn, the rest wait for the end of that turn.
 */
export class Pacer {
  #sliceEnd: number | undefined
  #waiting: Array<readonly [Sendable, unknown]> = []

  deliver(command: Sendable, reply: unknown, now: number): void {
    if (this.#sliceEnd === undefined) {
      this.#sliceEnd = now + SLICE_MS
      setImmediate(this.#endTurn)
    }
    if (now < this.#sliceEnd) command.resolve(reply)
    else this.#waiting.push([command, reply])
  }

  readonly #endTurn = (): void => {
    this.#sliceEnd = undefined
    for (const [command, reply] of this.#waiting.splice(0)) command.resolve(reply)
  }
}
