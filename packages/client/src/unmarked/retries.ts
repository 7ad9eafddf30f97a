import { timeOfDay } from '../base/clock.js'
import type { SwitchmasterError } from '../base/errors.js'
import { blocks, latestEntryIds } from '../commands/blocking.js'
import { specOf } from '../commands/spec.js'
import type { ReplyTiming } from '../delivery/changeover.js'
import { lostError, ranWhileRefusing, transactionLost, unprovenWrite, withOutcome } from '../delivery/errors.js'
import { decideResends, describe, type InFlight } from '../delivery/fate.js'
import { historyOf, isDisposable, mayHaveRun, record, rejectQuietly } from '../delivery/history.js'
import type { DeliveryOptions } from '../delivery/options.js'
import { isPublishingScript } from '../delivery/published.js'
import { causeOf, endsConnection, isRaisedByServer, type Refusal, refusalOf } from '../delivery/refusal.js'
import { scriptsIgnoreReplicas } from '../delivery/refusal-probe.js'
import { isBlockingRead, type Refused, type Retries, type RetriesParts } from '../delivery/retries.js'
import { detach, type Item, type Sendable } from '../ioredis/command.js'
import type { Queues } from '../ioredis/queues.js'
import { type ServerDescription, serverOf } from '../server/description.js'
import type { Fields } from '../server/info.js'
import { type ScriptSources, sourceOf } from '../server/loaded-scripts.js'
import { membershipOf, transactionOf } from '../session/transactions.js'
import { askForErrors, mayHaveRefused } from './hidden-refusal.js'
import { mayWaitForReplicas, type NodeCheck, nodeCheck, replicaRetryMs } from './node-check.js'
import { type Action, hasDoubtfulReplies, planRetry, type Unit } from './plan.js'
import { RefusalGuard } from './refusal-guard.js'
import { SurvivalCheck } from './survival.js'
import {
  acknowledgesWrite,
  certainRefusalOf,
  commandsOf,
  type Entry,
  type Group,
  hasCatchingScript,
  impactOf,
  isUnproven,
  keysOfGroup,
  mayHavePublished,
  receiversOf,
  Tail,
} from './tail.js'

/**
 * Retries a refused command together with what was sent behind it, so that no caller sees a result out of order. It
 * withholds those replies, decides on all of them at once, and hands what is retried back to the gate. A write that a
 * master replies to late in its failover is withheld in the same way, until the next master is known to have it.
 */
export class TailRetries implements Retries {
  replicaRefusal: string | undefined
  readonly guard: RefusalGuard
  readonly #parts: RetriesParts
  /** Defined while writes are held because the master replies NOREPLICAS. */
  #replicaWait: { cancel: () => void } | undefined
  #collector: Collector | undefined

  constructor(parts: RetriesParts) {
    const onRefusal = (message: string): void => {
      this.replicaRefusal = message
    }
    this.guard = new RefusalGuard({ ...parts, onRefusal })
    this.#parts = parts
  }

  get isCollecting(): boolean {
    return this.#collector !== undefined
  }

  get isUnfinished(): boolean {
    return this.isCollecting || this.#replicaWait !== undefined || this.guard.isHolding
  }

  get tail(): Tail | undefined {
    return this.#collector?.tail.isCutOff ? undefined : this.#collector?.tail
  }

  errorReply(item: Item, error: Error): boolean {
    return this.#withholds(item, { error }, refusalInError(item.command, error, this.#scripts))
  }

