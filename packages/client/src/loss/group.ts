import type { Sighting } from '../server/sightings.js'

/** The tracker of a closed connection whose writes may not be replicated yet. */
export interface Orphan {
  follow(master: Sighting): void
  stop(): void
}

/** Without replicas no write is ever replicated, so the oldest orphans are dropped. */
const MAX_ORPHANS = 100

/**
 * The connections of a pool. A pool closes a connection that hangs, which is just when writes are lost, so the
 * remaining connections show the closed one's tracker which master comes next.
 */
export class LossGroup {
  readonly #orphans = new Set<Orphan>()
  #master: Sighting | undefined
  #isClosed = false

  /** Returns whether the group keeps the orphan. */
  adopt(orphan: Orphan): boolean {
    if (this.#isClosed) return false
    const [oldest] = this.#orphans.add(orphan)
    if (this.#orphans.size > MAX_ORPHANS) oldest?.stop()
    // Another connection may have reached the next master while this one was closing.
    if (this.#master) orphan.follow(this.#master)
    return true
  }

  release(orphan: Orphan): void {
    this.#orphans.delete(orphan)
  }

  connected(master: Sighting): void {
    this.#master = master
    for (const orphan of this.#orphans) orphan.follow(master)
  }

  close(): void {
    this.#isClosed = true
    for (const orphan of this.#orphans) orphan.stop()
  }
}
