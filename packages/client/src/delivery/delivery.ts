import { SwitchmasterError } from '../base/errors.js'
import { changesData } from '../commands/command-table.js'
import { isExpiry } from '../commands/idempotent.js'
import { deliverReply, detach, divertReply } from '../ioredis/command.js'
import type { FlushOptions, Item, Sendable } from '../ioredis/internals.js'
import { isOfHandshake } from '../ioredis/own-command.js'
import { stillWaiting } from '../ioredis/waiting.js'
import { Changeover } from './changeover.js'
import { handleConnectionLoss, handleHandshakeLoss, isQuit, type LossParts } from './connection-loss.js'
import { connectionClosed, expiryUncertain, notSentAgain, withOutcome } from './errors.js'
import { Gate } from './gate.js'
import { Ledger } from './ledger.js'
import type { DeliveryOptions, Tracker } from './options.js'
import { Retries } from './retry/retries.js'
import { isBlockingRead, type Refused } from './retry/tail.js'
import { ScriptCache } from './script-cache.js'
import { Sender } from './sender.js'
import { Tally } from './tally.js'
import { membershipOf, watchOf } from './transactions/transaction.js'
import { Transactions } from './transactions/transactions.js'
import { TransactionWriter } from './transactions/writer.js'

/** The commands that need attention even on a healthy connection. All three names have five letters. */
const NOTED: ReadonlySet<string> = new Set(['multi', 'watch', 'xread'])

/**
 * Makes sure that each command of one client is executed as often as it should be, and in order. It wires the parts
 * together and receives what ioredis reports. Every part may call `Changeover.reconsider()`, which may release held commands
 * at once; releasing a command calls no part back, so nothing re-enters.
 */
