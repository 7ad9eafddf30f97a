import { channel } from 'node:diagnostics_channel'
import type { ClientEventBase } from '../base/client-name.js'
import { setImmediate } from '../base/clock.js'
import type { CacheMessage, CacheStats } from '../delivery/tally.js'
import type { Store } from './store.js'

const activity = channel('switchmaster:cache')

let lastId = 0

type Sizes = Pick<Store, 'size' | 'bytes' | 'evictions'>

/** Counts a cache's events. It publishes them once in a turn of the event loop, because a message costs more than a hit. */
export class Counters {
  readonly #id = ++lastId
  readonly #client: ClientEventBase
  readonly #store: Sizes
  #hits = 0
  #misses = 0
  #invalidations = 0
  /** The counts before the first event that is not published yet. */
  #before: CacheStats | undefined

  constructor(client: ClientEventBase, store: Sizes) {
    this.#client = client
    this.#store = store
  }

  get stats(): CacheStats {
    const { size: entries, bytes, evictions } = this.#store
    return { hits: this.#hits, misses: this.#misses, invalidations: this.#invalidations, evictions, entries, bytes }
  }

  hit(): void {
    this.publishLater()
    this.#hits++
  }

  miss(): void {
    this.publishLater()
    this.#misses++
  }

  invalidated(keys: number): void {
    this.publishLater()
    this.#invalidations += keys
  }

  /** Must precede every change. */
  publishLater(): void {
    if (this.#before !== undefined || !activity.hasSubscribers) return
    this.#before = this.stats
    setImmediate(() => this.#publish())
  }

  #publish(): void {
    const [before, now] = [this.#before as CacheStats, this.stats]
    this.#before = undefined
    const message: CacheMessage = {
      ...now,
      ...this.#client,
      cacheId: this.#id,
      hits: now.hits - before.hits,
      misses: now.misses - before.misses,
      invalidations: now.invalidations - before.invalidations,
      evictions: now.evictions - before.evictions,
    }
    activity.publish(message)
  }
}
