import type { Clock } from '../../../../../src/base/clock.js'
import type { Random } from '../../../simulation/world/random.js'
import { OK, type Reply, type Words } from './resp.js'
import { REFUSALS, type Server } from './server.js'

export interface SessionParts {
  readonly id: number
  readonly server: Server
  readonly clock: Clock
  readonly random: Random
  /** Called before each command, so that a fault can begin between any two. */
  beforeCommand(): void
  reply(reply: Reply): void
  kill(id: number): void
  closed(): void
}

/** The server's side of one connection: its database, its transaction, and the commands that block it. */
export class Session {
  readonly #parts: SessionParts
  readonly #input: Words[] = []
  readonly #watched = new Map<() => number, number>()
  #multi: { readonly queued: Words[]; isDoomed: boolean } | undefined
  #database = 0
  #state: 'open' | 'blocked' | 'closed' = 'open'

  constructor(parts: SessionParts) {
    this.#parts = parts
  }

  receive(commands: readonly Words[]): void {
    this.#input.push(...commands)
    while (this.#state === 'open' && this.#input.length > 0) {
      this.#parts.beforeCommand()
      const words = this.#input.shift() as Words
      const reply = this.#handle(words)
      if (reply !== undefined) this.#parts.reply(reply)
      if (words[0] === 'quit') this.close()
    }
  }

  /** The commands behind one that blocks are discarded. */
  close(): void {
    if (this.#state !== 'closed') this.#parts.closed()
    this.#state = 'closed'
  }

  /** Returns `undefined` if the command blocks. */
  #handle(words: Words): Reply | undefined {
    const { server, random } = this.#parts
    const [name = '', first = '', second] = words
    if (name === 'exec' || name === 'discard') return this.#end(name)
    if (name === 'quit') return OK
    const isFull = this.#multi && server.condition === 'OOM'
    // Redis refuses SELECT while it is busy, but ioredis then goes on in the wrong database after a reconnect.
    const isAlwaysAllowed = ['multi', 'watch', 'unwatch', 'hello', 'select'].includes(name)
    const refusal = isFull ? new Error(REFUSALS.OOM) : isAlwaysAllowed ? undefined : server.refusalOf(name)
    if (this.#multi) {
      if (name === 'multi' || name === 'watch') throw new Error(`the client has sent ${name} inside MULTI`)
      this.#multi.isDoomed ||= refusal !== undefined
      this.#multi.queued.push(words)
      return refusal ?? { status: 'QUEUED' }
    }
    if (refusal) return refusal
    if (name === 'wait') return this.#wait(Number(first), Number(second))
    if (name !== 'blpop') return this.#execute(words)
    const timeOutOrPop = (): Reply =>
      random.chance(0.4) || server.refusalOf(name) ? null : server.execute(words, this.#database, true)
    return this.#execute(words) ?? this.#block(random.between(1, 60), timeOutOrPop)
  }

  #execute(words: Words): Reply {
    const { server, id, kill } = this.#parts
    const [name, first = '', , third] = words
    const database = this.#database
    if (name === 'multi') this.#multi = { queued: [], isDoomed: false }
    else if (name === 'watch')
      this.#watched.set(() => server.versionOf(first, database), server.versionOf(first, database))
    else if (name === 'unwatch') this.#watched.clear()
    else if (name === 'select') this.#database = Number(first)
    else if (name !== 'client') return server.execute(words, database)
    else if (first === 'info') return `id=${id} addr=127.0.0.1:${id}`
    else if (first === 'kill') kill(Number(third))
    return OK
  }

  #end(name: 'exec' | 'discard'): Reply {
    const { server } = this.#parts
    const multi = this.#multi
    if (multi === undefined) return new Error(`ERR ${name.toUpperCase()} without MULTI`)
    const hasChanged = [...this.#watched].some(([current, version]) => current() !== version)
    this.#multi = undefined
    this.#watched.clear()
    if (name === 'discard') return OK
    const refusal = [[name], ...multi.queued].map(([each = '']) => server.refusalOf(each)).find(Boolean)
    if (refusal) return new Error(`EXECABORT Transaction discarded because of: ${refusal.message}`)
    if (multi.isDoomed) return new Error('EXECABORT Transaction discarded because of previous errors.')
    return hasChanged ? null : multi.queued.map((words) => this.#execute(words))
  }

  #wait(replicas: number, ms: number): Reply | undefined {
    const { server, random } = this.#parts
    if (server.condition === 'READONLY') return new Error('ERR WAIT cannot be used with replica instances.')
    if (replicas === 0) return 0
    const { offset } = server
    const isShort = server.condition === 'lag'
    return this.#block(isShort ? ms : random.between(0, 3), () => {
      if (!isShort) server.acknowledged = Math.max(server.acknowledged, offset)
      return Number(server.acknowledged >= offset)
    })
  }

  #block(ms: number, reply: () => Reply): undefined {
    this.#state = 'blocked'
    this.#parts.clock.after(ms, () => {
      if (this.#state === 'closed') return
      this.#state = 'open'
      this.#parts.reply(reply())
      this.receive([])
    })
  }
}
