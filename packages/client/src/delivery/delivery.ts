import type { Readable } from 'node:stream'
import { nextTick, timeOfDay } from '../base/clock.js'
import { commandTimedOut, SwitchmasterError, UncertainWriteError } from '../base/errors.js'
import { blocks } from '../commands/blocking.js'
import { type CommandTable, changesData } from '../commands/command-table.js'
import { specOf } from '../commands/spec.js'
import { connectionClosed } from '../ioredis/adapter.js'
import { detach, type Item, type Sendable } from '../ioredis/command.js'
import { unsentCommands } from '../ioredis/queues.js'
import { onSettled } from '../ioredis/results.js'
import type { Deliver, Input, Send, Stage, Status } from '../ioredis/stage.js'
import { type Transaction, transactionOf, watchOf } from '../session/transactions.js'
import { Changeover, MOST_PROMPT_COMMANDS } from './changeover.js'
import {
  endsConnections,
  expiryUncertain,
  lostError,
  notSentAgain,
  ranWhileRefusing,
  stallsMasters,
  withOutcome,
} from './errors.js'
import type { GateInput } from './failover.js'
import { decideResends, describe } from './fate.js'
import { Gate } from './gate.js'
import { HeldLimit } from './held-limit.js'
import {
  historyOf,
  internalCommand,
  isDisposable,
  markHandled,
  mayHaveRun,
  mayHaveTakenEffect,
  record,
  rejectQuietly,
  stillNeeded,
  stillWaiting,
  unsentOf,
} from './history.js'
import type { DeliveryOptions, Departure, Tracking } from './options.js'
import { Outage } from './outage.js'
import { describeRefusal } from './refusal.js'
import { isBlockingRead, NO_RETRIES, type Refused, type Retries, type RetriesParts, showsRefusal } from './retries.js'
import { recordStall, runnerOf, STALL_MS } from './suspects.js'
import { Tally } from './tally.js'
import { UnsentCommands } from './unsent.js'
import { WaitMonitor } from './wait-monitor.js'
import { Writer } from './writer.js'

/** How many connections one command may end if `maxRetriesPerRequest` sets no limit; it is ioredis' default. */
const MOST_LOSSES = 20

type TrackingOf = (command: Sendable) => Tracking

const isQuit = ({ command }: Item): boolean => specOf(command).name === 'quit'

/** A part of a pipeline or a transaction cannot be withdrawn. */
const ifSingle = (command: Sendable | undefined): Sendable | undefined =>
  command && command.pipelineIndex === undefined && transactionOf(command) === undefined ? command : undefined

/** DISCARD was written in place of an EXEC that has its reply while other commands of it are in flight. */
const isDiscarded = ({ end }: Transaction): boolean =>
  end !== undefined && (end.isResolved === true || specOf(end).name === 'discard')

/**
 * Makes sure that each command of one client is executed as often as it should be, and in order. Every part may call
 * `Changeover.reconsider()`, which may release held commands at once; releasing a command calls no part back, so nothing
 * re-enters.
 */
export class Delivery implements Stage {
  readonly gate: Gate
  readonly changeover: Changeover
  readonly tally: Tally
  readonly limit: HeldLimit
  readonly waits: WaitMonitor
  readonly #options: DeliveryOptions
  readonly #writer: Writer
  readonly #makeRetries: () => Retries
  #retries = NO_RETRIES
  readonly #outage: Outage
  readonly #unsent: UnsentCommands
  /** The commands that may have stalled a master, until they are settled. */
  readonly #suspects = new Set<Sendable>()
  /** The commands that were unanswered during a silence on this connection which was long enough for a failover. */
  #stalled = new WeakSet<Sendable>()