  valueReply(item: Item, value: unknown, timing: ReplyTiming): boolean {
    const { command } = item
    const isLate = timing === 'late' && acknowledgesWrite(command, value, this.#parts.connector.watch.facts.commands)
    return this.#withholds(item, { value }, refusalInValue(command, value, timing !== 'steady'), isLate)
  }

  provesUnexecuted(isReplaced: boolean): (command: Sendable) => boolean {
    const unexecuted = new Set<Sendable>()
    const mayPublish = (command: Sendable) => isPublishingScript(command, sourceOf(command, this.#scripts))
    let hasStoppedReading = false
    let isClosedToWrites = false
    for (const group of this.tail?.groups ?? []) {
      const refused = certainRefusalOf(group)
      if (refused && !refused.isMessage) {
        hasStoppedReading ||= endsConnection(refused.cause)
        isClosedToWrites ||= isReplaced && refused.refusal === 'moved'
      }
      // A replica still runs a script up to its first write.
      const isRuledOut = hasStoppedReading || (isClosedToWrites && !commandsOf(group).some(mayPublish))
      if (refused || isRuledOut) for (const { item } of group.entries) unexecuted.add(item.command)
    }
    // A blocking read behind a refusal starts over after the retry, also from `$`.
    return (command) => unexecuted.has(command) || (unexecuted.size > 0 && isBlockingRead(command))
  }

  lost(again: readonly Item[]): boolean {
    this.replicaRefusal = undefined
    this.guard.lost()
    this.#stopWaitingForReplicas()
    const { tail } = this
    if (tail === undefined) return false
    for (const item of again) tail.add(item)
    tail.isCutOff = true
    // The next connection loads the scripts when it opens, which can be before these replies are delivered.
    for (const command of tail.executed()) this.#parts.connector.watch.facts.scripts.executed(command)
    return true
  }

  ended(): void {
    this.#collector?.survival.abort()
  }

  get #scripts(): ScriptSources {
    return this.#collector?.tail.scripts ?? this.#parts.connector.watch.facts.scripts
  }

  #withholds(item: Item, reply: NonNullable<Entry['reply']>, refused: Refused | undefined, isLate = false): boolean {
    const { connector, redis } = this.#parts
    const { command } = item
    const isProbe = isDisposable(command)
    if (refused) this.replicaRefusal = refused.refusal === 'not-now' ? refused.cause.message : undefined
    if (refused?.refusal === 'not-now') this.guard.refused()
    if (!this.#collector && (refused || isLate) && !isProbe && connector.isForMaster && redis.status === 'ready')
      this.#collect(item)
    const entry = this.tail?.entryOf(command)
    if (entry) this.#collector?.record(entry, reply, isProbe ? undefined : refused, isLate && !isProbe)
    return entry !== undefined
  }

  #collect(head: Item): void {
    const collector = new Collector(head, this.#parts)
    this.#collector = collector
    this.#parts.changed()
    void collector.end().then((how) => (how === 'cleared' ? this.#release(collector.tail) : this.#finish(collector)))
  }

  #release({ entries }: Tail): void {
    const replied = entries.filter(({ reply }) => reply !== undefined)
    settle({ entries: replied, transaction: undefined }, 'deliver', this.#parts)
    this.#collector = undefined
    this.#parts.changed()
  }

  async #finish({ tail, check, survival, passedOn }: Collector): Promise<void> {
    const { requeue, changed } = this.#parts
    const { groups, scripts } = tail
    const refusal = groups.map(certainRefusalOf).findLast(Boolean)?.refusal
    const scriptsMayWrite = refusal === 'not-now' && scriptsIgnoreReplicas(this.#parts.redis.socket)
    const table = this.#parts.connector.watch.facts.commands
    const units = groups.map((group): Unit => {
      const mayHideRefusal = !scriptsMayWrite && hasCatchingScript(group.entries.at(-1) as Entry, scripts, table)
      const unit = { ...this.#unitOf(group, passedOn), mayHideRefusal }
      if (!refusal || unit.impact !== 'script' || !mayHavePublished(group, refusal, scripts)) return unit
      if (unit.result.type === 'refused')
        for (const { item } of group.entries) record(item.command, { mayHaveRun: true })
      return { ...unit, mayHavePublished: true }
    })
    const isDoubtful = refusal !== undefined && !scriptsMayWrite && hasDoubtfulReplies(units)
    const plan = planRetry(units, isDoubtful && (await check(refusal)))
    const actions = survival.isReplaced ? withoutUnproven(groups, plan, this.#parts) : plan
    const errors = new Map<string, SwitchmasterError>()
    const again = groups.flatMap((group, i) => settle(group, actions[i] as Action, this.#parts, errors))
    const waiting = groups.find((group, i) => actions[i] === 'retry' && certainRefusalOf(group))
    this.#collector = undefined
    this.#stopWaitingForReplicas()
    if (waiting && refusal === 'not-now' && !tail.isCutOff) {
      const { since = 0 } = historyOf(leaderOf(waiting)).refusals ?? {}
      const isScript = impactOf(waiting, table) === 'script'
      this.#waitForReplicas(since, isScript ? check : undefined)
    }
    // The gate must be closed while commands are put back, and may open only afterwards.
    requeue(again)
    changed()
  }

  #unitOf(group: Group, passedOn: ReadonlySet<Refused>): Unit {
    const { entries, transaction } = group
    const impact = impactOf(group, this.#parts.connector.watch.facts.commands)
    const keys = () => keysOfGroup(group, this.#scripts)
    const refused = certainRefusalOf(group)
    if (refused) {
      const mayRetry = this.#mayRetry(group, refused) && !passedOn.has(refused)
      return { impact, keys, result: { type: 'refused', refusal: refused.refusal, mayRetry } }
    }
    const { item, reply } = entries.at(-1) as Entry
    const { name } = specOf(item.command)
    // A command that was rejected when the connection was lost may have been executed.
    if (reply === undefined && item.command.isSettled && !isDisposable(item.command))
      return { impact: 'server', keys, result: { type: 'replied' } }
    // A retry would repeat a message that has reached subscribers of the old node.
    if (impact === 'message' && reply && 'value' in reply && receiversOf(item.command, reply.value).some(Boolean))
      return { impact: 'server', keys, result: { type: 'replied' } }
    const isExecuted = reply !== undefined && (transaction ? name === 'exec' : name !== 'quit')
    return { impact, keys, result: { type: isExecuted ? 'replied' : 'pending' } }
  }

  /** A refusal ends with the failover, or when the replicas are back. One that lasts is passed on to the caller. */
  #mayRetry(group: Group, refused: Refused): boolean {
    const { redis, clock } = this.#parts
    const leader = leaderOf(group)
    const { times, since } = historyOf(leader).refusals ?? { times: 0, since: clock.now() }
    record(leader, { refusals: { times: times + 1, since } })
    if (cannotResume(leader, refused)) return false
    if (refused.refusal === 'not-now') return mayWaitForReplicas(this.#parts, since)
    const { maxRetriesPerRequest: most } = redis.options
    return typeof most !== 'number' || most < 0 || times < most
  }

  /**
   * Keeps writes held while the master has too few replicas, which it has had `since`. Only the first write is tried, so that
   * no later one can overtake it. A script is not started again; `check` asks for the node's state instead.
   */
  #waitForReplicas(since: number, check: NodeCheck | undefined): void {
    const { clock, changed } = this.#parts
    const schedule = (): (() => void) => clock.after(replicaRetryMs(clock.now() - since), () => void attempt())
    const attempt = async (): Promise<void> => {
      // At the limit everything is sent once more, and the callers get the server's own errors.
      const mustWait = mayWaitForReplicas(this.#parts, since) && (await (check ? check('not-now') : this.#tryFirst()))
      if (this.#replicaWait !== wait) return
      if (mustWait) wait.cancel = schedule()
      else {
        this.#replicaWait = undefined
        changed()
      }
    }
    const wait = { cancel: schedule() }
    this.#replicaWait = wait
  }

  #stopWaitingForReplicas(): void {
    this.#replicaWait?.cancel()
    this.#replicaWait = undefined
  }

  /** Resolves with whether to wait on. If the write is refused again, its new tail keeps the gate closed. */
  async #tryFirst(): Promise<boolean> {
    const { redis, gate } = this.#parts
    if (this.guard.isHolding || !gate.releaseFirst()) return true
    if (redis.queues.has('in-flight')) await lastReply(redis.queues)
    return false
  }
}

/** Resolves when the command that is now the last in flight has left its queue. */
const lastReply = (queues: Queues): Promise<void> =>
  new Promise((resolve) => queues.whenGone(queues.inFlight.peekBack() as Item, resolve))

/** The command that carries a group's count of refusals. */
const leaderOf = ({ entries, transaction }: Group): Sendable =>
  transaction?.commands[0] ?? (entries[0] as Entry).item.command

/** The refusal in an error reply. A script that the server has started can have written, and then returned that text. */
const refusalInError = (command: Sendable, error: Error, scripts: ScriptSources): Refused | undefined => {
  const cause = causeOf(error)
  const refusal = refusalOf(cause)
  const mayHaveStarted = specOf(command).runsScript && membershipOf(command) === undefined
  // The replicas may be back by the time that the node is asked, so it cannot always confirm this refusal.
  const isCertain = !mayHaveStarted || (refusal === 'not-now' && isRaisedByServer(error, sourceOf(command, scripts)))
  return refusal && { refusal, cause, certainty: isCertain ? 'certain' : 'suspected' }
}

/**
 * The refusal that a successful reply may hide. A replica queues scripts and fails them inside EXEC's reply, and it accepts
 * a PUBLISH that then reaches no subscriber of the new master.
 */
const refusalInValue = (command: Sendable, value: unknown, isFailingOver: boolean): Refused | undefined => {
  const transaction = transactionOf(command)
  for (const cause of transaction && Array.isArray(value) ? value : []) {
    const refusal = cause instanceof Error ? refusalOf(cause) : undefined
    if (refusal) return { refusal, cause, certainty: 'suspected' }
  }
  const receivers = isFailingOver ? receiversOf(command, value) : []
  // A transaction with other commands may have written before the demotion, and must not run again.
  const hasOnlyMessages = receivers.length === (transaction ? transaction.commands.length - 2 : 1)
  if (receivers.length === 0 || !hasOnlyMessages || receivers.some(Boolean)) return undefined
  return {
    refusal: 'moved',
    cause: new Error('the message was published on a replica'),
    certainty: 'suspected',
    isMessage: true,
  }
}

/**
 * Gathers the replies to everything that was in flight behind a refusal or a late write. It has the node confirm the
 * suspected refusals, and the next master the late writes.
 */
class Collector {
  readonly tail: Tail
  readonly check: NodeCheck
  readonly survival: SurvivalCheck
  /** The refusals that `reconnectOnError` wants the caller to see. */
  readonly passedOn = new Set<Refused>()
  readonly #parts: RetriesParts
  readonly #server: ServerDescription | undefined
  readonly #confirmed = new Set<Refusal>()
  #suspected: Entry[] = []
  #late: Entry[] = []
  #hasRefusal = false
  #hasSurvived = true
  #isCleared = false
  #checks: Promise<void> = Promise.resolve()
  readonly #cleared = Promise.withResolvers<'cleared'>()

  constructor(head: Item, parts: RetriesParts) {
    const { redis, connector } = parts
    this.#parts = parts
    this.#server = serverOf(redis.socket)
    this.tail = new Tail(connector.watch.facts.scripts)
    this.check = nodeCheck(parts, () => !this.tail.isCutOff && redis.socket?.writable === true)
    this.survival = new SurvivalCheck(parts)
    for (const item of [head, ...redis.queues.in('in-flight')]) {
      // ioredis counts the replies to a subscription itself, and restores it on the next connection.
      if (item !== head && specOf(item.command).subscription && !transactionOf(item.command)) continue
      this.tail.add(item)
      record(item.command, { isExamined: true })
    }
  }

  record(entry: Entry, reply: NonNullable<Entry['reply']>, refused: Refused | undefined, isLate: boolean): void {
    // A node that has refused a write as a replica has executed no write behind it.
    const isUnproven = isLate && !this.#confirmed.has('moved')
    Object.assign(entry, { reply, refused, isUnproven })
    if (isUnproven && this.#late.push(entry) === 1) this.#checks = this.#checks.then(() => this.#prove())
    if (refused === undefined) return
    this.#hasRefusal = true
    const isCertain = refused.certainty === 'certain' || this.#confirmed.has(refused.refusal)
    if (!isCertain && refused.refusal === 'not-now') this.#parts.onSuspicion()
    if (isCertain) this.#confirm(entry, refused)
    else if (this.#suspected.push(entry) === 1) this.#checks = this.#checks.then(() => this.#check())
  }

  /**
   * `complete`: nothing is in flight any more, and every check has ended. `cleared`: the replies so far are all good, so they
   * need not wait for the rest, which may block for a long time.
   */
  end(): Promise<'complete' | 'cleared'> {
    return Promise.race([this.#cleared.promise, this.#complete()]).finally(() => this.survival.end())
  }

  async #complete(): Promise<'complete'> {
    const { queues } = this.#parts.redis
    // The other replies of the same packet are handled first.
    await undefined
    while (queues.has('in-flight') && !this.tail.isCutOff && !this.#isCleared) await lastReply(queues)
    await this.#checks
    return 'complete'
  }

  /** A proof covers only the replies that arrived before it began. */
  async #prove(): Promise<void> {
    const entries = this.#late
    this.#late = []
    if (!this.#hasSurvived) return
    this.#hasSurvived = await this.survival.run(() => this.tail.offsetBehind(entries.at(-1) as Entry))
    if (!this.#hasSurvived) {
      this.survival.whenCalledOff(() => this.#clear())
      return this.#parts.onUnproven()
    }
    const doubtful = await this.#withHiddenRefusals(entries)
    for (const entry of entries) entry.isUnproven = doubtful.has(entry)
    if (doubtful.size > 0) {
      this.#hasRefusal = true
      this.#parts.onUnproven()
    } else if (this.#late.length === 0) this.#clear()
  }

  /** The next master also has everything if a script has written nothing because it was refused. */
  async #withHiddenRefusals(entries: readonly Entry[]): Promise<Set<Entry>> {
    const { connector } = this.#parts
    const [tail, server] = [this.tail, this.#server]
    if (server === undefined) return new Set()
    const scripts = entries.filter((entry) => hasCatchingScript(entry, tail.scripts, connector.watch.facts.commands))
    const replicas = tail.replicasBehind()
    const doubtful = (info?: Fields): Entry[] =>
      scripts.filter((entry) => mayHaveRefused(server, info, replicas.get(entry)))
    return new Set(doubtful().length > 0 ? doubtful(await askForErrors(connector, server.address)) : [])
  }

  /** The late writes are all safe, so the replies so far can be delivered unless a command has to be retried. */
  #clear(): void {
    if (this.#hasRefusal || this.tail.isCutOff) return
    for (const entry of this.tail.entries) entry.isUnproven = false
    this.#isCleared = true
    this.#cleared.resolve('cleared')
  }

  /** A check speaks only for the replies that arrived before it began. */
  async #check(): Promise<void> {
    const entries = this.#suspected
    this.#suspected = []
    const verdicts = new Map<Refusal, boolean>()
    for (const entry of entries) {
      const { refused } = entry
      if (refused === undefined) continue
      const { refusal } = refused
      if (!verdicts.has(refusal)) verdicts.set(refusal, await this.check(refusal))
      if (verdicts.get(refusal)) this.#confirm(entry, refused)
    }
  }

  #confirm(entry: Entry, refused: Refused): void {
    refused.certainty = 'certain'
    if (!refused.isMessage) this.#confirmed.add(refused.refusal)
    if (!this.#parts.onRefusal(entry.item.command, refused)) this.passedOn.add(refused)
  }
}

/** An interrupted WAIT would count no writes on another connection, and `$` would mean a later entry there. */
const cannotResume = (command: Sendable, { cause }: Refused): boolean =>
  endsConnection(cause) && (specOf(command).waitsForReplicas || latestEntryIds(command).length > 0)

/**
 * Settles the commands of a group, or returns those that are to be sent again. Unproven writes of one name share an error
 * through `unproven`, because a stack trace for each command of a large batch blocks the process for seconds.
 */
const settle = (
  group: Group,
  action: Action,
  { redis, tally, reject }: RetriesParts,
  unproven: Map<string, SwitchmasterError> = new Map(),
): Item[] => {
  const waiting = group.entries.filter(({ item }) => !item.command.isSettled)
  if (action === 'retry') {
    for (const { item } of waiting) if (isDisposable(item.command)) item.command.reject(new Error('Not retried'))
    const again = waiting.flatMap(({ item }) => (isDisposable(item.command) ? [] : detach(item)))
    for (const { command } of isUnproven(group) && !certainRefusalOf(group) ? again : []) {
      record(command, { mayHaveRun: true })
      tally.count('resent', command)
    }
    return again
  }
  const refused = action === 'reject' ? certainRefusalOf(group) : undefined
  for (const { item, reply, refused: own, isUnproven: isDoubtful } of waiting) {
    const { command } = item
    // A refused command must leave a gap in its transaction: a copy of it would be accepted by the next master.
    if (reply && 'error' in reply && !(refused && own)) record(command, { hasFailedOnServer: true })
    if (isDoubtful && !refused) {
      const error = unproven.get(command.name) ?? unprovenWrite(command.name)
      unproven.set(command.name, error)
      reject(command, error)
    } else if (action === 'reject' && !refused && command === (group.transaction?.end ?? command))
      reject(command, ranWhileRefusing(command.name))
    else if (reply && 'value' in reply) command.resolve(reply.value)
    else if (refused && cannotResume(command, refused)) rejectQuietly(command, lostError(command.name, 'reply-lost'))
    else if (refused && (own || !reply || command === group.transaction?.end)) {
      const error = reply?.error ?? refused.cause
      if (error !== refused.cause) error.cause = refused.cause
      rejectQuietly(command, withOutcome(error, mayHaveRun(command)))
    } else if (reply) redis.settle(item, reply.error)
    else rejectQuietly(command, transactionLost(command.name, mayHaveRun(command)))
  }
  return []
}

/**
 * Corrects a plan for the writes that a replaced master has replied to, and that the new master may lack. They are retried
 * under the rules for a lost reply. The reads behind them may have seen data that is gone, and are retried.
 */
const withoutUnproven = (groups: readonly Group[], plan: readonly Action[], parts: DeliveryOptions): Action[] => {
  const table = parts.connector.watch.facts.commands
  const first = groups.findIndex((group, i) => plan[i] === 'deliver' && isUnproven(group))
  if (first < 0) return [...plan]
  const isRead = (group: Group): boolean => impactOf(group, table) === 'none'
  const commands = groups.map((group, i) => (i < first || plan[i] === 'retry' ? [] : describeGroup(group, parts)))
  const decisions = decideResends(commands.flat(), table, timeOfDay())
  let end = 0
  return groups.map((group, i) => {
    const action = plan[i] as Action
    end += commands[i]?.length ?? 0
    if (i < first || action !== 'deliver') return action
    if (isUnproven(group)) return decisions[end - 1] === 'resend' ? 'retry' : action
    return isRead(group) && (group.entries.at(-1) as Entry).reply ? 'retry' : action
  })
}

const describeGroup = ({ entries, transaction }: Group, parts: DeliveryOptions): InFlight[] => {
  // The earlier commands of a transaction have been replied to, but were only queued.
  if (transaction?.end && !transaction.end.isSettled)
    return transaction.commands.map((command) => ({ ...describe({ command }, parts), isSettled: false }))
  return entries.map(({ item: { command } }) => describeSingle(command, parts))
}

/** This client knows that a blocking command has taken an element, which a silent retry could lose. */
const describeSingle = (command: Sendable, parts: DeliveryOptions): InFlight => {
  const described = describe({ command }, parts)
  return blocks(command) && described.resend === 'safe' ? { ...described, resend: 'none' } : described
}
