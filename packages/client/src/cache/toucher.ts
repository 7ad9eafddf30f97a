import type { Clock } from '../base/clock.js'
import { warnOnce } from '../base/warn.js'
import { type CacheConnection, isLasting } from './connection.js'
import type { Slot } from './store.js'
import { argumentOf } from './values.js'

/** A server measures the idle time of a key in seconds. */
const INTERVAL_MS = 500

/** One TOUCH keeps the server from its other clients for about 0.1 ms. */
const KEYS_PER_COMMAND = 500

/** Tells the server which keys have been hit. Otherwise a server that evicts would take the hottest keys for unused. */
export class Toucher {
  readonly #connection: CacheConnection
  readonly #clock: Clock
  #slots: Slot[] = []
  #database = 0
  #cancel: (() => void) | undefined
  #isRefused = false

  constructor(connection: CacheConnection, clock: Clock) {
    this.#connection = connection
    this.#clock = clock
  }

  hit(slot: Slot, database: number): void {
    if (slot.wasHit || this.#isRefused) return
    if (database !== this.#database) this.clear()
    this.#database = database
    slot.wasHit = true
    this.#slots.push(slot)
    this.#cancel ??= this.#clock.after(INTERVAL_MS, this.#touch)
  }

  clear(): void {
    this.#cancel?.()
    this.#cancel = undefined
    for (const slot of this.#slots.splice(0)) slot.wasHit = false
  }

  readonly #touch = (): void => {
    const connection = this.#connection
    this.#slots = this.#slots.filter(({ isLive }) => isLive)
    if (this.#slots.length > 0 && (!connection.mayAsk(this.#database) || connection.isBlocked)) {
      this.#cancel = this.#clock.after(INTERVAL_MS, this.#touch)
      return
    }
    const keys = this.#slots.map(({ key }) => argumentOf(key))
    this.clear()
    for (let at = 0; at < keys.length; at += KEYS_PER_COMMAND)
      connection.ask('touch', keys.slice(at, at + KEYS_PER_COMMAND), this.#answered)
  }

  readonly #answered = (error: Error | undefined): void => {
    if (!error || !isLasting(error)) return
    this.#isRefused = true
    warnOnce(
      'SWITCHMASTER_TOUCH_REFUSED',
      `The server refused TOUCH (${error.message}), so it may evict the keys that the cache answers most often. Allow TOUCH.`,
    )
  }
}