  constructor(options: DeliveryOptions, makeRetries: (parts: RetriesParts) => Retries) {
    const { connector } = options
    const changed = () => this.changeover.reconsider()
    const tally = new Tally(connector.watch, options.redis.name)
    const isCollecting = () => this.#retries.isCollecting
    const reject = this.notSent
    const limit: HeldLimit = new HeldLimit(options.failover, () => [
      gate.size,
      unsent.size,
      options.policy.heldSize?.(),
    ])
    const unsent: UnsentCommands = new UnsentCommands({ ...options, gate: () => gate, limit, isCollecting, reject })
    const writer = new Writer(options, changed, (item) => unsent.queued(item))
    const gate: Gate = new Gate({
      ...options,
      tally,
      send: (command, stream) => this.#write(command, stream, writer.send),
      isCollecting,
      reject,
      limit,
    })
    this.#makeRetries = () =>
      makeRetries({
        ...options,
        tally,
        gate,
        changed,
        write: writer.send,
        requeue: (items) => this.#requeue(items),
        reject: this.reject,
        onRefusal: (command, refused) => this.#refused(command, refused),
        onSuspicion: () => this.#interruptBlockingRead(),
        onUnproven: () => this.changeover.unblock(),
      })
    if (options.policy.hasDoubtfulReplies) this.#retries = this.#makeRetries()
    this.changeover = new Changeover({
      ...options,
      gate,
      unfinished: () => this.#unfinished,
      takenBack: (items) => this.#takenBack(items),
      failingOver: () => this.#examineReplies(),
    })
    connector.owner = this.changeover
    this.gate = gate
    this.tally = tally
    this.limit = limit
    this.#options = options
    this.#writer = writer
    this.#unsent = unsent
    this.#outage = new Outage(options.clock)
    this.waits = new WaitMonitor(
      { ...options, gate, retries: () => this.#retries, outage: this.#outage },
      options.clock,
    )
  }

  send(command: Sendable, stream: unknown, next: Send): unknown {
    if (this.#options.redis.queues.inFlight.length === 0) {
      this.#outage.active()
      this.waits.start()
    }
    if (this.#isOrdinary(command)) return this.#write(command, stream, next)
    this.waits.start()
    const transaction = transactionOf(command)
    if (transaction?.isBroken && stream === undefined) {
      this.#writer.rejectMember(command, transaction)
      return command.promise
    }
    const wasSettled = command.isSettled
    const result = this.gate.pass(command, stream)
    // ioredis rejects a command at once if it may not queue it, or has stopped reconnecting.
    if (command.isSettled && !wasSettled) this.waits.failed(command)
    return result
  }

  /**
   * Holds back what arrives from the master until a process that has stalled has read the sentinels' messages. The sockets
   * are read in no particular order, so a late reply could otherwise pass for one from before the failover.
   */
  input(socket: Readable, next: Input): Input {
    const { connector, reading } = this.#options
    if (!connector.isForMaster) return next
    // The socket is not paused, because that would limit a busy process to one small buffer for each wait.
    const held: Array<Buffer | null> = []
    const release = (): void => {
      for (const chunk of held.splice(0)) if (!socket.destroyed) next(chunk)
    }
    return (chunk) => {
      if (chunk !== null && this.#outage.active() >= connector.watch.facts.downAfterMs) this.#endedSilence()
      if (held.length === 0 && (chunk === null || !this.#mayBeLate())) return next(chunk)
      if (held.push(chunk) === 1) reading.whenRecent(release)
      return true
    }
  }

  reply(item: Item, reply: unknown, next: Deliver): void {
    if (reply instanceof Error) this.#errorReply(item, reply, next)
    else if (historyOf(item.command).isExamined) this.#examine(item, reply, next)
    else this.#deliver(item, reply, next)
  }

  status(status: Status): void {
    if (status === 'closing') this.#lost()
    else if (status === 'close') this.waits.disconnected()
    else if (status === 'ready') this.#ready()
    else if (status === 'restored') this.gate.restored()
    else if (status === 'end') {
      this.#options.policy.ending?.()
      this.#outage.cancel()
      this.waits.ended()
      this.#unsent.ended()
      this.changeover.ended()
      this.#retries.ended()
      this.#rejectAll(this.gate.end(), connectionClosed())
    }
  }

  timeout(command: Sendable): Error {
    const wait = this.waits.explain(command)
    record(command, { timedOut: wait })
    this.waits.timedOut(command, wait)
    this.#unsent.sweepSoon()
    // The retry policy sends a read even if it has timed out.
    const isWithheld = transactionOf(command) !== undefined || changesData(this.#table, command)
    const isUnsent =
      historyOf(command).isUnsent || (isWithheld && this.#options.policy.findUnsent(command.promise) !== undefined)
    // A SELECT applies to the commands behind it even if it is never sent.
    const isVoid = isUnsent && !mayHaveTakenEffect(command) && specOf(command).name !== 'select'
    const error = commandTimedOut(isVoid ? 'not-executed' : 'unknown', wait)
    markHandled(command)
    this.#emitRejected(command, error)
    return error
  }

  /** Gives each command of these queues the error with its own outcome. */
  rejectQueues(error: Error, { inFlight, queued }: { readonly inFlight: boolean; readonly queued: boolean }): void {
    const { queues, status } = this.#options.redis
    const sent = inFlight ? [...queues.take('left-behind'), ...queues.in('in-flight')] : []
    if (status === 'ready') this.#markDoubtful(sent)
    this.#rejectAll([...sent, ...(queued ? queues.in('queued') : [])], error)
  }

  /** Rejects a single command that still waits and has certainly not been executed. Returns whether there was one. */
  giveUp(reply: Promise<unknown>, error: Error): boolean {
    const command = unsentOf(reply) ?? ifSingle(this.#options.policy.findUnsent(reply))
    if (command === undefined || command.isSettled || command.isShared || mayHaveRun(command)) return false
    command.reject(error)
    this.waits.failed(command)
    this.#unsent.sweepSoon()
    return true
  }

  /** Rejects a command that waits here, or for a connection, and is not going to be sent. */
  readonly notSent = (command: Sendable, why: SwitchmasterError): void =>
    this.reject(command, mayHaveRun(command) ? notSentAgain(command.name, why) : why)

  /** Rejects a command, and emits `rejected` in case the application does not await it. */
  readonly reject = (command: Sendable, error: Error): void => {
    rejectQuietly(command, error)
    this.waits.failed(command, describeRefusal(error))
    if (!command.isOwn && error instanceof UncertainWriteError) this.tally.count('uncertain', command)
    this.#emitRejected(command, error)
  }

  #emitRejected({ isOwn, name }: Sendable, error: Error): void {
    if (!isOwn && 'outcome' in error) nextTick(() => this.#options.redis.emit('rejected', error, name))
  }

  get #table(): CommandTable {
    return this.#options.connector.watch.facts.commands
  }

  get #unfinished(): GateInput['unfinished'] {
    const { session, connector, policy } = this.#options
    if (this.#retries.isUnfinished) return 'refused'
    if (session.transactions.isUndecided) return 'transaction'
    // A sentinel cannot see the promotion of a node that stalls, and its failover would time out.
    const holdsSuspects = connector.watch.facts.isProvisional || !policy.isolatesSuspects
    return this.#suspects.size > 0 && holdsSuspects ? 'suspects' : 'nothing'
  }

  #write(command: Sendable, stream: unknown, send: Send): unknown {
    if (this.#rejectIfWaived(command)) return command.promise
    this.#retries.guard?.check(command)
    return send(command, stream)
  }

  /** Returns whether it has rejected the command. One that may have run goes on, because the error would deny that. */
  #rejectIfWaived(command: Sendable): boolean {
    const { leaseError } = historyOf(command)
    if (!leaseError || this.#options.connector.watch.lease.status !== 'waived' || mayHaveRun(command)) return false
    rejectQuietly(command, leaseError())
    return true
  }

  /** On a healthy connection, only transactions and XREAD need attention. */
  #isOrdinary(command: Sendable): boolean {
    const { redis, session } = this.#options
    const { control, name } = specOf(command)
    if (control !== undefined || name === 'xread' || redis.status !== 'ready') return false
    if (this.gate.isClosed || this.gate.isReplaying) return false
    return !session.transactions.isUnderWay && !this.#writer.isInsideTransaction
  }

  /**
   * Only scripts and large batches can keep the master busy from before a failover until after its promotion. Other replies
   * have almost always arrived before it, which cannot be proven after the switch, so they would be rejected for nothing.
   */
  #mayBeLate(): boolean {
    const { redis, reading } = this.#options
    const { length } = redis.queues.inFlight
    if (length === 0 || reading.isRecent) return false
    return (
      length > MOST_PROMPT_COMMANDS || redis.queues.in('in-flight').some(({ command }) => specOf(command).runsScript)
    )
  }

  #retriesFor(reply: unknown): Retries {
    if (this.#retries === NO_RETRIES && (this.#options.policy.hasDoubtfulReplies || showsRefusal(reply)))
      this.#retries = this.#makeRetries()
    return this.#retries
  }

  #errorReply(item: Item, error: Error, next: Deliver): void {
    // The password has changed since the connector checked it. ioredis would reject every waiting command for that.
    if (this.#options.redis.status === 'connect' && error.message.startsWith('WRONGPASS')) {
      this.#options.connector.drop()
      return
    }
    const { command } = item
    // An error of this package is the retry policy's conclusion, and no reply of the server.
    if (error instanceof SwitchmasterError) {
      if (!command.isSettled) this.reject(command, error)
    } else if (!this.#retriesFor(error).errorReply(item, error)) {
      record(command, { hasFailedOnServer: true })
      this.waits.errorReply(command, error)
      next(item, error)
    } else if (historyOf(command).refusals === undefined)
      onSettled(command, (last) => last && this.waits.errorReply(command, last))
  }

  #examine(item: Item, value: unknown, next: Deliver): void {
    const { hasDoubtfulReplies } = this.#options.policy
    // A policy that has released a reply has finished with it. A retry from here would execute the command again.
    if (this.#retriesFor(value).valueReply(item, value, hasDoubtfulReplies ? this.changeover.replyTiming : 'steady'))
      return
    const { command } = item
    const transaction = transactionOf(command)
    if (transaction && Array.isArray(value)) this.#writer.scripts.executed(transaction, value)
    // The key may be missing only because the first attempt has made it expire.
    const isAmbiguous = specOf(command).setsExpiry && mayHaveRun(command) && String(value) === '0'
    if (isAmbiguous && hasDoubtfulReplies) this.reject(command, expiryUncertain(command.name))
    else if (this.#retries.guard?.isSuspect(command, value)) this.reject(command, ranWhileRefusing(command.name))
    else this.#deliver(item, value, next)
  }

  #deliver(item: Item, value: unknown, next: Deliver): void {
    this.waits.replied(item.command, value)
    next(item, value)
  }

  /**
   * Has the replies of a master that is being replaced examined. A write may come too late for the next master, and a
   * message that is published after the demotion is not refused.
   */
  #examineReplies(): void {
    const { redis, connector, policy } = this.#options
    if (!connector.isForMaster || !policy.hasDoubtfulReplies) return
    for (const { command } of redis.queues.in('in-flight')) {
      const transaction = transactionOf(command)
      const mayWrite = transaction ? command === transaction.end : changesData(this.#table, command)
      if (mayWrite) record(command, { isExamined: true })
    }
  }

  /** Returns whether the command may be retried. */
  #refused(command: Sendable, { refusal, cause }: Refused): boolean {
    const { options } = this.#options.redis
    const isConnected = this.#retries.tail !== undefined
    this.tally.count('refused', command)
    if (refusal === 'moved' && isConnected) this.changeover.refused()
    else if (isConnected) this.#interruptBlockingRead()
    const wish = options.reconnectOnError?.(cause)
    if (wish !== true && wish !== 1) return true
    if (isConnected) this.changeover.reconnect()
    return false
  }

  /** A read that blocks behind a refused command would put off its check and its retry for as long as it blocks. */
  #interruptBlockingRead(): void {
    const last = this.#options.redis.queues.inFlight.peekBack()
    if (last && isBlockingRead(last.command)) this.changeover.reconnect()
  }

  #requeue(items: readonly Item[]): void {
    this.#unwritten(items)
    for (const item of items) this.#writer.retrying(item)
    // The first WATCH still stands on this connection, and a retried write ahead of it would trip it.
    const unwatch = items.some(({ command }) => watchOf(command)?.first === command)
    // A stalled failover may have moved later writes to the offline queue, from which they would be sent first.
    const later = items.length > 0 ? this.#options.redis.queues.take('queued') : []
    const first = unwatch ? [{ command: internalCommand('unwatch') }] : []
    this.gate.requeue([...first, ...this.#writer.rewind(items), ...later])
  }

  #takenBack(items: readonly Item[]): void {
    this.#unwritten(items)
    this.#writer.takenBack(items)
    for (const { command } of items) {
      this.#retries.tail?.remove(command)
      if (historyOf(command).closesGate) command.reject(new Error('The master is being replaced'))
    }
    // A command that has timed out may have lost its values.
    this.gate.putBack(stillNeeded(items))
    for (const { command } of items) record(command, { isRetry: true })
  }

  /** Undoes what ioredis has concluded from writing these commands: that scripts are loaded, and that QUIT ends the client. */
  #unwritten(items: readonly Item[]): void {
    const { redis, connector } = this.#options
    this.#writer.scripts.reset()
    if (!connector.isDisconnecting && items.some(isQuit)) redis.isEnding = false
  }

  #markDoubtful(items: Iterable<Item>): void {
    for (const { command } of items) if (changesData(this.#table, command)) record(command, { mayHaveRun: true })
  }

  #rejectAll(items: readonly Item[], error: Error): void {
    if (items.length === 0) return
    const [unknown, notExecuted] = [withOutcome(error, true), withOutcome(error, false)]
    for (const { command } of items) {
      const reason = mayHaveRun(command) ? unknown : notExecuted
      if (!command.isSettled) {
        this.waits.failed(command)
        this.#emitRejected(command, reason)
      }
      rejectQuietly(command, reason)
    }
  }

  #ready(): void {
    const { redis, connector, policy } = this.#options
    connector.ready()
    this.#unsent.connected()
    this.#retries.guard?.connected()
    policy.connected()
    for (const place of ['left-behind', 'queued'] as const)
      redis.queues.put(place, stillWaiting(redis.queues.take(place)))
    const outageMs = this.#outage.end()
    this.waits.connected()
    if (outageMs !== undefined) this.waits.reconnected(outageMs)
    this.changeover.ready()
    this.tally.connected(connector.isForMaster ? outageMs : undefined)
  }

