import { insidesOf } from '../client.js'
import type { Options } from '../options/types.js'
import { Redis } from '../redis.js'
import { type Handback, isFit, judgeReturn } from './handover.js'

/** A client of a pool. */
export class PooledRedis extends Redis {
  #ownListeners: ReadonlyMap<string | symbol, readonly unknown[]> = new Map()

  constructor(...args: unknown[]) {
    super(...(args as [Options & { replyMapping?: undefined }]))
    this.on('error', () => {})
  }

  /** The listeners so far are the pool's own, and survive {@link wipe}. */
  keepListeners(): void {
    this.#ownListeners = new Map(this.eventNames().map((event) => [event, this.listeners(event)]))
  }

  get isFit(): boolean {
    return isFit(insidesOf(this))
  }

  /** Whether the commands that the borrower has left unanswered end by themselves, as an unawaited write does. */
  get canDrain(): boolean {
    return !insidesOf(this).session.isBlocked
  }

  verdict(isAbandoned: boolean): Handback {
    return judgeReturn(insidesOf(this), isAbandoned)
  }

  /** Removes the borrower's listeners. */
  wipe(): void {
    for (const event of this.eventNames()) {
      const own = this.#ownListeners.get(event) ?? []
      for (const listener of this.listeners(event)) {
        if (!own.includes(listener)) this.off(event as string, listener as (...args: unknown[]) => void)
      }
    }
  }

  /** Ends the connection at once, even if the borrower still uses it. */
  cut(): void {
    this.disconnect()
    insidesOf(this).redis.destroySocket()
  }
}
