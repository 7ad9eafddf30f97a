import { Buffer } from 'node:buffer'
import { sep } from 'node:path'
import IORedisCommand from 'ioredis/built/Command.js'
import { optimizeErrorStack, toArg } from 'ioredis/built/utils/index.js'
import asCallback from 'standard-as-callback'
import { hasFakeTimers, systemClock } from '../base/clock.js'
import { shortLived } from '../base/short-lived.js'
import { namedKeys } from '../commands/keys.js'
import { type Call, type Spec, specOf } from '../commands/spec.js'
import type { Resend } from '../options/types.js'
import { BinaryEncoding, encodeText } from './encoder.js'
import { copyIfBuffer } from './method-arguments.js'
import { type Timeout, Timeouts } from './timeouts.js'

/** A command as it is written to a socket. */
export type Data = string | Uint8Array

export type Listener = (error: Error | undefined, reply?: unknown) => void

export type Callback = (error?: Error | null, value?: unknown) => void

/** A client, a view of one, or a pipeline. */
export interface CommandSender {
  sendCommand(command: Sendable, stream?: unknown): unknown
}

/** Takes the bytes of a command in place of the socket. */
export interface CommandWriter {
  write(command: Sendable, data: Data): void
}

/** A script of `defineCommand`. */
export interface CommandScript {
  readonly lua: string
  readonly sha: string
  /** The sockets to which it has been written as EVAL. */
  readonly loadedOn: WeakSet<object>
}

/** A query that leaves in the same socket write as a command, directly behind it. It is in none of ioredis' queues. */
export interface FollowUp {
  /** Is called whenever the command is written. Returns the encoded query, or `undefined` to leave it out. */
  encode(socket: object): string | undefined
  /** Takes the reply to the query that was encoded last; `undefined` if that was left out. */
  readonly receive: ((reply: unknown) => void) | undefined
}

type Marks =
  'followUp' | 'isIssued' | 'isOwn' | 'isQuery' | 'isRouted' | 'hasOvertaken' | 'isShared' | 'resend' | 'pipelineIndex'

/** What the stages use of a {@link Command}. One that ioredis or the application has built gains the marks when it is sent. */
export interface Sendable extends Call, Partial<Pick<Command, Marks | 'setReplyContext'>> {
  readonly promise: Promise<unknown>
  readonly isSettled?: boolean
  readonly isResolved?: boolean
  getKeys(): Array<string | Buffer>
  setTimeout?(ms: number, createError: () => Error): void
  /** Takes a reply as the server sends it, with its strings as Buffers or as text. */
  resolve(reply: unknown): void
  reject(error: Error): void
}

/** A command in one of ioredis' queues. */
export interface Item {
  readonly command: Sendable
  /** The pipeline that it belongs to. */
  readonly stream?: unknown
  /** The database that it is meant for. */
  readonly select?: number
}

/** An {@link Item} that this package has written. It is a class for the reason that `base/short-lived.ts` gives. */
export class WrittenItem implements Item {
  readonly command: Sendable
  readonly stream: unknown
  readonly select: number
  /** unmarked/trailing-role.ts */
  roleSentAt: unknown
  offsetBehind: number | undefined

  constructor(command: Sendable, stream: unknown, select: number) {
    this.command = command
    this.stream = stream
    this.select = select
  }
}

/** The members of ioredis' `Command` that ours inherits, or calls. */
interface InheritedCommand {
  getKeys(): Array<string | Buffer>
  setReplyContext(context: unknown): void
  toWritable(socket: object): Data
  transformReply(reply: unknown): unknown
  setTimeout(ms: number, createError?: () => Error): void
  extendTimeout(ms: number, createError?: () => Error): void
  _iterateKeys(transform: (key: string | Buffer) => string | Buffer): void
  _clearTimers(): void
  _commandTimeoutTimer?: NodeJS.Timeout
  _blockingTimeoutTimer?: NodeJS.Timeout
}

