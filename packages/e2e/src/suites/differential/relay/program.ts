import type { Redis } from '@switchmaster/client'
import type { ChainableCommander } from 'ioredis'
import { requireFromClient } from '../../../base/client-library.js'
import type { Random } from '../../../base/random.js'
import { DEFINED, FORMS, type Form, KEY_NAMES, type Word, WRONG_KEY } from './forms.js'

/** An error is not kept, because its stack can keep the client's objects alive. */
export type Result =
  | { readonly type: 'reply'; readonly text: string }
  | { readonly type: 'error'; readonly text: string; readonly outcome: string | undefined }
  /** A transaction was discarded or has lost its WATCH, or a pop has found nothing. */
  | { readonly type: 'nothing' }

/** One tagged command of a program. */
export interface Call {
  readonly id: number
  readonly name: string
  readonly form: Form
  readonly key: string
  readonly tag: Word
  /** `undefined` after a SELECT that has failed. */
  database: number | undefined
  result?: Result
  /** Whether the replica had the write when the result came. */
  wasReplicated?: boolean
}

const resultOf = (value: unknown): Result => {
  if (value === null) return { type: 'nothing' }
  if (!(value instanceof Error)) return { type: 'reply', text: String(value) }
  const { outcome = value.name === 'ReplyError' ? 'not-executed' : undefined } = value as { outcome?: string }
  return { type: 'error', text: value.message, outcome }
}

export interface ProgramParts {
  readonly redis: Redis
  readonly random: Random
  isReplicated(call: Call): boolean
  /** Fills the list of a pop. */
  feed(key: string): void
  note(event: string, data?: unknown): void
}

/** Issues random commands, and records their results. */
export class Program {
  readonly calls: Call[] = []
  /** The names of the promises that have not settled. */
  readonly pending: Set<{ readonly name: string }> = new Set()
  readonly #parts: ProgramParts
  /** Each program uses only some forms, so that runs of like commands are common. */
  readonly #forms: readonly string[]
  #database: number | undefined = 0

  constructor(parts: ProgramParts) {
    const { redis, random } = parts
    this.#parts = parts
    // Only FCALL takes the route `multi`, so it gets a larger share.
    const names = [...Object.keys(FORMS), 'fcall', 'fcall']
    this.#forms = Array.from({ length: random.between(2, 14) }, () => random.pick(names))
    for (const [name, lua] of Object.entries(DEFINED)) redis.defineCommand(name, { numberOfKeys: 1, lua })
  }

  connect(): Promise<void> {
    return this.#await('connect', this.#parts.redis.connect())
  }

  /** Issues a command, a pipeline or a transaction. Only one that is issued command by command takes time. */
  step(): Promise<void> | undefined {
    const { random } = this.#parts
    const choice = random.between(0, 100)
    if (choice < 6) return this.#transactionByCommands()
    if (choice < 14) this.#wholeTransaction()
    else if (choice < 22) this.#pipeline()
    else if (choice < 24) this.#select()
    else if (choice < 28) this.#shortened()
    else this.single(undefined, choice < 36)
    return undefined
  }