  #lost(): void {
    const { redis, policy } = this.#options
    const first = redis.queues.inFlight.peekFront()
    this.#outage.lost(first !== undefined && !blocks(first.command))
    const departure = this.changeover.lost()
    if (this.#hasStalled(departure)) this.#noteStalled()
    const trackingOf = policy.lost(departure)
    this.#writer.scripts.reset()
    if (redis.status === 'connect' && redis.handshake) this.#lostHandshake(redis.handshake)
    if (redis.status === 'ready') {
      this.#lostConnection(departure, trackingOf)
      this.changeover.reconsider()
    }
    // ioredis rejects a queued EXEC unless its MULTI is in the same queue.
    else if (redis.queues.has('left-behind'))
      redis.queues.put('left-behind', redis.queues.take('queued').map(policy.requeue))
    this.#stalled = new WeakSet()
  }

  /**
   * ioredis writes the application's SELECT, INFO, CLIENT and the like during its `handshake`, and forgets them if the
   * connection is lost before it is ready. They are queued for the next one, unless they may have changed the server.
   */
  #lostHandshake(handshake: readonly Item[]): void {
    const { queues } = this.#options.redis
    const again: Item[] = []
    for (const item of queues.take('in-flight')) {
      const { command } = item
      if (handshake.includes(item)) queues.put('in-flight', [item])
      else if (this.#table.kindOf(command.name, command.args[0]) !== 'admin') again.push(item)
      else this.reject(command, lostError(command.name, 'uncertain'))
    }
    if (again.length > 0) queues.put('queued', [...again, ...queues.take('queued')])
  }

