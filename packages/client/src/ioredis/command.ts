import { Command } from 'ioredis'
import { namedKeys } from '../commands/keys.js'
import { type Call, specOf } from '../commands/spec.js'
import type { Resend } from '../options/types.js'

/** The public part of ioredis' `Command`, and the marks that this package adds. */
export interface Sendable extends Call {
  readonly promise: Promise<unknown>
  pipelineIndex?: number | undefined
  readonly isSettled?: boolean
  /** Whether it was settled with a successful reply. */
  readonly isResolved?: boolean
  getKeys(): Array<string | Buffer>
  setTimeout?(ms: number, createError: () => Error): void
  setReplyContext?(context: unknown): void
  /** Takes a reply as the server sends it. */
  resolve(reply: unknown): void
  reject(error: Error): void
  /** The stages have seen its issue, so ioredis is resending it if it passes `sendCommand()` again. */
  isIssued?: boolean
  /** The client sends it for its own purposes. Tracers do not see it, and `commandTimeout` does not apply. */
  isOwn?: boolean
  /** Its node has been chosen, whatever `readFrom` says. */
  isRouted?: boolean
  /** Its reply is delivered ahead of those of earlier commands. */
  hasOvertaken?: boolean
  /** Other commands wait for its reply, so it is sent even if its own caller gives up. */
  isShared?: boolean
  /** The rule that `with()` has given it. */
  readonly resend?: Resend
}

/** A command in one of ioredis' queues. */
export interface Item {
  readonly command: Sendable
  /** The pipeline that it belongs to. */
  readonly stream?: unknown
  /** The database that it is meant for. */
  readonly select?: number
}

type Listener = (error: Error | undefined, reply?: unknown) => void

/** The rest of what is used of a `Command`. */
export interface CommandInternals extends Sendable {
  readonly isReadOnly?: boolean
  readonly replyEncoding?: string | null
  readonly bufferMode?: boolean
  readonly _blockingTimeoutTimer?: NodeJS.Timeout
  toWritable(socket: object): string | Buffer
  transformReply(reply: unknown): unknown
  initPromise(): void
  listeners?: Listener[]
}

const inside = (command: Sendable): CommandInternals => command as CommandInternals

/** A command that the client sends for its own purposes. Its rejection is never reported as unhandled. */
export const ownCommand = (name: string, args: readonly unknown[] = []): Sendable => {
  const command = new Command(name, [...args] as string[]) as unknown as Sendable
  command.promise.catch(() => {})
  command.isOwn = command.isIssued = true
  return command
}

/** An unsettled copy of a command, which the client sends as its own. It has no callback and no caller. */
export const copyOf = (command: Sendable): Sendable => {
  const { toWritable: _, ...fields } = inside(command)
  const ownState = { callback: undefined, history: undefined, listeners: undefined, isOwn: true }
  const copy: CommandInternals = Object.create(Object.getPrototypeOf(command))
  Object.assign(copy, fields, ownState, { args: [...command.args] })
  copy.initPromise()
  copy.promise.catch(() => {})
  return copy
}

/**
 * A command that does a part of another's work, with some of its arguments. It is traced, timed and retried like a command of
 * the application, but has no caller, so its reply is not transformed.
 */
export const partOf = (command: Sendable & { readonly database?: object }, args: readonly unknown[]): Sendable => {
  const { name, database, resend } = command
  const { replyEncoding, bufferMode } = inside(command)
  const part = new Command(name) as unknown as Sendable
  part.promise.catch(() => {})
  // The arguments have been prefixed and transformed already, which the constructor would repeat.
  return Object.assign(part, {
    args,
    replyEncoding,
    bufferMode,
    database,
    resend,
    isIssued: true,
    transformReply: unchanged,
  })
}

const unchanged = (reply: unknown): unknown => reply

const SETTLED: Promise<unknown> = Promise.resolve()

/** An own command with a callback in place of a promise, which costs a fraction of a `Command`. */
export class Query implements Sendable {
  readonly name: string
  /** Strings and Buffers. */
  readonly args: readonly unknown[]
  readonly promise: Promise<unknown> = SETTLED
  readonly bufferMode: boolean
  readonly isOwn = true
  readonly isIssued = true
  isSettled = false
  isResolved = false
  readonly #done: Listener

  constructor(name: string, args: readonly unknown[], done: Listener) {
    this.name = name
    this.args = args
    this.bufferMode = args.some(Buffer.isBuffer)
    this.#done = done
  }

  resolve(reply: unknown): void {
    this.#settle(undefined, reply)
  }

  reject(error: Error): void {
    this.#settle(error, undefined)
  }

  toWritable(socket: object): string | Buffer {
    return Command.prototype.toWritable.call(this, socket)
  }

  getKeys(): Array<string | Buffer> {
    const count = this.name.endsWith('ttl') ? 1 : this.name === 'client' ? 0 : undefined
    return this.args.slice(0, count) as Array<string | Buffer>
  }

  #settle(error: Error | undefined, reply: unknown): void {
    if (this.isSettled) return
    this.isSettled = true
    this.isResolved = error === undefined
    this.#done(error, reply)
  }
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
  const args = command.args.map((arg, index) => (index > 0 && isLarge(arg) && !keys.includes(arg) ? '' : arg))
  // The command must never be written without its values.
  Object.assign(command, { args, toWritable: () => 'PING\r\n' })
}

