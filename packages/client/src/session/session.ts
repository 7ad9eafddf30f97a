import type { Clock } from '../base/clock.js'
import { commandsThat } from '../commands/traits.js'
import { serverOf } from '../connection/server-identity.js'
import { authOf } from '../credentials/log-on.js'
import type { SecretsKeeper } from '../credentials/secrets-keeper.js'
import { hook, type Internals, type Sendable } from '../ioredis/internals.js'
import { onReply } from '../ioredis/on-reply.js'
import { isOfHandshake } from '../ioredis/own-command.js'
import { ReadyHandler } from '../ioredis/ready-handler.js'
import type { LoadedScripts } from '../server/loaded-scripts.js'
import { Cursors } from './cursors.js'
import { Database, indexOf, selectedByTransaction } from './database.js'
import { Shutdown } from './shutdown.js'

const NAMES = ['select', 'multi', 'exec', 'discard', 'reset', 'script', 'eval', 'eval_ro', 'auth', 'client', 'quit']
const SESSION_COMMANDS: ReadonlySet<string> = new Set([...NAMES, ...commandsThat('scans')])

/** The one question that every command is asked. */
export const changesSession = (name: string): boolean => SESSION_COMMANDS.has(name.toLowerCase())

export interface SessionParts {
  readonly redis: Internals
  readonly clock: Clock
  /** Both are `undefined` for a client without sentinels, which reconnects as ioredis does. */
  readonly scripts: LoadedScripts | undefined
  readonly secrets: SecretsKeeper | undefined
}

const isReplyError = (error: Error | undefined): boolean => error?.name === 'ReplyError'

/**
 * What a program has established on its client, in the order in which it issued its commands: the state that one
 * connection to a master that stays would have. Every connection of the client takes its state from here.
 */
export class Session {
  readonly shutdown: Shutdown
  readonly cursors: Cursors = new Cursors(() => serverOf(this.#parts.redis.stream))
  readonly #parts: SessionParts
  readonly #readyHandler: ReadyHandler
  readonly #configuredName: string | undefined
  #isRenamed = false
  #database: Database
  /** What has been issued since MULTI and takes effect with EXEC; `undefined` outside MULTI. */
  #queued: { readonly selects: number[]; readonly scriptEffects: Array<() => void> } | undefined

  constructor(parts: SessionParts) {
    const { redis, clock } = parts
    this.#parts = parts
    this.#database = new Database(Number(redis.options.db ?? 0))
    this.#configuredName = redis.options.connectionName
    this.shutdown = new Shutdown(clock)
    this.#readyHandler = new ReadyHandler(redis)
    hook(redis, 'setStatus', (base, status, argument) => {
      base(status, argument)
      this.shutdown.statusChanged(status)
      if (status === 'end') this.#queued = undefined
    })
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
    return this.#queued !== undefined
  }

  /** The options that commands have changed, as they were configured: a duplicate starts a session of its own. */
  get configured(): object {
    return { ...this.#parts.secrets?.overridden, ...(this.#isRenamed ? { connectionName: this.#configuredName } : {}) }
  }

  /** Records a command for which {@link changesSession} holds. Commands pass again when they are resent. */
  issue(command: Sendable, stream: unknown): void {
    if (command.isInSession) return
    command.isInSession = true
    if (this.#readyHandler.hasIssued(command) || this.#parts.redis.status === 'end') return
    const name = command.name.toLowerCase()
    switch (name) {
      case 'select':
        if (!isOfHandshake(this.#parts.redis, command, stream)) this.#select(command)
        break
      case 'multi':
        this.#queued ??= { selects: [], scriptEffects: [] }
        break
      case 'exec':
      case 'discard':
        this.#endTransaction(command)
        break
      case 'reset':
        this.#queued = undefined
        this.#changeDatabase(command, (error) => (error ? undefined : 0))
        break
      case 'script':
      case 'eval':
      case 'eval_ro':
        this.#cacheScript(command, name)
        break
      case 'scan':
      case 'hscan':
      case 'sscan':
      case 'zscan':
        this.cursors.guard(command)
        break
      case 'auth':
        this.#authenticate(command)
        break
      case 'client':
        this.#rename(command)
        break
      case 'quit':
        this.shutdown.quit(command, stream !== undefined)
        break
    }
  }

  #select(command: Sendable): void {
    const index = indexOf(command.args)
    if (this.#queued) {
      if (index !== undefined) this.#queued.selects.push(index)
      return
    }
    // A SELECT that timed out, or lost its connection, still counts once ioredis has taken it over.
    const wasTaken = () => this.#parts.redis.condition?.select === index
    this.#changeDatabase(command, (error) => (!error || (!isReplyError(error) && wasTaken()) ? index : undefined))
  }

  #endTransaction(command: Sendable): void {
    const { selects = [], scriptEffects = [] } = this.#queued ?? {}
    this.#queued = undefined
    if (selects.length > 0) this.#changeDatabase(command, (_error, reply) => selectedByTransaction(selects, reply))
    if (scriptEffects.length === 0) return
    onReply(command, (_error, reply) => {
      if (Array.isArray(reply)) for (const apply of scriptEffects) apply()
    })
  }

  /** Binds later commands to the database that `command` turns out to select. */
  #changeDatabase(command: Sendable, selected: (error: Error | undefined, reply: unknown) => number | undefined): void {
    const previous = this.#database
    const next = new Database()
    this.#database = next
    onReply(command, (error, reply) => {
      const index = selected(error, reply)
      if (index === undefined) next.inherit(previous)
      else next.settle(index)
      if (index === undefined || command.name.toLowerCase() !== 'select') void next.known.then(() => this.#correct())
    })
  }

  /** ioredis believes every SELECT that it has sent, even a discarded one, and would reconnect to that database. */
  #correct(): void {
    const { condition } = this.#parts.redis
    const { index } = this.#database
    if (condition && index !== undefined && !this.#queued?.selects.length) condition.select = index
  }

  /** Waits for the reply: a new connection must not find the effect of a command that is still held. */
  #cacheScript(command: Sendable, name: string): void {
    const { scripts } = this.#parts
    if (!scripts) return
    const apply = () => (name === 'script' ? scripts.called(command.args) : scripts.evaluated(String(command.args[0])))
    if (this.#queued) this.#queued.scriptEffects.push(apply)
    else {
      // The server caches a script that fails while it runs, too.
      onReply(command, (error) => (!error || (name !== 'script' && isReplyError(error))) && apply())
    }
  }

  #authenticate(command: Sendable): void {
    const { redis, secrets } = this.#parts
    const args = command.args.map(String)
    // The handshake and the rotation of secrets send what the connection already has on record.
    const isOwn = args.join('\n') === [redis.condition?.auth].flat().join('\n')
    if (!secrets || this.isInMulti || isOwn) return
    const [password = '', username] = args.reverse()
    onReply(command, (error) => {
      if (error) return
      secrets.override(redis.options, { username, password })
      if (redis.condition) redis.condition.auth = authOf(redis.options)
    })
  }

  #rename(command: Sendable): void {
    const { redis, secrets } = this.#parts
    if (!secrets || this.isInMulti || String(command.args[0]).toLowerCase() !== 'setname') return
    const connectionName = String(command.args[1])
    if (redis.status !== 'ready' && connectionName === redis.options.connectionName) return
    onReply(command, (error) => {
      if (error) return
      this.#isRenamed = true
      Object.assign(redis.options, { connectionName })
    })
  }
}
