import { type Address, sameAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { masterQuestion, readMaster } from '../sentinels/answer.js'
import type { TopologyState } from '../topology/state.js'
import type { Sentinels } from '../topology/surroundings.js'
import { isMajority } from '../topology/views.js'
import type { SentinelWitness } from './write-lease.js'

export interface VotesParts {
  readonly name: string
  readonly clock: Clock
  readonly sentinels: Sentinels
  readonly state: () => TopologyState
  /** Whether this sentinel holds the master down. It then names the master only until it has been replaced. */
  readonly suspects: (sentinel: string, master: Address) => boolean
  readonly answered: () => void
}

/** Asks the sentinels for the master's address on behalf of the write lease, with one question at a time for each. */
export class SentinelVotes implements SentinelWitness {
  readonly #parts: VotesParts
  /** For each sentinel, when the last question was sent that it answered with the current master. */
  readonly #namedAt = new Map<string, number>()
  readonly #asked = new Set<string>()
  #roundTripMs = 0

  constructor(parts: VotesParts) {
    this.#parts = parts
  }

  get namedAt(): { readonly byMajority: number; readonly byAll: number } {
    const { views } = this.#parts.state()
    const times = Array.from(views.keys(), (sentinel) => this.#namedAt.get(sentinel) ?? -Infinity).sort((a, b) => b - a)
    const byMajority = times.find((_, index) => isMajority(index + 1, views))
    return { byMajority: byMajority ?? -Infinity, byAll: times.at(-1) ?? -Infinity }
  }

  get isHeard(): boolean {
    return this.#parts.state().quorum !== 'lost'
  }

  /** The network is as long as before while no sentinel is connected. */
  get roundTripMs(): number {
    this.#roundTripMs = this.#parts.sentinels.roundTripMs || this.#roundTripMs
    return this.#roundTripMs
  }

  ask(): void {
    const { views } = this.#parts.state()
    for (const sentinel of this.#namedAt.keys()) if (!views.has(sentinel)) this.#namedAt.delete(sentinel)
    // A sentinel's first answer on a new connection shows whether it suspects the master.
    for (const [sentinel, { status }] of views)
      if (status === 'live' && !this.#asked.has(sentinel)) void this.#ask(sentinel)
  }

  /** Its next connection gets a new question. */
  lost(sentinel: string): void {
    this.#asked.delete(sentinel)
  }

  clear(): void {
    this.#namedAt.clear()
    this.#asked.clear()
  }

  async #ask(sentinel: string): Promise<void> {
    const { name, clock, sentinels, state, suspects, answered } = this.#parts
    const sentAt = clock.now()
    const replies = sentinels.request([masterQuestion(name)], sentinel).get(sentinel)
    if (!replies) return
    this.#asked.add(sentinel)
    // The link reports a sentinel that fails, or whose answers are malformed.
    const named = await replies.then(([reply]) => readMaster(reply, sentinels.translate)).catch(() => undefined)
    this.#asked.delete(sentinel)
    if (!named || !sameAddress(named, state().belief?.claim.address) || suspects(sentinel, named)) return
    this.#namedAt.set(sentinel, sentAt)
    answered()
  }
}