  /** Decides on every command that was in flight, before ioredis looks at its queues. */
  #lostConnection(departure: Departure, trackingOf: TrackingOf): void {
    const { redis, connector, session, policy } = this.#options
    const [writer, retries, queues] = [this.#writer, this.#retries, redis.queues]
    const items = queues.take('in-flight')
    const mayResend = redis.options.autoResendUnfulfilledCommands
    const firstUnsent = items.length - (mayResend ? unsentCommands(items, connector.unsentWrites) : 0)
    writer.takenBack(items.slice(firstUnsent))
    const open = writer.lost()
    const quitAt = items.findIndex(isQuit)
    const isRuledOut = retries.provesUnexecuted(departure.isReplaced)
    const isUnexecuted = ({ command }: Item, i: number): boolean => {
      const tracking = trackingOf(command)
      if (tracking !== 'untracked') return tracking === 'unsent'
      if (i >= firstUnsent || departure.isRestUnexecuted || (quitAt >= 0 && i >= quitAt)) return true
      const transaction = transactionOf(command)
      const isUncommitted = transaction !== undefined && (transaction === open?.transaction || isDiscarded(transaction))
      return isRuledOut(command) || isUncommitted
    }
    const doubtful = items.filter((item, i) => !isUnexecuted(item, i))
    this.#markDoubtful(doubtful)

    // ioredis ends the client once QUIT is written. It goes on if a command ahead of QUIT still has to be executed.
    const isQuitting = redis.isEnding && !connector.isDisconnecting && (quitAt >= 0 || retries.tail !== undefined)
    if (redis.isEnding && !isQuitting) {
      queues.put('in-flight', items)
      retries.lost([])
      return
    }
    if (open && !departure.isPlanned && !policy.resumesTransactions && open.transaction.end === undefined) {
      session.break(open.transaction)
      for (const command of open.transaction.commands)
        if (!command.isSettled) writer.rejectMember(command, open.transaction)
    }
    for (const { command } of items) if (isDisposable(command)) command.reject(new Error('Connection lost'))
    const undecided = doubtful.filter(({ command }) => !isDisposable(command))
    this.#rejectUnrepeatable(undecided, departure, trackingOf)
    this.#rejectStalling(undecided, departure)

    const again = items.filter(({ command }) => !command.isSettled).map(detach)
    if (isQuitting && !retries.tail && again[0] && isQuit(again[0])) {
      again[0].command.resolve(Buffer.from('OK'))
      queues.put('in-flight', again.slice(1))
      return
    }
    redis.isEnding = false
    const isOpenAgain = open && !open.transaction.isBroken && !open.transaction.end?.isSettled
    if (retries.lost(again)) return
    for (const item of again) writer.retrying(item)
    const hasBegun = again.some(({ command }) => transactionOf(command) === open?.transaction)
    const rest = isOpenAgain ? [...(hasBegun ? [] : writer.copiesBefore(open)), ...queues.take('queued')] : []
    // With `autoResendUnfulfilledCommands: false`, ioredis would reject even commands that were never executed.
    if (mayResend) queues.put('in-flight', [...writer.rewind(again), ...rest])
    else queues.put('queued', [...writer.rewind(again), ...rest, ...queues.take('queued')])
  }