interface Transformers {
  readonly argument: Record<string, ((args: unknown[]) => unknown[]) | undefined>
  readonly reply: Record<string, ((reply: unknown, context: object) => unknown) | undefined>
}

// The packed client reaches a default import through a slow accessor, so the path of a command uses this constant.
export const BaseCommand: typeof IORedisCommand = IORedisCommand

const inherited = BaseCommand.prototype as unknown as InheritedCommand

/** The functions of `setArgumentTransformer()` and `setReplyTransformer()`, by command name. */
export const transformers = (): Transformers => (BaseCommand as unknown as { _transformer: Transformers })._transformer

const timeouts = new Timeouts(systemClock)

const IOREDIS_FOLDER = `${sep}ioredis${sep}built${sep}`

const ignore = (): void => {}

/** This is ioredis' test for a script that has to be sent again. */
export const mentionsNoScript = ({ message }: Error): boolean => message.includes('NOSCRIPT')

const timedOut = (): Error => new Error('Command timed out')

/**
 * The command object of this package. It is an instance of ioredis' `Command`, whose constructor it does not call: that
 * costs as much as the rest of a command's path. Every property that a stage sets is declared here, so that all commands
 * have one shape. A property whose type belongs to a higher layer is `unknown`, and its comment names the owner.
 */
export class Command implements Sendable {
  declare getKeys: InheritedCommand['getKeys']
  declare setReplyContext: InheritedCommand['setReplyContext']
  declare _iterateKeys: InheritedCommand['_iterateKeys']
  declare _clearTimers: InheritedCommand['_clearTimers']
  declare _commandTimeoutTimer?: NodeJS.Timeout
  declare _blockingTimeoutTimer?: NodeJS.Timeout

  // These are ioredis' own.
  name: string
  /** Strings and Buffers. */
  args: unknown[]
  replyEncoding: string | null | undefined
  callback: Callback | undefined
  promise!: Promise<unknown>
  isSettled = false
  /** Whether it was settled with a successful reply. */
  isResolved = false
  bufferMode = false
  isReadOnly = false
  inTransaction = false
  isTraced = false
  protocol = 2
  replyMapping = 'legacy'
  errorStack: { readonly stack?: string } | undefined
  pipelineIndex: number | undefined
  keys: unknown

  /** See `specOf()`. */
  spec: Spec | undefined
  /** See `keepBytes()`. */
  kept: BinaryEncoding | undefined

  // These lead to its result.
  private resolvePromise: (value: unknown) => void = ignore
  private rejectPromise: (error: Error) => void = ignore
  private patchedResolve: ((reply: unknown) => void) | undefined
  private patchedReject: ((error: Error) => void) | undefined
  private timeout: Timeout | undefined
  /** Gets the result that the promise gets, but at once. With a collector, a rejection never counts as unhandled. */
  collector: Listener | undefined
  /** They get each reply or error before it takes effect. See `onResult()`. */
  listeners: Listener[] | undefined
  /** Defined for a script of `defineCommand`. */
  script: CommandScript | undefined
  /** The socket, or the `scriptCache`, for which that script was last written. */
  private scriptSocket: object | undefined

  // These apply to its next write only. See `prepareWrite()`.
  writer: CommandWriter | undefined
  /** It is written with this name and these arguments. It keeps its own, which another connection may write too. */
  form: Call | undefined
  /** A script is written as EVAL unless it was written with this object before. It is otherwise the socket. */
  scriptCache: object | undefined