  single(form?: string, isAborted = false): void {
    const { redis, random } = this.#parts
    const [call, reply] = this.#issue(redis, form)
    const abort = new AbortController()
    if (isAborted) setTimeout(() => abort.abort('given up'), random.between(1, 10))
    void this.#await(`#${call.id}#`, isAborted ? redis.abortable(reply, abort.signal) : reply, (value) =>
      this.#settle(call, value),
    )
  }

  quit(): void {
    void this.#await('quit', this.#parts.redis.quit())
  }

  /** Like a cache that leaves out what it has, this command encodes one word less than it has arguments. */
  #shortened(): void {
    const { Command } = requireFromClient('ioredis') as typeof import('ioredis')
    const [call, [name, ...args]] = this.#create(this.#parts.random.pick(['mget', 'rpush']))
    const command = new Command(name, [...args, 'left out'], { replyEncoding: 'utf8' })
    command.toWritable = (socket) => new Command(name, args).toWritable(socket)
    this.#parts.redis.sendCommand(command)
    void this.#await(`#${call.id}#`, command.promise, (value) => this.#settle(call, value))
  }

  #select(): void {
    const { redis, random } = this.#parts
    const [database, from] = [random.pick([0, 1]), this.calls.length]
    if (this.#database !== undefined) this.#database = database
    void this.#await(`select ${database}`, redis.select(database), (value) => {
      if (!(value instanceof Error)) return
      this.#database = undefined
      for (const call of this.calls.slice(from)) call.database = undefined
    })
  }

  #pipeline(): void {
    const pipeline = this.#parts.redis.pipeline()
    const calls = this.#several().map(() => this.#issue(pipeline)[0])
    void this.#await('pipeline', pipeline.exec(), (value) => this.#settleAll(calls, value))
  }

  #wholeTransaction(): void {
    void this.#maybeWatch()
    this.#parts.note('issues multi')
    const transaction = this.#parts.redis.multi()
    const calls = this.#several().map(() => this.#issue(transaction)[0])
    void this.#await('exec', transaction.exec(), (value) => this.#settleAll(calls, value))
  }

  async #transactionByCommands(): Promise<void> {
    const { redis, random } = this.#parts
    const calls: Call[] = []
    let hasFailed = false
    const send = (name: string, reply: Promise<unknown>): unknown => {
      const settled = this.#await(name, reply, (value) => (hasFailed ||= value instanceof Error))
      return random.chance(0.5) ? settled : undefined
    }
    const watching = this.#maybeWatch()
    if (random.chance(0.5)) await watching
    await send('multi', redis.multi({ pipeline: false }))
    for (const _ of this.#several()) {
      // After a MULTI that has failed, a command would be executed by itself.
      if (hasFailed) break
      const [call, reply] = this.#issue(redis)
      calls.push(call)
      await send(`queued #${call.id}#`, reply)
    }
    if (hasFailed || random.chance(0.15))
      void this.#await('discard', redis.discard(), () => this.#settleAll(calls, null))
    else void this.#await('exec', redis.exec(), (value) => this.#settleAll(calls, value))
  }

  async #maybeWatch(): Promise<void> {
    const { redis, random } = this.#parts
    if (random.chance(0.3)) await this.#await('watch', redis.watch(random.pick(['string:a', 'untouched'])))
  }

  #several(): unknown[] {
    return Array.from({ length: this.#parts.random.between(1, 4) })
  }

  #create(name: string): [Call, ReturnType<Form['words']>] {
    const { random, note, feed } = this.#parts
    const [id, form] = [this.calls.length, FORMS[name] as Form]
    const text = `#${id}#${random.pick(['', '', 'é𝄞\r\n$1\r\n'])}`
    const isPop = form.effect === 'pops'
    const tag =
      !isPop && random.chance(0.15) ? Buffer.concat([Buffer.from(text), Buffer.from([0xff, 0, 13, 10])]) : text
    const isWrong = ['getset', 'get', 'fcall'].includes(name) && random.chance(0.2)
    const key = isPop ? text : isWrong ? WRONG_KEY : `${form.type ?? 'string'}:${random.pick(KEY_NAMES)}`
    if (isPop && random.chance(0.9)) setTimeout(feed, random.pick([1, 1, 20, 100]), key)
    const call = { id, name, form, key, tag, database: this.#database }
    this.calls.push(call)
    note(`issues #${id}# ${name}`, key)
    return [call, form.words(key, tag, id)]
  }

  #issue(target: Redis | ChainableCommander, form = this.#parts.random.pick(this.#forms)): [Call, Promise<unknown>] {
    const [call, [name, ...args]] = this.#create(form)
    const isDefined = name in DEFINED
    return [
      call,
      Reflect.apply(Reflect.get(target, isDefined ? name : 'call'), target, isDefined ? args : [name, ...args]),
    ]
  }

  async #await(name: string, promise: Promise<unknown>, settle?: (value: unknown) => void): Promise<void> {
    const pending = { name }
    this.pending.add(pending)
    if (!name.includes('#')) this.#parts.note(`issues ${name}`)
    const value = await promise.catch((error: unknown) => error)
    this.pending.delete(pending)
    this.#parts.note(`${name} gets`, value)
    settle?.(value)
  }

  #settle(call: Call, value: unknown): void {
    call.result = resultOf(value)
    call.wasReplicated = this.#parts.isReplicated(call)
  }

  #settleAll(calls: readonly Call[], value: unknown): void {
    for (const [at, call] of calls.entries())
      this.#settle(call, Array.isArray(value) ? (value[at]?.[0] ?? value[at]?.[1]) : value)
  }
}
