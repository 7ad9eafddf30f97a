import { type Address, sameAddress } from '../base/address.js'
import { SILENCE_MS } from './phase.js'

/**
 * The sentinels that may be about to replace a master. Each is followed separately, because a sentinel that has begun a
 * failover goes on with it even if the master returns and the others give up.
 */
export class Suspicions {
  readonly #bySentinel = new Map<string, { readonly master: Address; readonly until: number }>()

  /** `suspected` is the master that this sentinel holds down or is replacing, if there is one. */
  heard(sentinel: string, suspected: Address | undefined): void {
    if (suspected) this.#bySentinel.set(sentinel, { master: suspected, until: Number.POSITIVE_INFINITY })
    else this.#bySentinel.delete(sentinel)
  }

  /** A sentinel that is no longer heard may still be leading its failover. */
  keepOnly(isHeard: (sentinel: string) => boolean, now: number): void {
    for (const [sentinel, { master, until }] of this.#bySentinel) {
      if (now >= until) this.#bySentinel.delete(sentinel)
      else if (!isHeard(sentinel)) this.#bySentinel.set(sentinel, { master, until: Math.min(until, now + SILENCE_MS) })
    }
  }

  concern(master: Address | undefined, now: number): boolean {
    for (const suspicion of this.#bySentinel.values())
      if (now < suspicion.until && sameAddress(suspicion.master, master)) return true
    return false
  }
}
