import { type Address, sameAddress } from '../base/address.js'
import { afterReading } from '../base/clock.js'
import { reasonOf } from '../base/excerpt.js'
import { sleep } from '../base/sleep.js'
import { unlessAborted } from '../base/unless-aborted.js'
import { within } from '../base/within.js'
import type { Access } from '../connection/access.js'
import { masterQuestion, type Reply, readMaster } from '../sentinels/answer.js'
import type { Commands } from '../server/exchange.js'
import { hello, readVoter, type Voter, voteQuestions } from './announce.js'
import { commandRefused, inProgress, isUnavailable, SwitchoverRefusedError } from './errors.js'
import { leaderQuestions, type Reports, readSentinel, type SentinelReport } from './leader.js'
import { isSteered, type PriorityChange } from './priorities.js'

/** A frozen sentinel is noticed by its heartbeat after seconds; here nobody waits that long for one. */
const ANSWER_TIMEOUT_MS = 1000

/** How often a sentinel looks at the replicas while it is to hear of new priorities; ten seconds are Redis' own. */
const HURRIED_INFO_MS = 100

const POLL_MS = 20

/** While clients wait, the remaining sentinels get only this long once a majority has replied. */
const MINORITY_MS = 50

type Read<T> = (replies: readonly Reply[], sentinel: string) => T
type Recipients = { readonly only?: string | undefined; readonly isUrgent?: true }

/** The sentinels of one master, as far as a switchover has to do with them. */
export class SwitchoverSentinels {
  readonly #access: Access
  readonly #name: string

  constructor(access: Access) {
    this.#access = access
    this.#name = access.settings.masterName
  }

  async reports(only?: string): Promise<Reports> {
    const [reports, failures] = await this.#ask(leaderQuestions(this.#name), this.#readReport, { only })
    return { reports, failures }
  }

  /** The reports with each sentinel's latest vote on replacing the master of `before`. */
  async voters(before: SentinelReport): Promise<readonly Voter[]> {
    const usual = leaderQuestions(this.#name)
    const read: Read<Voter> = (replies, sentinel) =>
      readVoter(this.#readReport(replies, sentinel), replies.slice(usual.length))
    return (await this.#ask([...usual, ...voteQuestions(before)], read, { isUrgent: true }))[0]
  }

  /** Gives the sentinels the leader's hello message. {@link successorOf} shows whether they have stored it. */
  announce(voters: readonly Voter[], master: Address, epoch: number): void {
    for (const voter of voters) if (voter.acceptsHello) void this.#tell(voter.sentinel, hello(voter, master, epoch))
  }

  /** Refuses where this sentinel would not accept SENTINEL FAILOVER. No master has an empty name, so nothing begins. */
  async checkFailoverCommand(sentinel: string): Promise<void> {
    const [refusal] = await this.#tell(sentinel, ['SENTINEL', 'FAILOVER', ''])
    if (isUnavailable(refusal)) throw commandRefused('SENTINEL FAILOVER', refusal)
  }

  /** Waits until this sentinel has seen the new priorities. */
  hear(sentinel: string, changes: readonly PriorityChange[], signal: AbortSignal): Promise<void> {
    return this.hurried([sentinel], async () => {
      for (;;) {
        const [report] = (await this.reports(sentinel)).reports
        if (report?.isFailingOver) throw inProgress(`the sentinel ${sentinel}`)
        if (report && !report.objection && isSteered(changes, report.replicas)) return
        await sleep(this.#access.settings.clock, POLL_MS, signal)
      }
    })
  }

  /** Meanwhile these sentinels look at the nodes more often, where they can be made to. */
  async hurried(sentinels: readonly string[], action: () => Promise<void>): Promise<void> {
    const periods = await Promise.all(sentinels.map((sentinel) => this.#infoPeriod(sentinel)))
    const setPeriod = (ms?: number) => async (sentinel: string, index: number) =>
      periods[index] && this.#tell(sentinel, ['SENTINEL', 'DEBUG', 'INFO-PERIOD', String(ms ?? periods[index])])
    await Promise.all(sentinels.map(setPeriod(HURRIED_INFO_MS)))
    await action().finally(() => Promise.all(sentinels.map(setPeriod())))
  }

  /**
   * Asks one sentinel to begin. Resolves as well where the answer is lost: then it may have begun, and may still begin
   * when it comes round.
   */
  async begin(sentinel: string): Promise<void> {
    const [refusal] = await this.#tell(sentinel, ['SENTINEL', 'FAILOVER', this.#name])
    if (!refusal) return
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
    const read: Read<Address> = ([reply]) => readMaster(reply, watcher.translate)
    for (;;) {
      const [named] = await this.#ask([masterQuestion(this.#name)], read, { isUrgent: true })
      const votesFor = (one: Address) => named.filter((other) => sameAddress(one, other)).length
      const isNamed = (one: Address) => votesFor(one) * 2 > watcher.members.voters.length
      const successor = named.find((one) => !sameAddress(one, master) && isNamed(one))
      if (successor) return successor
      await sleep(settings.clock, POLL_MS, signal)
    }
  }

  /** SENTINEL DEBUG came with Redis 7.0; without it one waits for the ten seconds to pass. */
  async #infoPeriod(sentinel: string): Promise<number | undefined> {
    const [, flat] = await this.#tell(sentinel, ['SENTINEL', 'DEBUG'])
    const words = Array.isArray(flat) ? flat.flat().map((word) => String(word).toLowerCase()) : []
    const period = Number(words[words.indexOf('info-period') + 1])
    return Number.isFinite(period) && period > HURRIED_INFO_MS ? period : undefined
  }

  readonly #readReport: Read<SentinelReport> = (replies, sentinel) =>
    readSentinel(sentinel, replies, this.#access.watcher.translate)

  /** The result has an error only if the command has certainly not run. */
  async #tell(only: string, command: readonly string[]): Promise<Reply> {
    const [[reply], [failure]] = await this.#ask([command], ([first]) => first, { only })
    if (!reply && !failure) return [new Error('its connection was lost'), undefined]
    return reply?.[0]?.name === 'ReplyError' ? reply : [null, reply?.[1]]
  }

  /** Never rejects: it resolves with what could be read, and a sentence about each failure. */
  async #ask<T>(commands: Commands, read: Read<T>, { only, isUrgent }: Recipients): Promise<[T[], string[]]> {
    const { watcher, watch, settings } = this.#access
    const { clock } = settings
    const ms = watch.withLatency(ANSWER_TIMEOUT_MS)
    const enough = new AbortController()
    const limit = { clock, ms, late: new Error(`did not reply within ${ms} ms`), signal: enough.signal }
    const [answers, failures]: [T[], string[]] = [[], []]
    let stopTimer: (() => void) | undefined
    const requests = [...watcher.request(commands, only)].map(async ([sentinel, replies]) => {
      try {
        answers.push(read(await within(limit, (signal) => unlessAborted(replies, signal)), sentinel))
        if (isUrgent && answers.length * 2 > watcher.members.voters.length)
          stopTimer ??= afterReading(clock, watch.withLatency(MINORITY_MS), () => enough.abort())
      } catch (error) {
        failures.push(`${sentinel} ${reasonOf(error)}`)
      }
    })
    await Promise.all(requests)
    stopTimer?.()
    return [answers, failures]
  }
}
