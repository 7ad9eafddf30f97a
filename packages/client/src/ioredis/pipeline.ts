import type { RedisOptions } from 'ioredis'
import IORedisPipeline from 'ioredis/built/Pipeline.js'
import { type BatchOperationContext, traceBatch } from 'ioredis/built/tracing.js'
import { addTransactionSupport } from 'ioredis/built/transaction.js'
import { wrapMultiResult } from 'ioredis/built/utils/index.js'
import asCallback from 'standard-as-callback'
import { type Callback, Command, type Sendable, type Sender } from './command.js'
import { commandMethod, commandMethodsFor, isSameCode } from './methods.js'

type Result = [error: Error | null, value?: unknown]

/** What a pipeline uses of its client. */
export interface PipelineClient extends Sender {
  readonly options: RedisOptions
  readonly scriptsSet: object
  readonly addedBuiltinSet: ReadonlySet<string>
  _buildBatchContext(size: number): BatchOperationContext
}

/** The methods of ioredis' `Pipeline` that ours inherits, or calls. */
interface InheritedPipeline {
  addBatch(commands: unknown[]): void
  fillResult(result: Result, position: number): void
  sendCommand(command: Sendable): unknown
  exec(callback?: Callback): Promise<Result[]>
}

const inherited = IORedisPipeline.prototype as unknown as InheritedPipeline

const queueMulti = commandMethod('multi', 'multi')
const queueExec = commandMethod('exec', 'exec')
const queueExecBuffer = commandMethod('execBuffer', 'exec')

/**
 * An instance of ioredis' `Pipeline` that builds our commands, and collects their results without a chain of promises for
 * each. It has the fields of ioredis' class, whose constructor it does not call: that costs as much as several commands.
 */
export class Pipeline {
  declare addBatch: InheritedPipeline['addBatch']
  declare fillResult: InheritedPipeline['fillResult']

  readonly redis: PipelineClient
  readonly options: RedisOptions
  readonly scriptsSet: object = {}
  readonly addedBuiltinSet: Set<string> = new Set()
  readonly isPipeline = true
  readonly isCluster = false
  readonly _queue: Sendable[] = []
  readonly _result: Result[] = []
  /** How many MULTI commands have no EXEC yet. */
  _transactions = 0
  replyPending = 0
  /** Whether it has been sent. */
  nodeifiedPromise = false
  /** Whether all its commands want text, so that the reply to EXEC can be decoded as text too. */
  private wantsText = true
  resolve!: (results: Result[]) => void
  reject!: (error: Error) => void
  readonly promise: Promise<Result[]> = new Promise((resolve, reject) => {
    this.resolve = resolve
    this.reject = reject
  })

  constructor(redis: PipelineClient) {
    this.redis = redis
    this.options = redis.options
    for (const name of Object.keys(redis.scriptsSet)) this.borrow(name)
    if (redis.addedBuiltinSet.size > 0) for (const name of redis.addedBuiltinSet) this.borrow(name)
  }

  get length(): number {
    return this._queue.length
  }

  sendCommand(command: Sendable): this {
    if (!(command instanceof Command) || command.isSettled || command.collector) {
      this.wantsText = false
      inherited.sendCommand.call(this, command)
      return this
    }
    const position = this._queue.push(command) - 1
    this.wantsText &&= command.wantsText
    command.inTransaction = this._transactions > 0
    command.pipelineIndex = position
    command.collector = (error, value) => {
      // ioredis transforms the elements of EXEC's reply in place, and the stages have yet to look at them.
      const own = command.name === 'exec' && Array.isArray(value) ? [...value] : value
      this.fillResult(error ? [error] : [null, own], position)
    }
    return this
  }

  multi(...args: unknown[]): unknown {
    this._transactions++
    return queueMulti.apply(this, args)
  }

  /** Queues EXEC if a transaction is open, and otherwise sends the pipeline. */
  exec(...args: unknown[]): unknown {
    if (this._transactions === 0) return inherited.exec.call(this, args[0] as Callback)
    this._transactions--
    // A callback of EXEC gets Buffers in ioredis.
    return (this.wantsText && args.length === 0 ? queueExec : queueExecBuffer).apply(this, args)
  }

  private borrow(name: string): void {
    for (const method of [name, `${name}Buffer`]) Reflect.set(this, method, Reflect.get(this.redis, method))
  }
}

Object.setPrototypeOf(Pipeline.prototype, inherited)
Object.defineProperty(Pipeline.prototype, 'constructor', { value: IORedisPipeline })
Object.assign(Pipeline.prototype, commandMethodsFor(inherited))

/** Returns the results inside the reply to the last EXEC, or throws its error with those of the commands before it. */
const resultsOfTransaction = (results: Result[]): unknown => {
  const [error, replies] = results.at(-1) as Result
  if (!error) return wrapMultiResult(replies as unknown[] | null)
  // A lost connection rejects all commands with the same error.
  const previousErrors = results.flatMap(([each]) => (each && each !== error ? [each] : []))
  throw Object.assign(error, { previousErrors })
}

/** What `multi()` returns: a pipeline that begins with MULTI, and whose `exec()` returns the results inside EXEC's reply. */
export class Transaction extends Pipeline {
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

Object.defineProperty(Transaction.prototype, 'constructor', { value: IORedisPipeline })

type Factory = (this: PipelineClient, ...args: unknown[]) => unknown

const originals = new WeakSet<object>()

/** Tells ioredis' own `pipeline()` or `multi()` from a patch, which may be older than this module, by a fresh copy of it. */
const isOriginal = (method: Factory, name: string): boolean => {
  if (originals.has(method)) return true
  const fresh: Record<string, unknown> = {}
  addTransactionSupport(fresh)
  if (isSameCode(method, fresh[name])) originals.add(method)
  return originals.has(method)
}

/** Calls ioredis' `pipeline()` or `multi()` if the application has patched it. Otherwise it makes the same from our classes. */
export const createPipeline = (
  client: PipelineClient,
  name: 'pipeline' | 'multi',
  base: Factory,
  args: unknown[],
): unknown => {
  const [commands, options = commands] = args
  const isUnpipelined = name === 'multi' && (options as { pipeline?: unknown } | null | undefined)?.pipeline === false
  if (!isOriginal(base, name) || isUnpipelined) return base.apply(client, args)
  const pipeline = name === 'multi' ? new Transaction(client) : new Pipeline(client)
  if (name === 'multi') pipeline.multi()
  if (Array.isArray(commands)) pipeline.addBatch(commands)
  return pipeline
}

/** The commands that a pipeline has collected, including its MULTI and EXEC once `exec()` has been called. */
export const commandsOf = (pipeline: object): readonly Sendable[] => (pipeline as Pipeline)._queue
