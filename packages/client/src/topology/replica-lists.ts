import { type Address, formatAddress } from '../base/address.js'
import type { Replica } from '../sentinels/answer.js'
import { mayBeUp } from '../sentinels/replica-health.js'

/**
 * The replicas, as the sentinels list them. One counts where at least half of those lists name it: a single sentinel may
 * make them up, or not know of one yet. It is down where most of those say so: after a failover each sentinel connects to the
 * replicas anew, and calls them down until it has.
 */
export class ReplicaLists {
  readonly #lists = new Map<string, readonly Replica[]>()
  #epoch = -1
  #agreed: readonly Replica[] = []

  get agreed(): readonly Replica[] {
    return this.#agreed
  }

  /** `epoch` is that of the master that they are replicas of: lists of an earlier one say nothing any more. */
  heard(sentinel: string, epoch: number, replicas: readonly Replica[]): void {
    if (epoch !== this.#epoch) this.#lists.clear()
    this.#epoch = epoch
    // The newest goes last, and its word stands.
    this.#lists.delete(sentinel)
    this.#lists.set(sentinel, replicas)
    const named = Map.groupBy([...this.#lists.values()].flat(), formatAddress)
    this.#agreed = [...named.values()]
      .filter((words) => words.length * 2 >= this.#lists.size)
      .map((words) => {
        const isMajority = (some: readonly Replica[]) => some.length * 2 > words.length
        const down = words.filter(({ status }) => status === 'down')
        if (!isMajority(down)) return { ...(words.at(-1) as Replica), status: 'up' }
        // The record says why it is down, and healthOf() reads that: it has to be the majority's reason.
        const heldDown = down.filter((word) => !mayBeUp(word))
        return (isMajority(heldDown) ? heldDown : down.filter(mayBeUp)).at(-1) as Replica
      })
  }

  /**
   * How many of these sentinels hold a replica down. `announced` is its address before `natMap`. The list of an address that has
   * turned out to be another's alias must not count again.
   */
  countDown(announced: Address, sentinels: Iterable<string>): number {
    const isIt = ({ record }: Replica): boolean =>
      record.ip === announced.host && Number(record.port) === announced.port
    return [...sentinels].filter((sentinel) => this.#lists.get(sentinel)?.some((one) => isIt(one) && !mayBeUp(one)))
      .length
  }

  /** What it said stands until another one has answered. */
  lost(sentinel: string): void {
    if (this.#lists.size > 1) this.#lists.delete(sentinel)
  }

  clear(): void {
    this.#lists.clear()
    this.#agreed = []
  }
}