export class Delivery {
  readonly ledger: Ledger
  readonly gate: Gate
  readonly transactions: Transactions
  readonly changeover: Changeover
  readonly tally: Tally = new Tally(() => this.#options.connector.watch)
  tracker: Tracker | undefined
  readonly #options: DeliveryOptions
  readonly #writer: TransactionWriter
  readonly #scripts = new ScriptCache()
  readonly #sender: Sender
  readonly #retries: Retries
  readonly #lossParts: LossParts
  #handshake: readonly Item[] | undefined

  constructor(options: DeliveryOptions) {
    const { connector } = options
    const { tally } = this
    const ledger = new Ledger(options.redis)
    const changed = () => this.changeover.reconsider()
    const shared = { ...options, ledger, tally, changed, facts: connector.watch.facts, onReply: this.#replied }
    const transactions = new Transactions(shared)
    const writer = new TransactionWriter({ ...shared, transactions })
    const sender = new Sender({ ...shared, writer, scripts: this.#scripts })
    const isCollecting = () => retries.isCollecting
    const keepsWaiting = (command: Sendable) => this.tracker?.keepsWaiting(command) ?? false
    const gate = new Gate({ ...shared, send: sender.send, isCollecting, keepsWaiting, reject: this.notSent })
    const retries: Retries = new Retries({
      ...shared,
      write: sender.send,
      releaseFirst: () => gate.releaseFirst(),
      requeue: (items) => this.#requeue(items),
      reject: this.reject,
      onRefusal: (command, refused) => this.#refused(command, refused),
      onUnproven: () => this.changeover.unblock(),
    })
    this.changeover = new Changeover({
      ...shared,
      gate,
      unfinished: () => (retries.isUnfinished ? 'refused' : transactions.isUndecided ? 'transaction' : 'nothing'),
      takenBack: (items) => this.#takenBack(items),
      failingOver: () => this.#examineReplies(),
    })
    connector.owner = this.changeover
    this.ledger = ledger
    this.gate = gate
    this.transactions = transactions
    this.#options = options
    this.#writer = writer
    this.#sender = sender
    this.#retries = retries
    this.#lossParts = { ...shared, transactions, writer, retries, reject: this.reject, retrying: sender.retrying }
  }

  /** Asked for every command. If it is `false`, the command goes straight to ioredis. */
  intercepts({ name }: Sendable): boolean {
    if (name.length === 5 && NOTED.has(name.toLowerCase())) return true
    if (this.gate.isClosed || this.gate.isReplaying || this.#options.redis.status !== 'ready') return true
    return this.transactions.isUnderWay || this.#writer.open !== undefined
  }

  /** Takes a command that {@link intercepts} has asked for, and returns what `sendCommand` returns. */
  submit(command: Sendable, stream: unknown): unknown {
    const isIssued = !this.gate.isReplaying && !isOfHandshake(this.#options.redis, command, stream)
    // `reconnectOnError` can have a failed command sent again. It is no part of a transaction that has begun since.
    const isResent = membershipOf(command) || this.ledger.historyOf(command).hasFailedOnServer
    if (isIssued && !isResent) this.transactions.issued(command, stream)
    const transaction = membershipOf(command)?.transaction
    if (!transaction?.isBroken || stream !== undefined) return this.gate.pass(command, stream)
    this.transactions.reject(command, transaction)
    return command.promise
  }

  /** Takes an error reply. Returns whether it is withheld; otherwise ioredis rejects the command. */
  errorReply(error: Error, item: Item): boolean {
    if (this.#retries.errorReply(item, error)) return true
    this.ledger.record(item.command, { hasFailedOnServer: true })
    // `reconnectOnError` must not see this client's own commands: it could have them sent again as the application's.
    if (!this.ledger.historyOf(item.command).isInternal) return false
    item.command.reject(error)
    return true
  }

  /** A connection is open, and ioredis is about to write its handshake, all in this call. */
  connected(): void {
    this.#handshake = undefined
    process.nextTick(() => {
      this.#handshake = this.ledger.in('in-flight')
    })
  }

  /** The connection is lost, or an attempt has failed, and ioredis is about to look at its queues. */
  lost(): void {
    const { ledger } = this
    const departure = this.changeover.lost()
    const trackingOf = this.tracker?.lost(departure.isRestUnexecuted)
    this.#scripts.reset()
    if (this.#options.redis.status === 'connect' && this.#handshake)
      handleHandshakeLoss(this.#handshake, this.#lossParts)
    if (this.#options.redis.status === 'ready') {
      handleConnectionLoss(departure, this.#lossParts, trackingOf)
      this.changeover.reconsider()
    }
    // ioredis rejects a queued EXEC unless its MULTI is in the same queue.
    else if (ledger.has('left-behind')) {
      const queued = ledger.take('queued')
      // With a tracker a pipeline can be sent in part, and ioredis would reject the rest.
      ledger.put('left-behind', this.tracker ? queued.map(detach) : queued)
    }
  }

  /** The next connection is ready, and ioredis is about to send its queues. */
  ready(): void {
    const { ledger } = this
    for (const place of ['left-behind', 'queued'] as const) ledger.put(place, stillWaiting(ledger.take(place)))
    this.changeover.ready()
  }

  /** Rejects a command that waits here, or for a connection, and is not going to be sent. */
  readonly notSent = (command: Sendable, why: SwitchmasterError): void =>
    this.reject(command, this.ledger.mayHaveRun(command) ? notSentAgain(command.name, why) : why)

  /** ioredis is about to reject its queues with one error. Each command gets that error with its own outcome first. */
  flush(error: Error, { offlineQueue = true, commandQueue = true }: FlushOptions = {}): void {
    const { ledger } = this
    const { redis, connector } = this.#options
    const sent = commandQueue ? [...ledger.take('left-behind'), ...ledger.in('in-flight')] : []
    for (const { command } of redis.status === 'ready' ? sent : [])
      if (changesData(connector.watch.facts.commands, command)) ledger.record(command, { mayHaveRun: true })
    this.#rejectAll([...sent, ...(offlineQueue ? ledger.in('queued') : [])], error)
  }

  ended(): void {
    this.changeover.ended()
    this.#retries.ended()
    this.transactions.reset()
    this.#rejectAll(this.gate.end(), connectionClosed())
  }

  #rejectAll(items: readonly Item[], error: Error): void {
    if (items.length === 0) return
    const [unknown, notExecuted] = [withOutcome(error, true), withOutcome(error, false)]
    for (const { command } of items) command.reject(this.ledger.mayHaveRun(command) ? unknown : notExecuted)
  }

  readonly reject = (command: Sendable, error: Error): void => {
    this.ledger.reject(command, error)
    if (this.ledger.historyOf(command).isInternal || !(error instanceof SwitchmasterError)) return
    if (error.code === 'UNCERTAIN_WRITE') this.tally.count('uncertain', command)
    this.#options.tellRejected(error, command.name)
  }

  /** Takes the successful reply of a diverted command. */
  readonly #replied = (item: Item, value: unknown): void => {
    if (this.#retries.valueReply(item, value, this.changeover.replyTiming)) return
    const { command } = item
    const transaction = membershipOf(command)?.transaction
    if (transaction && Array.isArray(value)) this.#scripts.executed(transaction, value)
    // The key may be missing only because the first attempt has made it expire.
    const isAmbiguous =
      !this.tracker && isExpiry(command.name) && this.ledger.mayHaveRun(command) && String(value) === '0'
    if (isAmbiguous) this.reject(command, expiryUncertain(command.name))
    else deliverReply(command, value)
  }

  /** Returns whether the command may be retried. */
  #refused(command: Sendable, { refusal, cause }: Refused): boolean {
    const { redis } = this.#options
    const isConnected = this.#retries.tail !== undefined
    const last = this.ledger.lastInFlight
    this.tally.count('refused', command)
    if (refusal === 'moved' && isConnected) this.changeover.refused()
    // A read that blocks behind the refused command would put its retry off for as long as it blocks.
    else if (isConnected && last && isBlockingRead(last.command)) this.changeover.reconnect()
    const wish = redis.options.reconnectOnError?.(cause)
    if (wish !== true && wish !== 1) return true
    if (isConnected) this.changeover.reconnect()
    return false
  }

  #requeue(items: readonly Item[]): void {
    this.#unwritten(items)
    for (const item of items) this.#sender.retrying(item)
    // The first WATCH still stands on this connection, and a retried write ahead of it would trip it.
    const unwatch = items.some(({ command }) => watchOf(command)?.first === command)
    this.gate.requeue([
      ...(unwatch ? [{ command: this.ledger.internal('unwatch') }] : []),
      ...this.#writer.rewind(items),
    ])
  }

  #takenBack(items: readonly Item[]): void {
    this.#unwritten(items)
    this.#writer.takenBack(items)
    for (const { command } of items) this.#retries.tail?.remove(command)
    this.gate.putBack(items)
    for (const { command } of items) this.ledger.record(command, { isRetry: true })
  }

  /** Undoes what ioredis has concluded from writing these commands: that scripts are loaded, and that QUIT ends the client. */
  #unwritten(items: readonly Item[]): void {
    const { redis, connector } = this.#options
    this.#scripts.reset()
    if (!connector.isDisconnecting && items.some(isQuit)) redis.manuallyClosing = false
  }

  /**
   * Has the replies of a master that is being replaced examined. A write may come too late for the next master, and a
   * message that is published after the demotion is not refused.
   */
  #examineReplies(): void {
    const { connector } = this.#options
    for (const item of connector.isForMaster && !this.tracker ? this.ledger.in('in-flight') : []) {
      const { command } = item
      const transaction = membershipOf(command)?.transaction
      if (transaction ? command === transaction.end : changesData(connector.watch.facts.commands, command))
        divertReply(item, this.#replied)
    }
  }
}
