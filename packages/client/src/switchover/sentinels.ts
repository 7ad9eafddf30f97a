import { type Address, sameAddress } from '../base/address.js'
import { sleep } from '../base/sleep.js'
import { unlessAborted } from '../base/unless-aborted.js'
import { within } from '../base/within.js'
import type { Access } from '../connection/access.js'
import { questions, type Reply } from '../sentinels/answer.js'
import type { Commands } from '../server/exchange.js'
import { commandRefused, inProgress, isUnavailable, SwitchoverRefusedError } from './errors.js'
import { leaderQuestions, readSentinel, type SentinelReport } from './leader.js'
import { isSteered, type PriorityChange } from './priorities.js'
import { type FailoverStatus, readFailoverStatus } from './stalled.js'

/** A frozen sentinel is noticed by its heartbeat after seconds; here nobody waits that long for one. */
const ANSWER_TIMEOUT_MS = 1000

/** How often a sentinel looks at the replicas while it is to hear of new priorities; ten seconds are Redis' own. */
const HURRIED_INFO_MS = 100

const POLL_MS = 20

/** The sentinels of one master, as far as a switchover has to do with them. */
export class SwitchoverSentinels {
  readonly #access: Access
  readonly #name: string

  constructor(access: Access) {
    this.#access = access
    this.#name = access.settings.masterName
  }

  /** Asks every sentinel that can be reached whether it could lead. */
  async reports(only?: string): Promise<readonly SentinelReport[]> {
    const { translate } = this.#access.watcher
    const answers = await this.#answers(leaderQuestions(this.#name), only)
    return [...answers].map(([sentinel, replies]) =>
      replies instanceof Error
        ? { sentinel, type: 'unfit', why: replies.message }
        : readSentinel(sentinel, replies, translate),
    )
  }

  /** What each sentinel that answers says about a failover. */
  async failoverStatuses(): Promise<ReadonlyMap<string, FailoverStatus>> {
    const { translate } = this.#access.watcher
    const statuses = new Map<string, FailoverStatus>()
    for (const [sentinel, replies] of await this.#answers([...questions(this.#name), ['INFO', 'sentinel']])) {
      const status = replies instanceof Error ? undefined : readFailoverStatus(replies, translate)
      if (status) statuses.set(sentinel, status)
    }
    return statuses
  }

  /** Whether a sentinel that answers names this node as the master. */
  async anyNames(node: Address): Promise<boolean> {
    return [...(await this.failoverStatuses()).values()].some(({ master }) => sameAddress(master, node))
  }

