import { Buffer, constants } from 'node:buffer'
import type { RedisOptions } from 'ioredis'
import IORedisPipeline from 'ioredis/built/Pipeline.js'
import { type BatchOperationContext, traceBatch } from 'ioredis/built/tracing.js'
import asCallback from 'standard-as-callback'
import { arrayOf, shortLived } from '../base/short-lived.js'
import {
  type Callback,
  Command,
  type CommandSender,
  type Data,
  inside,
  keepBytes,
  type Listener,
  type Sendable,
} from './command.js'
import { commandMethod, withCommandMethods } from './methods.js'
import { isOriginal, isPipelinePatched } from './patches.js'

type Result = [error: Error | null, value?: unknown]

/** What a pipeline uses of its client. */
interface PipelineClient extends CommandSender {
  readonly options: RedisOptions
  readonly stream: { write(data: Data): unknown }
  readonly scriptsSet: object
  readonly addedBuiltinSet: ReadonlySet<string>
  _buildBatchContext(size: number): BatchOperationContext
}

/** The methods of ioredis' `Pipeline` that ours inherits, or calls. */
interface InheritedPipeline {
  addBatch(commands: unknown[]): void
  sendCommand(command: Sendable): unknown
  exec(callback?: Callback): Promise<Result[]>
}

const inherited = IORedisPipeline.prototype as unknown as InheritedPipeline

// ioredis' `Pipeline` overrides these two, and calls those that it has inherited.
const commander = Object.getPrototypeOf(inherited)
const queueMulti = commandMethod('multi', 'multi', commander)
const queueExec = commandMethod('execBuffer', 'exec', commander)

/** A reply transformer may be asynchronous. */
const isThenable = (value: unknown): boolean =>
  typeof value === 'object' && typeof (value as PromiseLike<unknown> | null)?.then === 'function'

/** An element of EXEC's reply as the caller of its command gets it. */
const transformedBy = (command: Sendable | undefined, reply: unknown): unknown => {
  try {
    return reply instanceof Error ? reply : inside(command as Sendable).transformReply(reply)
  } catch (error) {
    return error
  }
}

/** The `stream` of a pipeline's commands. ioredis writes each of them here, and they reach the socket in one piece. */
class PipelineStream {
  readonly isPipeline = true
  readonly destination: Pipeline
  readonly #count: number
  #written = 0
  /** What precedes `#text`, if there is binary data. */
  #buffers: Uint8Array[] | undefined
  #text = ''

  constructor(pipeline: Pipeline) {
    this.destination = pipeline
    this.#count = pipeline._queue.length
  }

  get containsMulti(): boolean {
    return this.destination._queue.some(({ name }) => name === 'multi')
  }

