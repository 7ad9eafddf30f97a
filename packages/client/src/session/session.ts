import { type Clock, queueMicrotask } from '../base/clock.js'
import { type CommandTable, changesData } from '../commands/command-table.js'
import { specOf } from '../commands/spec.js'
import { isDefaultName, tagLibrary } from '../connection/label.js'
import { authOf } from '../credentials/authentication.js'
import type { SecretsKeeper } from '../credentials/secrets-keeper.js'
import type { Adapter } from '../ioredis/adapter.js'
import { type Item, ownCommand, type Sendable } from '../ioredis/command.js'
import { isReplyError, onResult, onSettled } from '../ioredis/results.js'
import type { Deliver, Send, Stage, Status } from '../ioredis/stage.js'
import { isBusy } from '../server/exchange.js'
import type { LoadedScripts } from '../server/loaded-scripts.js'
import { Cursors, type ScanSettings } from './cursors.js'
import { Database, indexOf, selectedByTransaction } from './database.js'
import { Shutdown } from './shutdown.js'
import { membershipOf, type Transaction, Transactions, transactionOf, type Watch, watchOf } from './transactions.js'

export interface SessionParts {
  readonly redis: Adapter
  readonly clock: Clock
  readonly commands: () => CommandTable
  /** Whether the client follows the master, so that its connections have a label. */
  readonly isLabeled?: boolean | undefined
  readonly scans?: ScanSettings | undefined
  /**
   * Defined for a client with sentinels. Its next connection gets these, it drops a command that times out before it is
   * written, and it discards a MULTI that has timed out. Any other client does as ioredis does.
   */
  readonly restored: { readonly scripts: LoadedScripts; readonly secrets: SecretsKeeper } | undefined
}

type Bound = Sendable & { database?: Database }

type SelectedBy = (error?: Error, reply?: unknown) => number | undefined

/** The database that a command of the application was issued for. */
export const databaseOf = (command: Bound): number | undefined => command.database?.index

const isOk = (reply: unknown): boolean => !(reply instanceof Error) && String(reply) === 'OK'

/** Whether a result shows that the server has executed its command, even if the reply is lost. */
const hasRun = (error: Error | undefined): boolean => !error || ('outcome' in error && error.outcome === 'executed')

/** Calls `apply` when the command's transaction has run or, outside of one, when its result `counts`. */
const whenExecuted = (command: Sendable, apply: () => void, counts: (error: Error | undefined) => boolean): void => {
  const transaction = transactionOf(command)
  if (transaction) {
    transaction.onExecuted ??= []
    transaction.onExecuted.push(apply)
  } else onResult(command, (error) => counts(error) && apply())
}

/**
 * The state that the application has established with its commands, as one uninterrupted connection would have it. A
 * command is bound to that state when it is issued. The server's answer then confirms or withdraws its change.
 */
export class Session implements Stage {
  readonly shutdown: Shutdown
  readonly transactions: Transactions
  readonly cursors: Cursors
  readonly #redis: Adapter
  readonly #restored: SessionParts['restored']
  readonly #isLabeled: boolean
  readonly #configuredName: string | undefined
  /** The subscriptions and blocking commands without a result, wherever they wait. */
  readonly #lasting = new Set<Sendable>()
  /** The commands without a result that may change the database. */
  readonly #selecting = new Set<Sendable>()
  #database: Database
  /** The database that the server has last confirmed, or else the configured one. */
  #confirmed: number
  #hasSelectedWhileOpening = false
  #isRenamed = false
  #isAltered = false
  #isWatchedOnServer = false
  /** `stuck` means that the server has refused the DISCARD or RESET which should have ended it. */
  #multiOnServer: 'none' | 'open' | 'stuck' = 'none'

  constructor({ redis, clock, commands, scans, restored, isLabeled = false }: SessionParts) {
    this.#redis = redis
    this.#restored = restored
    this.#isLabeled = isLabeled
    this.#confirmed = Number(redis.options.db ?? 0)
    this.#database = new Database(this.#confirmed)
    this.#configuredName = redis.options.connectionName
    this.shutdown = new Shutdown(clock)
    this.cursors = new Cursors(redis, scans)
    this.transactions = new Transactions((command) => changesData(commands(), command))
  }

  /** The database of a command that is issued now. Each SELECT makes a new object. */
  get database(): Database {
    return this.#database
  }