  /** Rejects the commands that may have been executed and must not be sent again. */
  #rejectUnrepeatable(items: readonly Item[], { isPlanned }: Departure, trackingOf: TrackingOf): void {
    const limit = this.#options.redis.options.maxRetriesPerRequest
    const mostLosses = typeof limit === 'number' && limit >= 0 ? Math.max(1, limit) : MOST_LOSSES
    const inFlight = items.map((item) => describe(item, this.#options))
    const decisions = decideResends(inFlight, this.#table, timeOfDay())
    for (const [i, { command }] of items.entries()) {
      const isTracked = trackingOf(command) === 'tracked'
      const decision = isTracked ? 'resend' : (decisions[i] ?? 'resend')
      const losses = isPlanned ? 0 : this.#countLoss(command)
      if (decision !== 'resend') this.reject(command, lostError(command.name, decision))
      else if (i === 0 && losses > mostLosses)
        this.reject(command, endsConnections(command.name, losses, mayHaveRun(command)))
      else if (!isTracked) this.tally.count('resent', command)
    }
  }

  /** A master that is replaced on request is briefly paused. Any failover looks requested if its `+odown` was missed. */
  #hasStalled({ isPlanned }: Departure): boolean {
    const { watch, isForMaster } = this.#options.connector
    const { downAfterMs } = watch.facts
    const limitMs = isPlanned && watch.oldMasterAnswers ? downAfterMs : Math.min(STALL_MS, downAfterMs)
    return isForMaster && this.#outage.silentMs >= limitMs
  }

  /** A reply that ends a stall can come too late to prevent a failover, and its command would then be sent again. */
  #endedSilence(): void {
    const first = this.#options.redis.queues.inFlight.peekFront()
    if (first && !blocks(first.command)) this.#noteStalled()
  }

