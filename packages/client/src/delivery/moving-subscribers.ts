import type { Clock } from '../base/clock.js'

/** The longest time for which writes wait for the subscribers of their own process. */
const WAIT_MS = 250

/**
 * The subscribing clients of this process that have not subscribed on their master's current node yet. After a switch,
 * the other clients release their held writes only when these have arrived, because a message would pass them by.
 */
export class MovingSubscribers {
  static readonly #byMaster = new WeakMap<object, MovingSubscribers>()
  readonly #clients = new Set<object>()
  readonly #waiting = new Set<() => void>()

  static of(master: object): MovingSubscribers {
    const subscribers = MovingSubscribers.#byMaster.get(master) ?? new MovingSubscribers()
    MovingSubscribers.#byMaster.set(master, subscribers)
    return subscribers
  }

  add(client: object): void {
    this.#clients.add(client)
  }

  delete(client: object): void {
    if (this.#clients.delete(client) && this.#clients.size === 0) for (const done of [...this.#waiting]) done()
  }

  /**
   * Calls `done` when all have arrived, or at the limit, and returns a function that cancels this. Returns nothing if there
   * is no need to wait. A subscriber waits for no other, since two would wait for each other.
   */
  wait(client: object, clock: Clock, done: () => void): (() => void) | undefined {
    if (this.#clients.size === 0 || this.#clients.has(client)) return undefined
    const cancel = (): void => {
      stopTimer()
      this.#waiting.delete(finish)
    }
    const finish = (): void => {
      cancel()
      done()
    }
    const stopTimer = clock.after(WAIT_MS, finish)
    this.#waiting.add(finish)
    return cancel
  }
}
