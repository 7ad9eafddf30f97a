import { channel } from 'node:diagnostics_channel'
import { setImmediate } from '../base/clock.js'
import type { CacheMessage, CacheStats } from '../delivery/tally.js'

const activity = channel('switchmaster:cache')

/** Counts a cache's events. It publishes them once in a turn of the event loop, because a message costs more than a hit. */
export class Counters implements CacheStats {
  hits = 0
  misses = 0
  invalidations = 0
  readonly #masterName: string
  /** The counts before the first event that is not published yet. */
  #before: CacheStats | undefined

  constructor(masterName: string) {
    this.#masterName = masterName
  }

  get stats(): CacheStats {
    return { hits: this.hits, misses: this.misses, invalidations: this.invalidations }
  }

  hit(): void {
    this.#publishLater()
    this.hits++
  }

  miss(): void {
    this.#publishLater()
    this.misses++
  }

  invalidated(keys: number): void {
    this.#publishLater()
    this.invalidations += keys
  }

  #publishLater(): void {
    if (this.#before !== undefined || !activity.hasSubscribers) return
    this.#before = this.stats
    setImmediate(() => this.#publish())
  }

  #publish(): void {
    const before = this.#before as CacheStats
    this.#before = undefined
    const message: CacheMessage = {
      masterName: this.#masterName,
      hits: this.hits - before.hits,
      misses: this.misses - before.misses,
      invalidations: this.invalidations - before.invalidations,
    }
    activity.publish(message)
  }
}