  // These belong to the stages.
  /** The stages have seen its issue, so ioredis is resending it if it passes `sendCommand()` again. */
  isIssued = false
  /** The client sends it for its own purposes. Tracers do not see it, and `commandTimeout` does not apply. */
  isOwn = false
  /** It is an own command of the cache. */
  isQuery = false
  /** Its node has been chosen, whatever `readFrom` says. */
  isRouted = false
  /** Its reply is delivered ahead of those of earlier commands. */
  hasOvertaken = false
  /** Other commands wait for its reply, so it is sent even if its own caller gives up. */
  isShared = false
  /** The rule that `with()` has given it. */
  resend: Resend | undefined
  followUp: FollowUp | undefined
  /** session/session.ts */
  database: unknown
  /** session/transactions.ts */
  membership: unknown
  watch: unknown
  /** delivery/history.ts */
  history: unknown
  /** writes/tracker.ts */
  repliedBy: unknown
  /** writes/marker-evidence.ts */
  position: unknown
  markedBefore: unknown
  offset: unknown
  isConfirmed: unknown
  /** durable/exactly-once.ts */
  doubt: unknown
  /** reads/read.ts */
  route: unknown
  /** cache/reader.ts */
  fill: unknown
  leader: unknown
  stamp: unknown

  /** Takes over `args`, and converts those that are neither strings nor Buffers. */
  constructor(name: string, args: unknown[], replyEncoding?: string | null, callback?: Callback) {
    this.name = name
    this.spec = specOf(this)
    this.args = args
    this.replyEncoding = replyEncoding
    this.callback = callback
    for (let index = 0; index < args.length; index++) {
      const arg = args[index]
      if (typeof arg === 'string') continue
      if (arg instanceof Buffer) this.bufferMode = true
      else args[index] = toArg(arg)
    }
    this.initPromise()
  }

  initPromise(): void {
    this.isSettled = this.isResolved = false
    this.patchedResolve = this.patchedReject = this.timeout = undefined
    this.promise = new Promise((resolve, reject) => {
      this.resolvePromise = resolve
      this.rejectPromise = reject
    })
    if (this.callback) void asCallback(this.promise, this.callback)
  }

  /** Tracers replace `resolve` and `reject`, and call the originals without `this`. */
  get resolve(): (reply: unknown) => void {
    return this.patchedResolve ?? ((reply) => this.takeReply(reply))
  }

  set resolve(resolve: (reply: unknown) => void) {
    this.patchedResolve = resolve
  }

  get reject(): (error: Error) => void {
    return this.patchedReject ?? ((error) => this.takeError(error))
  }

  set reject(reject: (error: Error) => void) {
    this.patchedReject = reject
  }

  /** Whether its reply may be decoded as text. A patch of `resolve` or `transformReply` expects Buffers, as in ioredis. */
  get wantsText(): boolean {
    return this.replyEncoding === 'utf8' && this.patchedResolve === undefined && this.transformReply === transformReply
  }

  transformReply(reply: unknown): unknown {
    const { name, replyEncoding, protocol, replyMapping } = this
    // ioredis converts Buffers, and knows which transformers apply to a name in upper case.
    const isDecoded = !(replyEncoding && hasBuffer(reply)) && specOf(this).name === name
    if (!isDecoded) return inherited.transformReply.call(this, reply)
    const transform = transformers().reply[name]
    return transform ? transform(reply, { commandName: name, protocol, replyMapping }) : reply
  }

  toWritable(socket: object): Data {
    return write(this, socket, this.encode)
  }

  private encode(socket: object): Data {
    if (this.script) this.chooseEval(this.script, socket)
    if (!this.bufferMode) return encodeText(this.name, this.args as string[])
    return (this.kept?.matches(this) ? this.kept : new BinaryEncoding(this)).bytes
  }

  /** As in ioredis, a script is written as EVAL the first time on a socket, and as EVALSHA from then on. */
  private chooseEval({ lua, sha, loadedOn }: CommandScript, socket: object): void {
    this.scriptSocket = socket
    if (!loadedOn.has(socket)) {
      loadedOn.add(socket)
      this.name = 'eval'
      this.args[0] = lua
    } else if (this.name === 'eval') {
      this.name = 'evalsha'
      this.args[0] = sha
    }
  }