  write(data: Data): void {
    const isText = typeof data === 'string'
    if (!isText || this.#text.length + data.length >= constants.MAX_STRING_LENGTH) this.#endText()
    if (isText) this.#text += data
    else this.#buffers?.push(data)
    if (++this.#written < this.#count) return
    if (this.#buffers) this.#endText()
    const whole = this.#buffers ? Buffer.concat(this.#buffers) : this.#text
    // The pipeline may be written again.
    this.#written = 0
    this.#buffers = undefined
    this.#text = ''
    this.destination.redis.stream.write(whole)
  }

  #endText(): void {
    this.#buffers ??= []
    if (this.#text !== '') this.#buffers.push(Buffer.from(this.#text))
    this.#text = ''
  }
}

/** Caches the name of each method's Buffer variant, because a concatenated string is slow as a property key. */
const bufferNames = new Map<string, string>()
const MAX_BUFFER_NAMES = 2000

const bufferNameOf = (name: string): string => {
  if (bufferNames.size > MAX_BUFFER_NAMES) bufferNames.clear()
  if (!bufferNames.has(name)) bufferNames.set(name, `${name}Buffer`)
  return bufferNames.get(name) as string
}

/**
 * An instance of ioredis' `Pipeline` that builds our commands, and collects their results without a chain of promises for
 * each. It has the fields of ioredis' class, whose constructor it does not call: that costs as much as several commands.
 */
export class Pipeline {
  declare addBatch: InheritedPipeline['addBatch']

  readonly redis: PipelineClient
  readonly options: RedisOptions
  readonly scriptsSet: object = {}
  readonly addedBuiltinSet: Set<string> = new Set()
  readonly isPipeline = true
  readonly isCluster = false
  readonly _queue: Sendable[] = arrayOf()
  readonly _result: Result[] = arrayOf()
  /** How many MULTI commands have no EXEC yet. */
  _transactions = 0
  replyPending = 0
  /** Whether it has been sent. */
  nodeifiedPromise = false
  resolve!: (results: Result[]) => void
  reject!: (error: Error) => void
  readonly promise: Promise<Result[]> = new Promise((resolve, reject) => {
    this.resolve = resolve
    this.reject = reject
  })

  constructor(redis: PipelineClient) {
    this.redis = redis
    this.options = redis.options
    for (const name of Object.keys(redis.scriptsSet)) borrow(this, name)
    if (redis.addedBuiltinSet.size > 0) for (const name of redis.addedBuiltinSet) borrow(this, name)
  }

  get length(): number {
    return this._queue.length
  }

  sendCommand(command: Sendable): this {
    // A script has its result only after a possible retry, so ioredis' method waits for its promise.
    if (!(command instanceof Command) || command.script || command.isSettled || command.collector) {
      inherited.sendCommand.call(this, command)
      return this
    }
    const position = this._queue.push(command) - 1
    command.inTransaction = this._transactions > 0
    command.pipelineIndex = position
    command.collector = shortLived<Listener>((error, value) => {
      if (error) this.fillResult(arrayOf(error), position)
      else if (!isThenable(value)) this.fillResult(arrayOf(null, value), position)
      else
        command.promise.then(
          (awaited) => this.fillResult([null, awaited], position),
          (cause) => this.fillResult([cause], position),
        )
    })
    return this
  }

  fillResult(result: Result, position: number): void {
    const replies = result[1]
    if (Array.isArray(replies) && this._queue[position]?.name === 'exec')
      result[1] = replies.map((reply, index) => transformedBy(this._queue[position - replies.length + index], reply))
    this._result[position] = result
    if (--this.replyPending === 0) this.resolve(this._result.slice())
  }

  multi(...args: unknown[]): unknown {
    this._transactions++
    return queueMulti.apply(this, args)
  }

  /** Queues EXEC if a transaction is open, and otherwise sends the pipeline. */
  exec(...args: unknown[]): unknown {
    if (this._transactions === 0) return send(this, args[0] as Callback)
    this._transactions--
    return queueExec.apply(this, args)
  }
}

// These are no methods, because a script of the application with the same name would hide them.

const send = (pipeline: Pipeline, callback: Callback): Promise<Result[]> => {
  // ioredis prepares the fieldsets of HIMPORT first.
  if (pipeline.options.himportFieldsets) return inherited.exec.call(pipeline, callback)
  const { redis, promise, _queue: commands } = pipeline
  if (!pipeline.nodeifiedPromise) void asCallback(promise, callback)
  pipeline.nodeifiedPromise = true
  pipeline.replyPending = commands.length
  if (commands.length === 0) pipeline.resolve([])
  const stream = new PipelineStream(pipeline)
  let wantsText = true
  for (let index = 0; index < commands.length; index++) {
    const command = inside(commands[index] as Sendable)
    // The reply to EXEC holds those of the commands before it. A callback of its own gets Buffers, as in ioredis.
    if (wantsText && command.name === 'exec' && command instanceof Command && !command.callback)
      command.replyEncoding = 'utf8'
    // A script is retried from these bytes, which an override of `sendCommand()` must not have changed yet.
    if (command.script) keepBytes(command)
    redis.sendCommand(command, stream)
    wantsText &&= command.wantsText === true
  }
  return promise
}

const borrow = (pipeline: Pipeline, name: string): void => {
  const [own, theirs] = [pipeline, pipeline.redis] as unknown as [Record<string, unknown>, Record<string, unknown>]
  const bufferName = bufferNameOf(name)
  own[name] = theirs[name]
  own[bufferName] = theirs[bufferName]
}

Object.setPrototypeOf(Pipeline.prototype, withCommandMethods(inherited))
Object.defineProperty(Pipeline.prototype, 'constructor', { value: IORedisPipeline })

const resultOf = (reply: unknown): Result => (reply instanceof Error ? arrayOf(reply) : arrayOf(null, reply))

/** Returns the results inside the reply to the last EXEC, or throws its error with those of the commands before it. */
const resultsOfTransaction = (results: Result[]): unknown => {
  const [error, replies] = results.at(-1) as Result
  if (!error) return (replies as unknown[] | null)?.map(resultOf) ?? null
  // A lost connection rejects all commands with the same error.
  const previousErrors = results.flatMap(([each]) => (each && each !== error ? [each] : []))
  throw Object.assign(error, { previousErrors })
}

/** What `multi()` returns: a pipeline that begins with MULTI, and whose `exec()` returns the results inside EXEC's reply. */
export class TransactionPipeline extends Pipeline {
  override exec(callback?: Callback): unknown {
    if (this._transactions > 0) super.exec()
    if (this.nodeifiedPromise) return super.exec()
    const size = Math.max(this.length - 2, 0)
    const send = (): Promise<unknown> => (super.exec() as Promise<Result[]>).then(resultsOfTransaction)
    return asCallback(
      traceBatch(send, () => this.redis._buildBatchContext(size)),
      callback as Callback,
    )
  }

  execBuffer(callback?: Callback): unknown {
    if (this._transactions > 0) Reflect.apply(Reflect.get(inherited, 'execBuffer'), this, [])
    return this.exec(callback)
  }
}

Object.defineProperty(TransactionPipeline.prototype, 'constructor', { value: IORedisPipeline })

type Factory = (...args: unknown[]) => unknown

/** The functions that are known to be ioredis' own. */
const originals = new WeakSet<object>()

/** Calls ioredis' `pipeline()` or `multi()` if the application has patched it or its classes. Otherwise it makes the same from our classes. */
export const createPipeline = (client: object, name: 'pipeline' | 'multi', base: Factory, args: unknown[]): unknown => {
  const [commands, options = commands] = args
  const isUnpipelined = name === 'multi' && (options as { pipeline?: unknown } | null | undefined)?.pipeline === false
  if (!originals.has(base) && isOriginal(base, name)) originals.add(base)
  if (!originals.has(base) || isPipelinePatched() || isUnpipelined) return base.apply(client, args)
  const pipeline = new (name === 'multi' ? TransactionPipeline : Pipeline)(client as PipelineClient)
  if (name === 'multi') pipeline.multi()
  if (Array.isArray(commands)) pipeline.addBatch(commands)
  return pipeline
}

/** The commands that a pipeline has collected, including its MULTI and EXEC once `exec()` has been called. */
export const commandsOf = (pipeline: object): readonly Sendable[] => (pipeline as Pipeline)._queue
