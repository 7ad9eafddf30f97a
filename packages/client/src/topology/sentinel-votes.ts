import { type Address, sameAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { masterQuestion, readMaster } from '../sentinels/answer.js'
import type { TopologyState } from './state.js'
import type { Sentinels } from './surroundings.js'
import type { SentinelWitness } from './write-lease.js'

/** Sentinels that have been out of reach for this long may have begun a failover. */
const ABSENCE_MS = 1000

/** Only its leader knows of such a failover at first. The others name the new master within this time. */
const SPREAD_MS = 1500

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
  /** When the first question was sent that no majority has answered yet. */
  #unansweredSince: number | undefined
  /** Until then, every sentinel has to name the master. */
  #unanimousUntil = -Infinity
  #roundTripMs = 0

  constructor(parts: VotesParts) {
    this.#parts = parts
  }

  get namedAt(): number {
    const { byMajority, byAll } = this.#count()
    return byMajority >= this.#unanimousUntil ? byMajority : byAll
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
    this.#unansweredSince = this.isHeard ? (this.#unansweredSince ?? this.#parts.clock.now()) : -Infinity
    for (const sentinel of this.#namedAt.keys()) if (!views.has(sentinel)) this.#namedAt.delete(sentinel)
    // A sentinel's first answer on a new connection shows whether it suspects the master.
    for (const [sentinel, { status }] of views)
      if (status === 'live' && !this.#asked.has(sentinel)) void this.#ask(sentinel)
  }

  /** Its next connection gets a new question. */
  lost(sentinel: string): void {
    this.#asked.delete(sentinel)
  }

  /** The master has changed, or is no longer watched. */
  clear(): void {
    this.#namedAt.clear()
    this.#asked.clear()
    this.#unansweredSince = undefined
    this.#unanimousUntil = -Infinity
  }

  #count(): { readonly byMajority: number; readonly byAll: number } {
    const { views } = this.#parts.state()
    const times = Array.from(views.keys(), (sentinel) => this.#namedAt.get(sentinel) ?? -Infinity).sort((a, b) => b - a)
    return { byMajority: times[views.size >> 1] ?? -Infinity, byAll: times.at(-1) ?? -Infinity }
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
    const { byMajority } = this.#count()
    this.#namedAt.set(sentinel, sentAt)
    if (this.#unansweredSince !== undefined && this.#count().byMajority > byMajority) {
      if (clock.now() - this.#unansweredSince >= ABSENCE_MS) this.#unanimousUntil = clock.now() + SPREAD_MS
      this.#unansweredSince = undefined
    }
    answered()
  }
}
