import { isDeepStrictEqual } from 'node:util'
import type { Clock } from '../base/clock.js'
import { type Context, currentContext } from '../base/context.js'
import type { Adapter } from '../ioredis/adapter.js'
import { encodingOf, type Sendable } from '../ioredis/command.js'
import type { Send } from '../ioredis/stage.js'
import type { CacheKeys } from '../options/cache.js'
import type { Session } from '../session/session.js'
import type { Stamp } from './connection.js'
import type { Counters } from './counters.js'
import { Fill, type FillParts, OTHER_TYPE } from './fill.js'
import { keyFilter } from './key-filter.js'
import type { Pacer } from './pacer.js'
import { type Entry, TOO_LARGE } from './store.js'
import type { Toucher } from './toucher.js'
import { isByKey, nameOf, signatureOf, unpack } from './values.js'

/** A command as the cache sees it. */
export interface Read extends Sendable {
  readonly route?: { readonly demand: object }
  /** Set when the cache first sees a command, which passes again whenever ioredis sends a queue. */
  fill?: Fill | null
  /** A read that waits for a connection will follow this fill, if that is in flight by then. */
  leader?: Fill | undefined
  /** Its reply renews the lease, and passes the barriers before it. */
  stamp?: Stamp | undefined
}

export interface ReaderParts extends FillParts {
  readonly redis: Adapter
  readonly session: Session
  readonly counters: Counters
  readonly pacer: Pacer
  readonly toucher: Toucher
  readonly settings: CacheKeys
  readonly clock: Clock
  /** Passes a command to the next stage. */
  readonly next: Send
}

/** A cacheable read, and what its reply has to reflect: everything before `issuedAt`, and so many barriers. */
interface Lookup {
  readonly command: Read
  readonly keys: readonly string[]
  readonly signature: string
  readonly database: number
  readonly issuedAt: number
  readonly barriers: number
}

/** What an entry is good for: an answer now, one after the barriers, one from the request in flight, or none. */
type Use = 'hit' | 'wait' | 'follow' | 'none'

/** The MGET of exactly these keys, if it is their latest request. An earlier one could precede a write of this client. */
const sameRequest = (entries: ReadonlyArray<Entry<Fill> | undefined>, keys: readonly string[]): Fill | undefined => {
  const sequenceOf = (fill: Fill | undefined): number => fill?.stamp?.sequence ?? -1
  const latest = entries.map((entry) => entry?.request).reduce((a, b) => (sequenceOf(b) > sequenceOf(a) ? b : a))
  return latest?.isByKey && isDeepStrictEqual(latest.command.args.map(nameOf), keys) ? latest : undefined
}

/** Answers cacheable reads: from the store, from a request in flight, or with a request that fills the store. */
export class Reader {
  readonly #parts: ReaderParts
  readonly #isCached: (key: string) => boolean
  /** The database of the client's options. */
  readonly #database: number
  /** The reads that have a cached reply, and wait to learn whether a barrier has changed it. */
  #waiting: Array<Lookup & { readonly context: Context }> = []

  constructor(parts: ReaderParts) {
    this.#parts = parts
    this.#isCached = keyFilter(parts.settings, parts.redis.options.keyPrefix)
    this.#database = parts.session.database.index ?? 0
  }

