import { type Address, sameAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import {
  type MasterAnswer,
  masterQuestion,
  neededToLead,
  type Reply,
  readMaster,
  type Translate,
} from '../sentinels/answer.js'
import type { Commands } from '../server/exchange.js'
import type { SentinelCounts } from './warnings.js'
import type { SentinelWitness } from './write-lease.js'

export interface VotesParts {
  readonly name: string
  readonly clock: Clock
  readonly sentinels: {
    readonly roundTripMs: number
    readonly longestRoundTripMs: number
    readonly translate: Translate
    request(commands: Commands, only: string): ReadonlyMap<string, Promise<Reply[]>>
  }
  /** The sentinels that exist, and whether each is connected. */
  readonly views: () => ReadonlyMap<string, { readonly status: 'pending' | 'live' | 'lost' }>
  readonly master: () => Address | undefined
  /** Whether this sentinel holds the master down. It then names the master only until it has been replaced. */
  readonly suspects: (sentinel: string, master: Address) => boolean
  readonly answered: () => void
}

const NONE: SentinelCounts = { reached: 0, listed: 0, needed: 1 }

/**
 * Asks the sentinels for the master's address on behalf of the write lease, with one question at a time for each.
 *
 * Only a sentinel that the process has reached counts as silent. Addresses do not tell which those are, because a load
 * balancer leads to another sentinel each time. So they are counted: the most that were connected at one time.
 */
export class SentinelVotes implements SentinelWitness {
  readonly #parts: VotesParts
  /** For each sentinel, when the last question was sent that it answered with the current master. */
  readonly #namedAt = new Map<string, number>()
  readonly #asking = new Map<string, 'asked' | 'ask-again'>()
  /** What each sentinel last said about its peers and its quorum. */
  readonly #elections = new Map<string, Omit<SentinelCounts, 'reached'>>()
  #counts = NONE

  constructor(parts: VotesParts) {
    this.#parts = parts
  }

  get namedAt(): SentinelWitness['namedAt'] {
    const sentinels = this.#parts.views().keys()
    const times = Array.from(sentinels, (sentinel) => this.#namedAt.get(sentinel) ?? -Infinity).sort((a, b) => b - a)
    return { enoughSentinels: times[this.enough - 1] ?? -Infinity, allSentinels: times.at(-1) ?? -Infinity }
  }

  /** If this many vouch for the master, the silent ones are too few for a failover. */
  get enough(): number {
    return this.#counts.reached - this.#counts.needed + 1
  }

  /** How many of the listed sentinels this process has never reached. */
  get unreached(): number {
    return Math.max(0, this.#counts.listed - this.#counts.reached)
  }

  get shortage(): SentinelCounts | undefined {
    return this.enough < 1 ? this.#counts : undefined
  }

  get isConnecting(): boolean {
    return this.#with('pending').length > 0
  }

  get isHeard(): boolean {
    return this.#with('live').length >= this.enough
  }

  get roundTripMs(): number {
    return this.#parts.sentinels.roundTripMs
  }

  get longestRoundTripMs(): number {
    return this.#parts.sentinels.longestRoundTripMs
  }

  /** A sentinel has described the master. */
  heard(sentinel: string, answer: Pick<MasterAnswer, 'sentinels' | 'quorum'>): void {
    const views = this.#parts.views()
    for (const bySentinel of [this.#elections, this.#namedAt])
      for (const other of bySentinel.keys()) if (!views.has(other)) bySentinel.delete(other)
    this.#elections.set(sentinel, { listed: answer.sentinels.length + 1, needed: neededToLead(answer) })
    const elections = [...this.#elections.values()]
    const listed = Math.max(...elections.map((election) => election.listed))
    this.#counts = {
      listed,
      needed: Math.min(...elections.map(({ needed }) => needed)),
      reached: Math.max(Math.min(this.#counts.reached, listed), this.#with('live').length),
    }
  }

  ask(): void {
    // A sentinel's first answer on a new connection shows whether it suspects the master.
    for (const sentinel of this.#with('live')) {
      if (this.#asking.has(sentinel)) this.#asking.set(sentinel, 'ask-again')
      else void this.#ask(sentinel)
    }
  }

  /** Its next connection gets a new question. */
  lost(sentinel: string): void {
    this.#asking.delete(sentinel)
  }

  clear(): void {
    this.#namedAt.clear()
    this.#asking.clear()
  }

  #with(wanted: 'pending' | 'live'): string[] {
    return [...this.#parts.views()].flatMap(([sentinel, { status }]) => (status === wanted ? sentinel : []))
  }

  async #ask(sentinel: string): Promise<void> {
    const { name, clock, sentinels, master, suspects, answered } = this.#parts
    const sentAt = clock.now()
    const replies = sentinels.request([masterQuestion(name)], sentinel).get(sentinel)
    if (!replies) return
    this.#asking.set(sentinel, 'asked')
    // The link reports a sentinel that fails, or whose answers are malformed.
    const named = await replies.then(([reply]) => readMaster(reply, sentinels.translate)).catch(() => undefined)
    const isWantedAgain = this.#asking.get(sentinel) === 'ask-again'
    this.#asking.delete(sentinel)
    if (!named || !sameAddress(named, master()) || suspects(sentinel, named)) return
    if (isWantedAgain) void this.#ask(sentinel)
    this.#namedAt.set(sentinel, sentAt)
    answered()
  }
}
