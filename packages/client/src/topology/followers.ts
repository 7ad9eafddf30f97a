import { type Address, formatAddress } from '../base/address.js'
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
}

/** A part of it that is not what it was. */
export type Change = keyof MasterStatus

const CHANGES: readonly Change[] = ['master', 'replicas', 'isFenced', 'isOverdue', 'isIsolated', 'oldMasterAnswers']

/** A client of this process, as its master's watch knows it. */
export interface Follower extends Prober {
  topologyChanged(changes: readonly Change[]): void
}

/** The clients that go where a master's watch says. There may be thousands, and most answers change nothing for them. */
export class Followers {
  readonly #all = new Set<Follower>()
  #told: Readonly<Record<Change, string>> | undefined

  get first(): Follower | undefined {
    return this.#all.values().next().value
  }

  /** The returned function ends it. */
  add(follower: Follower): () => void {
    this.#all.add(follower)
    return () => this.#all.delete(follower)
  }

  /** Tells them what has changed since they were told last. */
  tell(status: MasterStatus): void {
    const told = this.#told
    const now = inWords(status)
    const changes = told ? CHANGES.filter((change) => now[change] !== told[change]) : CHANGES
    if (changes.length === 0) return
    this.#told = now
    for (const follower of [...this.#all]) follower.topologyChanged(changes)
  }

  /** Whoever had no use for the last news has one now, perhaps. */
  tellAgain(): void {
    this.#told = undefined
  }
}

const inWords = ({
  master,
  replicas,
  isFenced,
  isOverdue,
  isIsolated,
  oldMasterAnswers,
}: MasterStatus): Record<Change, string> => ({
  master: master ? formatAddress(master) : '',
  replicas: replicas.map((replica) => `${formatAddress(replica)} ${replica.status} ${healthOf(replica)}`).join(),
  isFenced: String(isFenced),
  isOverdue: String(isOverdue),
  isIsolated: String(isIsolated),
  oldMasterAnswers: String(oldMasterAnswers),
})