  get isOpen(): boolean {
    return this.shutdown.state === 'open'
  }

  /** Whether a command that is issued now would be queued by MULTI. */
  get isInMulti(): boolean {
    return this.transactions.open !== undefined || this.#multiOnServer === 'stuck'
  }

  /** Whether the main connection would execute an ordinary command that is issued now, and not queue or reject it. */
  get executesCommands(): boolean {
    return !this.isInMulti && !this.#redis.isResp2Subscriber
  }

  /** Whether the server watches keys for the application, going by its replies on the current connection. */
  get isWatchedOnServer(): boolean {
    return this.#isWatchedOnServer
  }

  /** Whether the application has a subscription, or has asked for one. */
  get isSubscribed(): boolean {
    return this.#redis.isSubscriber || [...this.#lasting].some((command) => specOf(command).subscription)
  }

  /** Whether a command may be waiting for data. */
  get isBlocked(): boolean {
    return [...this.#lasting].some((command) => specOf(command).mayBlock)
  }

  /** Whether the application has tried to change the user, the database, the name or another setting of the connection. */
  get isAltered(): boolean {
    return this.#isAltered
  }

  /** The options that commands have changed, as they were configured: a duplicate starts a session of its own. */
  get configured(): object {
    const name = this.#isRenamed ? { connectionName: this.#configuredName } : {}
    return { ...this.#restored?.secrets.overridden, ...name }
  }

  issue(command: Bound, stream: unknown, next: Send): unknown {
    const { changesSession, mayBlock, runsScript, subscription } = specOf(command)
    command.database = this.#database
    if (changesSession || this.transactions.isUnderWay) this.#record(command, stream)
    if (runsScript) this.#restored?.scripts.used(command.args[0])
    if (mayBlock || subscription === 'subscribe') {
      this.#lasting.add(command)
      onSettled(command, () => this.#lasting.delete(command))
    }
    return next(command, stream)
  }

  reply(item: Item, reply: unknown, next: Deliver): void {
    const { command } = item
    if (!specOf(command).changesSession) next(item, reply)
    else if (isBusy(reply) && this.#restoresDatabase(command)) {
      // Later commands would run in the wrong database. After a ReplyError, ioredis would also reconnect to that one.
      this.#redis.destroySocket()
      next(item, new Error((reply as Error).message))
    } else {
      this.#answered(command, reply)
      next(item, this.#isLabeled && isDefaultName(command, reply) ? null : reply)
    }
  }

  status(status: Status): void {
    this.shutdown.statusChanged(status)
    if (status === 'closing') this.#endedOnServer()
    if (status === 'end') this.transactions.reset()
    if (status !== 'ready' || !this.#hasSelectedWhileOpening) return
    // ioredis takes a SELECT that it has only queued for done, and would send the commands before it to the wrong database.
    this.#hasSelectedWhileOpening = false
    this.#redis.transmit(ownCommand('select', [this.#redis.database]))
  }

  /** Gives up a transaction of which a part is lost, and with it the SELECT commands that it has queued. */
  break(transaction: Transaction): void {
    this.transactions.break(transaction)
    if (transaction.selects) this.#correctDatabase()
  }

  #record(command: Sendable, stream: unknown): void {
    const { name, scans, altersConnection } = specOf(command)
    if (this.#redis.status === 'end') return
    if (name === 'quit') this.shutdown.quit(command)
    const isHandshake = this.#redis.isHandshake(command, stream)
    if (!isHandshake) {
      this.#bind(command)
      this.#isAltered ||= altersConnection || (name === 'client' && !isClientQuery(command))
    }
    if (name === 'client' && this.#isLabeled) this.#label(command, isHandshake)
    if (scans) this.cursors.guard(command, stream !== undefined)
    else if (name === 'select' && !isHandshake) this.#select(command)
    else if (name === 'reset') this.#changeDatabase(command, 0, (error) => (error ? undefined : 0))
    else if (name === 'script' || name === 'eval' || name === 'eval_ro') this.#cacheScript(command, name)
    else if (name === 'auth' && !transactionOf(command)) this.#authenticate(command)
    else if (name === 'client') this.#rename(command)
  }

  #answered(command: Sendable, reply: unknown): void {
    const { name, control } = specOf(command)
    const hasFailed = reply instanceof Error
    if (control === 'end' || control === 'reset') {
      // Even a failed EXEC ends its transaction. Without MULTI, it leaves a WATCH in place.
      if (!hasFailed || (name === 'exec' && !reply.message.includes('without MULTI'))) this.#endedOnServer()
      else if (this.#multiOnServer === 'open') this.#multiOnServer = 'stuck'
    } else if (name === 'select' && hasFailed) this.#selectFailed(command)
    // Inside MULTI, UNWATCH and SELECT reply QUEUED.
    else if (!isOk(reply)) return
    else if (control === 'multi') this.#multiOnServer = 'open'
    else if (control === 'watch' || control === 'unwatch') this.#isWatchedOnServer = control === 'watch'
    else if (name === 'select') {
      const { open } = this.transactions
      // Without sentinels, a connection that replaces one with an open MULTI starts in the database that was queued.
      const transaction = transactionOf(command) ?? (!this.#restored && open?.commands[0]?.isSettled && open)
      if (transaction) transaction.selected = indexOf(command.args)
    }
  }

  /** Whether this is a SELECT that a client with sentinels has sent by itself, so that no caller sees it fail. */
  #restoresDatabase(command: Bound): boolean {
    if (!this.#restored || specOf(command).name !== 'select') return false
    return command.database === undefined || this.#redis.isHandshake(command, undefined)
  }

  #endedOnServer(): void {
    this.#isWatchedOnServer = false
    this.#multiOnServer = 'none'
  }

  /** The handshake selects a database that no server has confirmed yet. If that fails, the connection is left on database 0. */
  #selectFailed(command: Sendable): void {
    const redis = this.#redis
    const { database } = redis
    if (this.#confirmed === database || !redis.isHandshake(command, undefined)) return
    redis.transmit(ownCommand('select', [this.#confirmed]))
    redis.database = database
  }

  #bind(command: Sendable): void {
    const role = this.transactions.issue(command)
    const transaction = transactionOf(command) as Transaction
    if (role === 'watch') this.#confirmWatch(command, watchOf(command) as Watch)
    else if (role === 'begin') this.#confirmMulti(command, transaction)
    else if (role === 'end') this.#end(transaction, command)
  }

  #end(transaction: Transaction, end: Sendable): void {
    const { onExecuted } = transaction
    this.#selectWith(transaction, end)
    if (!onExecuted) return
    onResult(end, (error, reply) => {
      if (error ? hasRun(error) : Array.isArray(reply)) for (const apply of onExecuted) apply(reply)
    })
  }

  #confirmWatch(command: Sendable, watch: Watch): void {
    let hasFailed = false
    onResult(command, (error) => {
      // A WATCH that was written may have taken effect. If its connection is lost, the next EXEC must not run.
      if (hasFailed || !error || (!isReplyError(error) && (watch.connection || this.#willStillRun(command)))) return
      hasFailed = true
      this.transactions.watchFailed(watch)
    })
  }

  #confirmMulti(multi: Sendable, transaction: Transaction): void {
    onResult(multi, (error) => {
      if (!error || transaction !== this.transactions.open || this.#willStillRun(multi)) return
      // The commands that are issued before the caller can know still belong to the transaction.
      queueMicrotask(() => {
        if (this.transactions.multiFailed(transaction))
          this.#selectWith(transaction, transaction.commands.at(-1) as Sendable)
      })
    })
  }

  /** ioredis itself sends a command even after it has timed out. */
  #willStillRun(command: Sendable): boolean {
    return this.#restored === undefined && this.#redis.queues.all.some((item) => item.command === command)
  }

  #select(command: Sendable): void {
    const index = indexOf(command.args)
    const transaction = transactionOf(command)
    this.#hasSelectedWhileOpening ||= this.#redis.status === 'connect'
    if (transaction === undefined) {
      // A SELECT that timed out, or lost its connection, still counts once ioredis has taken it over.
      const counts = (error: Error | undefined) => !error || (!isReplyError(error) && this.#redis.database === index)
      this.#changeDatabase(command, index, (error) => (counts(error) ? index : undefined))
    } else if (index !== undefined) transaction.selects = [...(transaction.selects ?? []), index]
  }

  /** Binds later commands to the database that a transaction has left selected when `last` has its result. */
  #selectWith(transaction: Transaction, last: Sendable): void {
    const { selects } = transaction
    if (!selects) return
    const requested = specOf(last).name === 'exec' ? selects.at(-1) : undefined
    this.#changeDatabase(last, requested, (_, reply) => selectedByTransaction(selects, reply) ?? transaction.selected)
  }

  /** Binds later commands to the database that `command` turns out to select. A reply after a timeout corrects it. */
  #changeDatabase(command: Sendable, requested: number | undefined, selected: SelectedBy): void {
    const { socket } = this.#redis
    const previous = this.#database
    const next = new Database(requested, previous)
    const settle = (index: number | undefined): void => {
      if (index === undefined) next.inherit(previous)
      else next.settle(index)
      this.#confirmed = index ?? this.#confirmed
      this.#selecting.delete(command)
      if (index !== undefined && specOf(command).name === 'select') return
      // A reconnection cannot wait for the SELECT commands ahead of this one, because it resends them.
      for (const moment of [Promise.resolve(), next.known]) void moment.then(() => this.#correctDatabase(socket))
    }
    this.#database = next
    this.#selecting.add(command)
    if (command.isSettled) settle(selected())
    onResult(command, (error, reply) => {
      // A connection that was opened in the meantime has selected the refused database already.
      if (this.#restored && isBusy(error) && socket !== this.#redis.socket) this.#redis.destroySocket()
      if (!command.isSettled || !error || isReplyError(error) || hasRun(error)) settle(selected(error, reply))
    })
  }

  /** ioredis believes every SELECT that it has sent, even a discarded one, and would reconnect and resend to that database. */
  #correctDatabase(issuedOn: unknown = this.#redis.socket): void {
    const [redis, { open }, { expected }] = [this.#redis, this.transactions, this.#database]
    const items = redis.queues.all
    // ioredis must not count on a SELECT that is still held, because the commands ahead of it may be held too.
    const isHeld = items.filter(({ command }) => this.#selecting.has(command)).length < this.#selecting.size
    if (!isHeld && (!open?.selects || open.isBroken) && redis.database !== expected) {
      // A connection that was opened in the meantime has selected the wrong database already.
      if (issuedOn !== redis.socket && !open) void redis.send(ownCommand('select', [expected]))
      redis.database = expected
    }
    for (const item of items) {
      const { database }: Bound = item.command
      if (database && !transactionOf(item.command)) Object.assign(item, { select: database.expected })
    }
  }

  /** Waits for the reply: a new connection must not find the effect of a command that is still held. */
  #cacheScript(command: Sendable, name: string): void {
    const scripts = this.#restored?.scripts
    if (!scripts) return
    const apply = () => scripts.executed(command)
    // The server caches a script that fails while it runs, too.
    whenExecuted(command, apply, (error) => hasRun(error) || (name !== 'script' && isReplyError(error)))
  }

  #authenticate(command: Sendable): void {
    const redis = this.#redis
    const secrets = this.#restored?.secrets
    const args = command.args.map(String)
    // The handshake sends what the connection already has on record.
    if (!secrets || args.join('\n') === [redis.auth].flat().join('\n')) return
    const [password = '', username] = args.reverse()
    onResult(command, (error) => {
      if (error) return
      secrets.override(redis.options, { username, password })
      redis.auth = authOf(redis.options)
    })
  }

  /** Adds the label to the handshake, and keeps it out of a transaction's replies. */
  #label(command: Sendable, isHandshake: boolean): void {
    if (isHandshake) tagLibrary(command)
    const member = membershipOf(command)
    if (!member) return
    const index = member.position - 1
    member.transaction.onExecuted ??= []
    member.transaction.onExecuted.push((replies) => {
      if (Array.isArray(replies) && isDefaultName(command, replies[index])) replies[index] = null
    })
  }

  #rename(command: Sendable): void {
    const { status, options } = this.#redis
    if (!this.#restored || String(command.args[0]).toLowerCase() !== 'setname') return
    const connectionName = String(command.args[1])
    if (status !== 'ready' && connectionName === options.connectionName) return
    const apply = (): void => {
      this.#isRenamed = true
      Object.assign(options, { connectionName })
    }
    whenExecuted(command, apply, (error) => !error)
  }
}

/** Whether a CLIENT command only reads, or only concerns other connections. */
const isClientQuery = ({ args }: Sendable): boolean =>
  /^(?:id|info|list|getname|kill|unblock|pause|unpause|getredir)$/i.test(String(args[0]))
