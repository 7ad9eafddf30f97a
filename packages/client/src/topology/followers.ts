import { type Address, formatAddress } from '../base/address.js'
import type { WriteLease } from '../lease/write-lease.js'
import type { Prober } from '../promotion/probe.js'
import type { Replica } from '../sentinels/answer.js'
import { healthOf } from '../sentinels/replica-health.js'

/** What clients act on, of all that is known of their master. */
interface MasterStatus {
  readonly master: Address | undefined
  readonly replicas: readonly Replica[]
  readonly isFenced: boolean
  readonly isOverdue: boolean
  readonly isIsolated: boolean
  readonly oldMasterAnswers: boolean
  readonly lease: Pick<WriteLease, 'status'>
  readonly facts: { readonly isProvisional: boolean }
}

/** A client of this process, as its master's watch knows it. */
export interface Follower extends Prober {
  topologyChanged(): void
}

/** The clients that go where a master's watch says. There may be thousands, and most answers change nothing for them. */
export class Followers {
  readonly #all = new Set<Follower>()
  #told: string | undefined

  get first(): Follower | undefined {
    return this.#all.values().next().value
  }

  /** The returned function ends it. */
  add(follower: Follower): () => void {
    this.#all.add(follower)
    return () => this.#all.delete(follower)
  }

  /** Tells them if anything has changed since they were told last. */
  tell({ master, replicas, isFenced, isOverdue, isIsolated, oldMasterAnswers, lease, facts }: MasterStatus): void {
    const health = replicas.map((replica) => `${formatAddress(replica)} ${replica.status} ${healthOf(replica)}`)
    const flags = [isFenced, isOverdue, isIsolated, oldMasterAnswers, lease.status, facts.isProvisional]
    const summary = [master && formatAddress(master), flags, health].join()
    if (summary === this.#told) return
    this.#told = summary
    for (const follower of [...this.#all]) follower.topologyChanged()
  }

  /** The next call of {@link tell} reaches them in any case, because a client may have had no use for the last news. */
  tellAgain(): void {
    this.#told = undefined
  }
}
