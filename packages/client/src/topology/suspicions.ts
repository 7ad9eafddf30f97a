import { type Address, sameAddress } from '../base/address.js'
import type { Doubt } from '../sentinels/answer.js'
import { SILENCE_MS } from './phase.js'

interface Suspicion {
  readonly master: Address
  /** Whether its failover was seen to begin on request, and it has not held the master down since. */
  readonly isRequested: boolean
  readonly doubt: Doubt
  readonly until: number
}

const UNLIMITED = Number.POSITIVE_INFINITY

/**
 * The sentinels that may be about to replace a master. Each is followed separately, because a sentinel that has begun a
 * failover goes on with it even if the master returns and the others give up.
 */
export class Suspicions {
  readonly #bySentinel = new Map<string, Suspicion>()

  /** A sentinel has answered. `suspected` is `undefined` if it has nothing against its master. */
  heard(sentinel: string, suspected: { readonly master: Address; readonly doubt: Doubt } | undefined): void {
    const isRequested = suspected?.doubt === 'failing-over' && this.#bySentinel.get(sentinel)?.isRequested === true
    if (suspected) this.#bySentinel.set(sentinel, { ...suspected, isRequested, until: UNLIMITED })
    else this.#bySentinel.delete(sentinel)
  }

  /** A sentinel has begun a failover without a sign that the master is down. */
  requested(sentinel: string, master: Address): void {
    if (!this.#bySentinel.has(sentinel))
      this.#bySentinel.set(sentinel, { master, doubt: 'failing-over', isRequested: true, until: UNLIMITED })
  }

  /** A sentinel that is no longer heard may still be leading its failover. */
  keepOnly(isHeard: (sentinel: string) => boolean, now: number): void {
    for (const [sentinel, suspicion] of this.#bySentinel) {
      const until = isHeard(sentinel) ? suspicion.until : Math.min(suspicion.until, now + SILENCE_MS)
      if (now >= until) this.#bySentinel.delete(sentinel)
      else this.#bySentinel.set(sentinel, { ...suspicion, until })
    }
  }

  /** Whether a sentinel holds this master down, or is replacing it for another reason than a request. */
  concern(master: Address | undefined, now: number): boolean {
    for (const sentinel of this.#bySentinel.keys()) if (this.isHeldBy(sentinel, master, now)) return true
    return false
  }

  /** The same for one sentinel. */
  isHeldBy(sentinel: string, master: Address | undefined, now: number): boolean {
    const suspicion = this.#bySentinel.get(sentinel)
    return suspicion?.isRequested === false && now < suspicion.until && sameAddress(suspicion.master, master)
  }

  /** Whether this sentinel itself gets no reply from the master. */
  isDownFor(sentinel: string, master: Address): boolean {
    const suspicion = this.#bySentinel.get(sentinel)
    return suspicion?.doubt === 'down' && sameAddress(suspicion.master, master)
  }

  /** Whether a sentinel may be replacing a node other than these. */
  concernOtherThan(nodes: readonly Address[], now: number): boolean {
    return [...this.#bySentinel.values()].some(
      ({ master, until }) => now < until && !nodes.some((node) => sameAddress(node, master)),
    )
  }
}