  /** Refuses where this sentinel would not accept SENTINEL FAILOVER. No master has an empty name, so nothing begins. */
  async checkFailoverCommand(sentinel: string): Promise<void> {
    const answer = (await this.#answers([['SENTINEL', 'FAILOVER', '']], sentinel)).get(sentinel)
    const refusal = answer && refusalIn(answer)
    if (isUnavailable(refusal)) throw commandRefused('SENTINEL FAILOVER', refusal)
  }

  /** Waits until this sentinel has seen the new priorities. */
  hear(sentinel: string, changes: readonly PriorityChange[], signal: AbortSignal): Promise<void> {
    return this.hurried([sentinel], async () => {
      for (;;) {
        const [report] = await this.reports(sentinel)
        if (report?.type === 'failing-over') throw inProgress(`the sentinel ${sentinel}`)
        if (report?.type === 'fit' && isSteered(changes, report.replicas)) return
        await sleep(this.#access.settings.clock, POLL_MS, signal)
      }
    })
  }

  /** Meanwhile these sentinels look at the nodes more often, where they can be made to. */
  async hurried(sentinels: readonly string[], action: () => Promise<void>): Promise<void> {
    const asked = sentinels.map(async (sentinel) => ({ sentinel, period: await this.#infoPeriod(sentinel) }))
    const slow = (await Promise.all(asked)).flatMap(({ sentinel, period }) =>
      period === undefined ? [] : [{ sentinel, period }],
    )
    await Promise.all(slow.map(({ sentinel }) => this.#debug(sentinel, HURRIED_INFO_MS)))
    try {
      await action()
    } finally {
      await Promise.all(slow.map(({ sentinel, period }) => this.#debug(sentinel, period)))
    }
  }

  /**
   * Asks one sentinel to begin. Resolves as well where the answer is lost: then it may have begun, and may still begin
   * when it comes round.
   */
  async begin(sentinel: string): Promise<void> {
    const answer = (await this.#answers([['SENTINEL', 'FAILOVER', this.#name]], sentinel)).get(sentinel)
    const refusal = answer === undefined ? new Error('its connection was lost') : refusalIn(answer)
    if (refusal === undefined) return
    if (refusal.message.startsWith('INPROG')) throw inProgress(`the sentinel ${sentinel}`, refusal)
    throw new SwitchoverRefusedError(
      refusal.message.startsWith('NOGOODSLAVE') ? 'no-replica' : 'no-leader',
      `the sentinel ${sentinel} refused to start a failover (${refusal.message})`,
      { cause: refusal },
    )
  }

  /** Waits until more than half of the sentinels name the same master, and it is another one than this. */
  async successorOf(master: Address, signal: AbortSignal): Promise<Address> {
    const { settings, watcher } = this.#access
    for (;;) {
      const answers = await this.#answers([['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', this.#name]])
      const named = [...answers.values()].flatMap((replies) => {
        const pair = replies instanceof Error ? undefined : replies[0]?.[1]
        return Array.isArray(pair) ? [watcher.translate({ host: String(pair[0]), port: Number(pair[1]) })] : []
      })
      const votesFor = (one: Address) => named.filter((other) => sameAddress(one, other)).length
      const isNamed = (one: Address) => votesFor(one) * 2 > watcher.members.voters.length
      const successor = named.find((one) => !sameAddress(one, master) && isNamed(one))
      if (successor) return successor
      await sleep(settings.clock, POLL_MS, signal)
    }
  }

  /** SENTINEL DEBUG came with Redis 7.0; without it one waits for the ten seconds to pass. */
  async #infoPeriod(sentinel: string): Promise<number | undefined> {
    const answer = (await this.#answers([['SENTINEL', 'DEBUG']], sentinel)).get(sentinel)
    const flat = answer instanceof Error ? undefined : answer?.[0]?.[1]
    const words = Array.isArray(flat) ? flat.flat().map((word) => String(word).toLowerCase()) : []
    const period = Number(words[words.indexOf('info-period') + 1])
    return Number.isFinite(period) && period > HURRIED_INFO_MS ? period : undefined
  }

  async #debug(sentinel: string, infoPeriodMs: number): Promise<void> {
    await this.#answers([['SENTINEL', 'DEBUG', 'INFO-PERIOD', String(infoPeriodMs)]], sentinel)
  }

  /** Never rejects. */
  async #answers(commands: Commands, only?: string): Promise<ReadonlyMap<string, Reply[] | Error>> {
    const { watcher, watch, settings } = this.#access
    const requests = [...watcher.request(commands, only)]
    const { clock } = settings
    const ms = watch.withLatency(ANSWER_TIMEOUT_MS)
    const late = new Error(`did not reply within ${ms} ms`)
    const answers = requests.map(async ([sentinel, replies]): Promise<readonly [string, Reply[] | Error]> => {
      const answer = within({ clock, ms, late }, (signal) => unlessAborted(replies, signal))
      return [sentinel, await answer.catch((error) => (error instanceof Error ? error : new Error(String(error))))]
    })
    return new Map(await Promise.all(answers))
  }
}

const refusalIn = (answer: Reply[] | Error): Error | undefined => {
  const error = answer instanceof Error ? answer : answer[0]?.[0]
  return error?.name === 'ReplyError' ? error : undefined
}