  /** Answers a GET for which no command has been made yet. Returns nothing if it has to take the usual way. */
  get(key: string): Promise<unknown> | undefined {
    const { session, store, connection, counters, pacer, toucher } = this.#parts
    // After WATCH, a cached reply could be older than the watch.
    if (session.database.index !== this.#database || session.transactions.isUnderWay) return undefined
    const now = this.#parts.clock.now()
    const entry = store.get(nameOf(key), 'get', now)
    const value = entry?.value
    if (entry === undefined || (typeof value !== 'string' && value !== null)) return undefined
    if (!connection.mayServe(now) || !connection.hasPassed(connection.barriers.count)) return undefined
    counters.hit()
    if (value !== null) toucher.hit(entry.slot, this.#database)
    if (pacer.allows(now)) return Promise.resolve(value)
    return new Promise((resolve) => pacer.defer(() => resolve(value)))
  }

  /** Takes a cacheable read that has just been issued, and returns what `sendCommand()` returns. */
  read(command: Read, hasManyKeys: boolean): unknown {
    const { session, connection, next } = this.#parts
    const { args } = command
    const encoding = encodingOf(command)
    const database = session.database.index
    const keys = hasManyKeys ? args.map(nameOf) : [nameOf(args[0])]
    const isIncluded = isByKey(command) ? keys.some(this.#isCached) : keys.every(this.#isCached)
    if (args.length === 0 || !isIncluded || (encoding && encoding !== 'utf8')) return next(command)
    if (database === undefined || connection.isOff) return this.#bypass(command)
    const signature = signatureOf(command, Boolean(encoding), database, this.#database)
    const [issuedAt, barriers] = [this.#parts.clock.now(), connection.barriers.count]
    return this.#look({ command, keys, signature, database, issuedAt, barriers }, issuedAt)
  }

  /** Takes a read again, which ioredis sends from one of its queues. */
  resend(command: Read): unknown {
    const { leader, fill } = command
    command.leader = undefined
    if (leader?.isInFlight) return this.#follow(command, leader)
    if (fill?.isWaiting && this.#parts.redis.status === 'ready') this.#begin(command, fill)
    return this.#parts.next(command)
  }

  /** Some barriers have passed. */
  release(): void {
    if (this.#waiting.length === 0) return
    const { passed } = this.#parts.connection.barriers
    const count = this.#waiting.findLastIndex(({ barriers }) => barriers <= passed) + 1
    for (const lookup of this.#waiting.splice(0, count))
      if (!lookup.command.isSettled) lookup.context(() => this.#look(lookup, this.#parts.clock.now()))
  }

  /** Sends the reads that wait. Behind another command, they could see its effect. */
  sendWaiting(): void {
    if (this.#waiting.length === 0) return
    for (const { command, context } of this.#waiting.splice(0))
      if (!command.isSettled) context(() => this.#bypass(command))
  }

  #useOf(entry: Entry<Fill> | undefined, { issuedAt, barriers }: Lookup): Use {
    const { connection } = this.#parts
    if (entry === undefined || entry.value === TOO_LARGE) return 'none'
    const fill = entry.request
    if (fill)
      return fill.barriers >= barriers && fill.isInFlight && connection.mayFollow(fill.stamp, issuedAt)
        ? 'follow'
        : 'none'
    if (connection.hasPassed(barriers)) return connection.mayServe(issuedAt) ? 'hit' : 'none'
    return connection.isSteady ? 'wait' : 'none'
  }

  #look(lookup: Lookup, now: number): unknown {
    const { command, keys, signature } = lookup
    if (isByKey(command)) return this.#lookByKey(lookup, now)
    const { store, counters } = this.#parts
    const entry = store.get(keys[0] as string, signature, now)
    const [use, leader] = [this.#useOf(entry, lookup), entry?.request]
    // The reply to an MGET does not show whether a GET would fail.
    if (leader?.isByKey || typeof entry?.value === 'symbol') return this.#bypass(command)
    if (use === 'hit' && entry) return this.#hit(lookup, [entry], unpack(entry.value), now)
    if (use === 'wait') return this.#wait(lookup)
    counters.miss()
    if (use === 'follow' && leader) return this.#follow(command, leader)
    if (leader?.isWaiting && leader.barriers === lookup.barriers) command.leader = leader
    else if (!leader?.isInFlight) this.#reserve(lookup, keys, 0, now)
    return this.#send(command, now)
  }

  /** MGET is atomic, so it fetches all of its keys if one is missing. */
  #lookByKey(lookup: Lookup, now: number): unknown {
    const { store, counters } = this.#parts
    const { command, keys, signature } = lookup
    const entries = keys.map((key) => store.get(key, signature, now))
    const uses = entries.map((entry) => this.#useOf(entry, lookup))
    if (uses.every((use) => use === 'hit')) {
      const reply = entries.map((entry) => (entry?.value === OTHER_TYPE ? null : unpack(entry?.value)))
      return this.#hit(lookup, entries as Entry<Fill>[], reply, now)
    }
    if (uses.every((use) => use === 'wait')) return this.#wait(lookup)
    counters.miss()
    const leader = uses.every((use) => use === 'hit' || use === 'follow') ? sameRequest(entries, keys) : undefined
    if (leader) return this.#follow(command, leader)
    for (const [position, key] of keys.entries()) {
      // A key that occurs twice has an entry by now.
      const known = store.get(key, signature, now)
      if (this.#isCached(key) && (!known || known.request?.command.isSettled))
        this.#reserve(lookup, [key], position, now)
    }
    return this.#send(command, now)
  }

  #hit({ command, database }: Lookup, entries: readonly Entry<Fill>[], reply: unknown, now: number): unknown {
    const { redis, counters, pacer } = this.#parts
    counters.hit()
    for (const entry of entries) this.#touch(entry, database)
    if (pacer.allows(now)) redis.answer(command, reply)
    else pacer.defer(() => redis.answer(command, reply))
    return command.promise
  }

  #touch({ slot, others, value }: Entry<Fill>, database: number): void {
    const { toucher } = this.#parts
    if (value !== null && value !== OTHER_TYPE) toucher.hit(slot, database)
    if (others) for (const other of others) toucher.hit(other, database)
  }

  #wait(lookup: Lookup): unknown {
    this.#waiting.push({ ...lookup, context: currentContext() })
    this.#parts.connection.proveSoon()
    return this.#unsent(lookup.command)
  }

  #follow(command: Read, leader: Fill): unknown {
    leader.follow(() => command.isSettled || this.#share(command, leader.copyOfResult()))
    return this.#unsent(command)
  }

  /** ioredis starts the timer of `commandTimeout` only for a command that reaches it. */
  #unsent(command: Read): unknown {
    if (!command.isSettled) this.#parts.redis.startTimeout(command)
    return command.promise
  }

  /** Gives a follower the reply or the error of its leader. */
  #share(command: Read, result: unknown): void {
    if (result instanceof Error) command.reject(result)
    else this.#parts.redis.answer(command, result)
  }

  #reserve({ command, signature, database }: Lookup, keys: readonly string[], position: number, now: number): void {
    const entry = this.#parts.store.reserve(keys, signature, now)
    if (entry === undefined) return
    command.fill ??= new Fill(command, database, this.#parts)
    command.fill.add(entry, position)
  }

  /** A read that is issued without a connection begins when ioredis sends its offline queue. */
  #send(command: Read, now: number): unknown {
    const { redis, connection, next } = this.#parts
    const { fill } = command
    if (!fill) command.stamp = connection.stamp(now)
    else if (redis.status === 'ready') this.#begin(command, fill, now)
    const result = next(command)
    if (command.isSettled) fill?.abandon(now)
    return result
  }

  #begin(command: Read, fill: Fill, now: number = this.#parts.clock.now()): void {
    const { connection } = this.#parts
    command.stamp = connection.track() ? connection.stamp(now) : undefined
    if (command.stamp) fill.begin(command.stamp)
    else fill.abandon(now)
  }

  #bypass(command: Read): unknown {
    this.#parts.counters.miss()
    return this.#parts.next(command)
  }
}
