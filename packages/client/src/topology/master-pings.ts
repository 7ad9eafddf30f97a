import { type Address, sameAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { type Ping, pingQuestion, type Reply, readPing, type Translate } from '../sentinels/answer.js'
import type { Commands } from '../server/exchange.js'

/** However many clients wait for the answers, a sentinel gets a question at most this often. */
const ASK_MS = 100

interface PingsParts {
  readonly name: string
  readonly clock: Clock
  readonly sentinels: {
    readonly translate: Translate
    request(commands: Commands, only: string): ReadonlyMap<string, Promise<Reply[]>>
  }
}

/** Finds out when the sentinels have last heard from the master. */
export class MasterPings {
  readonly #parts: PingsParts
  /** `heardAt` counts back from the question, because an answer can have spent a partition on its way. */
  readonly #answers = new Map<string, (Ping & { readonly heardAt: number }) | undefined>()
  readonly #asking = new Set<string>()
  #askedAt = Number.NEGATIVE_INFINITY

  constructor(parts: PingsParts) {
    this.#parts = parts
  }

  /** Whether so many sentinels have had a reply from `master` since this time that the others cannot replace it. If not, it asks again. */
  isHeardSince(master: Address, at: number, sentinels: readonly string[]): boolean {
    for (const sentinel of this.#answers.keys()) if (!sentinels.includes(sentinel)) this.#answers.delete(sentinel)
    const answers = [...this.#answers.values()].filter((answer) => answer !== undefined)
    const heard = answers.filter((answer) => answer.heardAt >= at && sameAddress(answer.master, master))
    if (heard.length >= Math.max(1, ...answers.map(({ enough }) => enough))) return true
    const now = this.#parts.clock.now()
    if (now - this.#askedAt < ASK_MS) return false
    this.#askedAt = now
    for (const sentinel of sentinels) if (!this.#asking.has(sentinel)) void this.#ask(sentinel, now)
    return false
  }

  async #ask(sentinel: string, now: number): Promise<void> {
    const { name, sentinels } = this.#parts
    this.#asking.add(sentinel)
    // The link reports a sentinel that fails, or whose answers are malformed.
    const ping = await sentinels
      .request([pingQuestion(name)], sentinel)
      .get(sentinel)
      ?.then(([reply]) => readPing(reply, sentinels.translate))
      .catch(() => undefined)
    this.#asking.delete(sentinel)
    this.#answers.set(sentinel, ping && { ...ping, heardAt: now - ping.silentMs })
  }
}