  /** Starts `commandTimeout`, unless it is running. */
  setTimeout(ms: number, createError: () => Error = timedOut): void {
    if (this.timeout || this._commandTimeoutTimer || this.isSettled) return
    // An application's test expects its fake timers to end the command.
    if (hasFakeTimers()) inherited.setTimeout.call(this, ms, createError)
    else this.timeout = timeouts.start(this, ms, createError)
  }

  /** ioredis calls this during a maintenance. */
  extendTimeout(ms: number, createError: () => Error = timedOut): void {
    const { timeout } = this
    if (timeout?.list) {
      timeouts.cancel(timeout)
      this.timeout = timeouts.start(this, Math.max(ms, Math.ceil(timeouts.remainingMs(timeout))), createError)
    } else inherited.extendTimeout.call(this, ms, createError)
  }

  private takeReply(reply: unknown): Promise<unknown> {
    if (this.listeners) for (const listener of this.listeners) listener(undefined, reply)
    let value: unknown
    try {
      value = this.transformReply(reply)
    } catch (error) {
      this.reject(error as Error)
      return this.promise
    }
    this.isResolved = true
    if (this.markSettled()) {
      this.resolvePromise(value)
      this.collector?.(undefined, value)
    }
    return this.promise
  }

  private takeError(error: Error): void {
    if (this.listeners) for (const listener of this.listeners) listener(error)
    if (this.scriptSocket && mentionsNoScript(error)) this.script?.loadedOn.delete(this.scriptSocket)
    if (!this.markSettled()) return
    if (this.errorStack?.stack) optimizeErrorStack(error, this.errorStack.stack, IOREDIS_FOLDER)
    if (this.collector) this.promise.catch(ignore)
    this.rejectPromise(error)
    this.collector?.(error)
  }

  /** Returns whether this is its first result. A reply still arrives after a timeout. */
  private markSettled(): boolean {
    if (this.isSettled) return false
    this.isSettled = true
    if (this.timeout) timeouts.cancel(this.timeout)
    this._clearTimers()
    return true
  }
}

Object.setPrototypeOf(Command.prototype, inherited)
Object.defineProperty(Command.prototype, 'constructor', { value: IORedisCommand })

const { transformReply, toWritable } = Command.prototype

const hasBuffer = (reply: unknown): boolean => {
  if (typeof reply !== 'object' || reply === null) return false
  if (reply instanceof Buffer) return true
  const elements: unknown[] = Array.isArray(reply) ? reply : Object.values(reply)
  for (let index = 0; index < elements.length; index++) if (hasBuffer(elements[index])) return true
  return false
}

/** A command that ioredis has built has the members of ours that ioredis declares, and can take the others. */
export const inside = (command: Sendable): Command => command as Command

/**
 * Replaces the caller's Buffers with copies, because a connected ioredis lets the caller refill them after the call. The copies
 * are views of the encoded command, so writing it needs no further one.
 */
export const keepBytes = (sendable: Sendable): void => {
  const command = inside(sendable)
  if (!command.bufferMode || command.kept) return
  // Any other command encodes itself.
  if (sendable instanceof Command) command.kept = new BinaryEncoding(command)
  command.args = command.kept?.args.slice() ?? command.args.map(copyIfBuffer)
  // ioredis remembers the keys that it has looked up.
  command.keys = undefined
}

const append = (data: Data, text = ''): Data =>
  typeof data === 'string' ? data + text : Buffer.concat([data, Buffer.from(text)])

/** Encodes a command, and uses up what was set for this write. */
const write = (command: Command, socket: object, encode: (this: Command, socket: object) => Data): Data => {
  const { writer, form, scriptCache } = command
  command.writer = command.form = command.scriptCache = undefined
  const data = form
    ? inherited.toWritable.call({ ...form, bufferMode: command.bufferMode }, socket)
    : encode.call(command, scriptCache ?? socket)
  if (writer === undefined) return command.followUp ? append(data, command.followUp.encode(socket)) : data
  writer.write(command, data)
  return ''
}