  #noteStalled(): void {
    const { redis, policy } = this.#options
    const answered = new Set(policy.answered?.())
    for (const { command } of redis.queues.in('in-flight')) if (!answered.has(command)) this.#stalled.add(command)
  }

  #rejectStalling(items: readonly Item[], { isReplaced }: Departure): void {
    const { connector } = this.#options
    const sent = items.map(({ command }) => command).filter(({ isSettled }) => !isSettled)
    const unanswered = sent.filter((command) => this.#stalled.has(command))
    const { culprit, suspects } = recordStall(unanswered, isReplaced || connector.watch.isMasterSuspected)
    const error = culprit && stallsMasters(culprit.name, mayHaveRun(culprit))
    for (const command of sent) if (error && runnerOf(command) === culprit) this.reject(command, error)
    for (const suspect of suspects) {
      this.#suspects.add(suspect)
      onSettled(suspect, () => {
        this.#suspects.delete(suspect)
        nextTick(() => this.changeover.reconsider())
      })
    }
  }

  /** A blocking command that has waited for a while has not made the server hang up, however many connections it outlives. */
  #countLoss(command: Sendable): number {
    const losses = blocks(command) && this.#options.waitedMs(command) > 0 ? 0 : (historyOf(command).losses ?? 0) + 1
    record(command, { losses })
    return losses
  }
}
