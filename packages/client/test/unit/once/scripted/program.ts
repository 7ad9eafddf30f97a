import { type ChainableCommander, Command } from 'ioredis'
import type { Clock } from '../../../../src/base/clock.js'
import { sha1 } from '../../../../src/once/lua.js'
import { CHECKED_CALLS, scriptOf } from '../../../../src/once/scripts.js'
import type { Redis } from '../../../../src/redis.js'
import type { Random } from '../../simulation/world/random.js'
import { bytesOf } from './peer/resp.js'
import { DEFINED, SCRIPTS } from './peer/scripts.js'

type Word = string | Buffer

/** What a command does to its key. The client may repeat a `message` that the marker does not cover. */
type Effect = 'reads' | 'renews' | 'extends' | 'overwrites' | 'pops' | 'message'

type Form = readonly [effect: Effect, words: (key: string, tag: Word) => [string, ...Word[]]]

const FORMS = {
  set: ['overwrites', (key, tag) => ['set', key, tag]],
  getset: ['overwrites', (key, tag) => ['getset', key, tag]],
  incrby: ['extends', (key, tag) => ['incrby', key, tag]],
  rpush: ['extends', (key, tag) => ['rpush', key, tag]],
  moduleWrite: ['overwrites', (key, tag) => ['mod.write', key, tag]],
  hget: ['reads', (key, tag) => ['hget', key, tag]],
  hmget: ['reads', (key, tag) => ['hmget', key, tag]],
  xrange: ['reads', (key, tag) => ['xrange', key, tag, '+']],
  moduleRead: ['reads', (key, tag) => ['mod.read', key, tag]],
  getex: ['renews', (_, tag) => ['getex', tag, 'ex', '86400']],
  publish: ['message', (key, tag) => ['publish', key, tag]],
  blpop: ['pops', (_, tag) => ['blpop', tag, '1']],
  evalWrite: ['overwrites', (key, tag) => ['eval', SCRIPTS.write, '1', key, tag]],
  evalRead: ['reads', (key, tag) => ['eval', SCRIPTS.read, '1', key, tag]],
  evalIdle: ['reads', (key, tag) => ['eval', SCRIPTS.idle, '1', key, tag]],
  evalsha: ['overwrites', (key, tag) => ['evalsha', sha1(SCRIPTS.write), '1', key, tag]],
  unknownSha: ['overwrites', (key, tag) => ['evalsha', sha1('unknown'), '1', key, tag]],
  definedWrite: ['overwrites', (key, tag) => ['definedWrite', key, tag]],
  definedRead: ['reads', (key, tag) => ['definedRead', key, tag]],
} as const satisfies Record<string, Form>

type FormName = keyof typeof FORMS

/** An error is not kept, because its stack can keep the client's objects alive. */
export type Result =
  | { readonly type: 'reply'; readonly text: string }
  | { readonly type: 'error'; readonly text: string; readonly outcome: string | undefined }
  /** A transaction was discarded or has lost its WATCH, or a pop has found nothing. */
  | { readonly type: 'nothing' }

/** One tagged command of a program. */
export interface Call {
  readonly id: number
  readonly form: FormName
  readonly effect: Effect
  readonly key: string
  readonly tag: string
  /** `undefined` after a SELECT that has failed. */
  database: number | undefined
  result?: Result
  /** The offset that the replica had acknowledged when the result came. */
  acknowledged?: number
}

const resultOf = (value: unknown): Result => {
  if (value === null) return { type: 'nothing' }
  if (!(value instanceof Error)) return { type: 'reply', text: String(value) }
  const { outcome = value.name === 'ReplyError' ? 'not-executed' : undefined } = value as { outcome?: string }
  return { type: 'error', text: value.message, outcome }
}

/** Like a cache that leaves out what it has, this encodes one word less than it has arguments. */
class ShortenedCommand extends Command {
  override toWritable(socket: object): string | Buffer {
    return new Command(this.name, this.args.slice(0, -1)).toWritable(socket)
  }
}

export interface ProgramParts {
  readonly redis: Redis
  readonly clock: Clock
  readonly random: Random
  acknowledged(): number
  note(event: string, data?: unknown): void
}

/** Issues random commands, and records their results. */
export class Program {
  readonly calls: Call[] = []
  /** The names of the promises that have not settled. */
  readonly pending = new Set<{ readonly name: string }>()
  readonly #parts: ProgramParts
  /** Each program uses only some forms, so that runs of like commands are common. */
  readonly #forms: readonly FormName[]
  #database: number | undefined = 0

  constructor(parts: ProgramParts) {
    const { redis, random } = parts
    this.#parts = parts
    this.#forms = Array.from({ length: random.between(2, 14) }, () => random.pick(Object.keys(FORMS) as FormName[]))
    for (const [name, lua] of Object.entries(DEFINED)) redis.defineCommand(name, { numberOfKeys: 1, lua })
    // The process shares this count, so an earlier program would change the course of this one.
    for (const source of Object.values({ ...SCRIPTS, ...DEFINED })) scriptOf(source).checksLeft = CHECKED_CALLS
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.#parts.clock.after(ms, resolve))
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

  single(form?: FormName, isAborted = false): void {
    const { redis, clock, random } = this.#parts
    const [call, reply] = this.#issue(redis, form)
    const abort = new AbortController()
    if (isAborted) clock.after(random.between(0, 10), () => abort.abort('given up'))
    void this.#await(`#${call.id}#`, isAborted ? redis.abortable(reply, abort.signal) : reply, (value) =>
      this.#settle(call, value),
    )
  }

  quit(): void {
    void this.#await('quit', this.#parts.redis.quit())
  }

  #shortened(): void {
    const [call, [name, ...args]] = this.#create(this.#parts.random.pick(['hmget', 'rpush'] as const))
    const command = new ShortenedCommand(name, [...args, 'left out'], { replyEncoding: 'utf8' })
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
    if (random.chance(0.3)) await this.#await('watch', redis.watch(random.pick(['a', 'untouched'])))
  }

  #several(): unknown[] {
    return Array.from({ length: this.#parts.random.between(1, 5) })
  }

  #create(form: FormName): [Call, ReturnType<Form[1]>] {
    const { random, note } = this.#parts
    const [effect, wordsOf] = FORMS[form]
    const [id, key] = [this.calls.length, random.pick(['a', 'b', 'ключ'])]
    // The reply to SET is derived, and that to a script names the script, so neither gets a tagged error.
    const mayFail = form === 'getset' || form === 'hget' || form === 'moduleWrite'
    const text = `#${id}#${random.pick(['', '', 'é𝄞\r\n$1\r\n', mayFail ? 'wrong' : ''])}`
    const tag = random.chance(0.15) ? Buffer.concat([Buffer.from(text), Buffer.from([0xff, 0, 13, 10])]) : text
    const call = { id, form, effect, key, tag: bytesOf(tag), database: this.#database }
    this.calls.push(call)
    note(`issues #${id}# ${form} ${key}`)
    return [call, wordsOf(key, tag)]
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
    call.acknowledged = this.#parts.acknowledged()
  }

  #settleAll(calls: readonly Call[], value: unknown): void {
    for (const [at, call] of calls.entries())
      this.#settle(call, Array.isArray(value) ? (value[at]?.[0] ?? value[at]?.[1]) : value)
  }
}