/** Whether an error is the server's reply, and not a timeout or a lost connection. */
export const isReplyError = (error: unknown): boolean => error instanceof Error && error.name === 'ReplyError'

/**
 * Calls `listener` just before a command is resolved or rejected, with the reply as the server sent it. Unlike `then()`,
 * this keeps the order of the replies and leaves an unhandled rejection unhandled. The listener is called again, with
 * `isSettled` set, if the reply arrives after a timeout.
 */
export const onResult = (command: Sendable, listener: Listener): void => {
  if (inside(command).listeners?.push(listener)) return
  const { resolve, reject } = command
  const listeners = [listener]
  inside(command).listeners = listeners
  command.resolve = (reply) => {
    for (const each of listeners) each(undefined, reply)
    return resolve.call(command, reply)
  }
  command.reject = (error) => {
    for (const each of listeners) each(error)
    reject.call(command, error)
  }
}

/** The same for the first result only. */
export const onSettled = (command: Sendable, listener: Listener): void =>
  onResult(command, (error, reply) => command.isSettled || listener(error, reply))

/** Calls `around` with each reply or error that a command gets. It has to call `settle`, which passes that on. */
export const aroundResult = (command: Sendable, around: (result: unknown, settle: () => void) => void): void => {
  const { resolve, reject } = command
  command.resolve = (reply) => around(reply, () => resolve.call(command, reply))
  command.reject = (error) => around(error, () => reject.call(command, error))
}

/** Passes a command's successful reply to its caller only when the promise that `until` returns, if any, has resolved. */
export const delayReply = (command: Sendable, until: () => Promise<void> | undefined): void => {
  const { resolve } = command
  command.resolve = (reply) => {
    const waiting = until()
    if (waiting) void waiting.then(() => resolve.call(command, reply))
    else resolve.call(command, reply)
  }
}

/** Takes a command out of its pipeline. ioredis writes a pipeline only when it has all of its commands. */
export const detach = ({ command, select }: Item): Item => {
  command.pipelineIndex = undefined
  return select === undefined ? { command } : { command, select }
}

/** The commands that a pipeline has collected, including its MULTI and EXEC once `exec()` has been called. */
export const commandsOf = (pipeline: object): readonly Sendable[] => (pipeline as { _queue: Sendable[] })._queue

/** How ioredis decodes the strings of a command's reply; nothing if it returns Buffers. */
export const encodingOf = (command: Sendable): string | null | undefined => inside(command).replyEncoding

/** What the caller of a command would get for a reply as the server sent it. */
export const transformed = (command: Sendable, reply: unknown): unknown =>
  inside(command).transformReply?.(reply) ?? reply

/** Keeps `blockingTimeout` from resolving a command with `null` after the server has served it. */
export const stopBlockingTimeout = (command: Sendable): void => {
  clearTimeout(inside(command)._blockingTimeoutTimer)
  Object.assign(command, { setBlockingTimeout: () => {} })
}

/** The class of a script of `defineCommand`, which identifies that script; `undefined` for every other command. */
export const definedScriptOf = (command: Sendable): object | undefined =>
  specOf(command).runsScript && command.constructor !== Command && command.name !== 'fcall'
    ? command.constructor
    : undefined

/**
 * ioredis writes a defined script as EVAL the first time that it sees a socket, and as EVALSHA from then on. With `cache`
 * in place of the socket, the next write of this command is an EVAL unless the script was written with `cache` before.
 */
export const writeScriptFor = (command: Sendable, cache: object): void => {
  const { toWritable }: CommandInternals = Object.getPrototypeOf(command)
  inside(command).toWritable = () => {
    inside(command).toWritable = toWritable
    return toWritable.call(command, cache)
  }
}

/** Has `send` write a command in another form. The command keeps its own, which another connection may write too. */
export const sendAs = (command: Sendable, { name, args }: Call, send: (command: Sendable) => unknown): void => {
  const { toWritable } = inside(command)
  const form = Object.create(command, { name: { value: name }, args: { value: args } })
  inside(command).toWritable = (socket) => Command.prototype.toWritable.call(form, socket)
  send(command)
  inside(command).toWritable = toWritable
}

export interface ScriptSource {
  readonly lua: string
  readonly sha: string
}

const scriptsByClass = new WeakMap<object, ScriptSource>()

/** The script of a command of `defineCommand`; `undefined` for every other command. */
export const definedSourceOf = (command: Sendable): ScriptSource | undefined => {
  const script = definedScriptOf(command)
  if (script === undefined || scriptsByClass.has(script)) return script && scriptsByClass.get(script)
  // A command puts the source into its first argument when it is first written to a socket, and the hash after that.
  const { toWritable }: CommandInternals = Object.getPrototypeOf(command)
  const [form, socket] = [Object.assign(Object.create(command), { args: [] }), {}]
  const written = (): string => toWritable.call(form, socket) && form.args[0]
  scriptsByClass.set(script, { lua: written(), sha: written() })
  return scriptsByClass.get(script)
}

/** The same, but only if `defineCommand` has declared the script `readOnly`. */
export const readOnlyScriptOf = (command: Sendable): ScriptSource | undefined =>
  inside(command).isReadOnly ? definedSourceOf(command) : undefined