const wrappers = new WeakSet<object>()

/** Returns the properties that apply to a command's next write. A `toWritable()` that is not ours is taught to use them. */
export const prepareWrite = (sendable: Sendable): Pick<Command, 'writer' | 'form' | 'scriptCache' | 'followUp'> => {
  const command = inside(sendable)
  const encode = command.toWritable
  if (encode !== toWritable && !wrappers.has(encode)) {
    command.toWritable = shortLived((socket: object) => write(command, socket, encode))
    wrappers.add(command.toWritable)
  }
  return command
}

/** A command that the client sends for its own purposes. Its rejection is never reported as unhandled. */
export const ownCommand = (name: string, args: readonly unknown[] = []): Sendable => {
  const command = new Command(name, [...args])
  command.collector = ignore
  command.isOwn = command.isIssued = true
  return command
}

/** An own command of the cache. `done` gets its result in the order of the replies. */
export const query = (name: string, args: readonly unknown[], done: Listener): Sendable => {
  const command = inside(ownCommand(name, args))
  command.isQuery = true
  command.collector = done
  return command
}

/** An unsettled copy of a command, which the client sends as its own. It has no callback and no caller. */
export const copyOf = (command: Sendable): Sendable => {
  const { toWritable: _, ...fields } = inside(command)
  const caller = { callback: undefined, collector: undefined, listeners: undefined }
  const copy: Command = Object.create(Object.getPrototypeOf(command))
  Object.assign(copy, fields, caller, { history: undefined, isOwn: true, args: [...command.args] })
  copy.initPromise()
  copy.promise.catch(ignore)
  return copy
}

/** The size of a command's arguments, with one byte for each character. */
export const sizeOf = ({ args }: Call): number =>
  args.reduce<number>((sum, arg) => sum + (arg instanceof Uint8Array ? arg.length : String(arg).length), 0)

/** Shorter arguments are not worth a new array. */
const LARGE_VALUE = 1024

/** Frees the large values of a command that has its result and only waits for its reply. It keeps the keys. */
export const releaseValues = (command: Sendable): void => {
  const isLarge = (arg: unknown): boolean => ((arg as { length?: number } | undefined)?.length ?? 0) > LARGE_VALUE
  if (!command.args.some(isLarge)) return
  const keys: readonly unknown[] = namedKeys(command)
  // A view would keep the whole encoded command alive.
  const args = command.args.map((arg, index) =>
    index > 0 && isLarge(arg) && !keys.includes(arg) ? '' : copyIfBuffer(arg),
  )
  // The command must never be written without its values.
  Object.assign(command, { args, keys: undefined, kept: undefined, toWritable: () => 'PING\r\n' })
}

/** Takes a command out of its pipeline. ioredis writes a pipeline only when it has all of its commands. */
export const detach = ({ command, select }: Item): Item => {
  command.pipelineIndex = undefined
  return select === undefined ? { command } : { command, select }
}

/** Whether a command may be resolved with text in place of Buffers. */
export const wantsText = (command: Sendable): boolean => inside(command).wantsText === true

/** Whether the cache keeps the reply of a command, or has sent it for itself. */
export const servesCache = (command: Sendable): boolean => Boolean(inside(command).fill || command.isQuery)

/** How ioredis decodes the strings of a command's reply; nothing if it returns Buffers. */
export const encodingOf = (command: Sendable): string | null | undefined => inside(command).replyEncoding

/** Keeps `blockingTimeout` from resolving a command with `null` after the server has served it. */
export const stopBlockingTimeout = (command: Sendable): void => {
  clearTimeout(inside(command)._blockingTimeoutTimer)
  Object.assign(command, { setBlockingTimeout: () => {} })
}
