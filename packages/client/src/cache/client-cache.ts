import type { Readable } from 'node:stream'
import { setImmediate } from '../base/clock.js'
import { blocks } from '../commands/blocking.js'
import { namedKeys } from '../commands/keys.js'
import { type CacheRole, specOf } from '../commands/spec.js'
import type { CacheStats } from '../delivery/tally.js'
import { encodingOf, type Item, Query, type Sendable } from '../ioredis/command.js'
import type { Deliver, Input, Send, Stage, Status } from '../ioredis/stage.js'
import type { ResolvedCache } from '../options/cache.js'
import { CacheConnection, type ConnectionParts } from './connection.js'
import { Counters } from './counters.js'
import { Fill, type FillParts, type Read } from './fill.js'
import { type Entry, Store } from './store.js'
import { copyReply, nameOf, signatureOf } from './values.js'

export interface CacheParts
  extends Pick<ConnectionParts, 'redis' | 'session' | 'connector' | 'clock' | 'isHolding' | 'batchesReads'> {
  readonly settings: ResolvedCache
  /** The demand of the reads that follow `readFrom`. */
  readonly reads: object | undefined
}

const TRACKING_SUBCOMMANDS = /^(?:tracking|caching|reply)$/i

/** An unknown command is a barrier, so a module or a later server cannot hide a write. */
const roleOf = (command: Sendable): CacheRole => {
  const { cache, name, isModule } = specOf(command)
  if (cache !== undefined) return cache
  if (name === 'client') return TRACKING_SUBCOMMANDS.test(String(command.args[0])) ? 'ends-tracking' : 'none'
  if (name === 'hello') return String(command.args[0]) === '2' ? 'ends-tracking' : 'flush'
  return isModule || blocks(command) || namedKeys(command).length === 0 ? 'barrier' : 'writes-keys'
}

/** How long hits may keep the event loop from reading its sockets. */
const SLICE_MS = 1

/**
 * Paces cache hits. A loop that awaits only hits would never return to the event loop, and so never read an invalidation.
 * Once hits have used up their slice of a turn, the rest wait for the end of that turn.
 */
class Pacer {
  #sliceEnd: number | undefined
  #waiting: Array<() => void> = []

  /** Whether a hit may be delivered at once. Otherwise it goes to {@link defer}. */
  allows(now: number): boolean {
    if (this.#sliceEnd === undefined) {
      this.#sliceEnd = now + SLICE_MS
      setImmediate(this.#endTurn)
    }
    return now < this.#sliceEnd
  }

  defer(deliver: () => void): void {
    this.#waiting.push(deliver)
  }

  readonly #endTurn = (): void => {
    this.#sliceEnd = undefined
    for (const deliver of this.#waiting.splice(0)) deliver()
  }
}

/** One client's cache. It sees every command in the order of issue, answers some reads, and has others fill it. */
export class ClientCache implements Stage {
  readonly connection: CacheConnection
  readonly #parts: CacheParts
  readonly #store: Store
  readonly #counters: Counters
  readonly #fillParts: FillParts
  readonly #pacer = new Pacer()
  /** The database of the client's options. */
  readonly #database: number
  #lastFillAt = 0

  constructor(parts: CacheParts) {
    const { session, connector, settings, clock, isHolding } = parts
    const store = new Store(settings)
    const connection = new CacheConnection({
      ...parts,
      leaseMs: settings.leaseMs,
      interrupted: () => store.clear(),
      hasEntries: () => {
        if (clock.now() > this.#lastFillAt + settings.ttlMs) store.clear()
        return store.size > 0
      },
    })
    this.connection = connection
    this.#parts = parts
    this.#store = store
    this.#counters = new Counters(connector?.watch.name ?? '')
    this.#database = session.database.index ?? 0
    this.#fillParts = {
      store,
      ttlMs: settings.ttlMs,
      ask: connection.ask,
      isHolding,
      mayAsk: (database) =>
        connection.isSteady && !session.transactions.isUnderWay && session.database.index === database,
      refused: (error) => connection.refused('PTTL or HPTTL', error),
    }
  }

  get stats(): CacheStats {
    return this.#counters.stats
  }

  send(command: Read, stream: unknown, next: Send): unknown {
    const role = command instanceof Query ? 'none' : roleOf(command)
    if (role !== 'reads-key' && role !== 'reads-keys') this.#observe(command, role, stream)
    else if (stream !== undefined) command.fill = null
    else if (command.fill === undefined && this.#read(command, role === 'reads-keys')) return command.promise
    // A read that was issued without a connection begins when ioredis sends its offline queue.
    if (command.fill?.isWaiting && this.#parts.redis.status === 'ready') this.#begin(command, command.fill)
    return next(command, stream)
  }

  input(_socket: Readable, next: Input): Input {
    return this.connection.input(next)
  }

  reply(item: Item, reply: unknown, next: Deliver): void {
    const command: Read = item.command
    const isError = reply instanceof Error
    next(item, command.fill && !isError ? command.fill.complete(command, reply, this.#fillParts) : reply)
    // A refused write is retried behind reads that were issued after it.
    if (isError && !command.isSettled && this.#parts.isHolding()) this.connection.interrupt()
  }

  push([type, keys]: readonly unknown[]): boolean {
    if (!this.connection.isTracking || String(type) !== 'invalidate') return false
    this.#invalidate(Array.isArray(keys) ? keys : null)
    return true
  }

  status(status: Status): void {
    if (status === 'closing' || status === 'end') this.connection.interrupt()
  }

  /** Answers a GET for which no command has been made yet. Returns nothing if it has to be sent. */
  get(key: string): Promise<unknown> | undefined {
    const { session, clock } = this.#parts
    // After WATCH, a cached reply could be older than the watch.
    if (session.database.index !== this.#database || session.transactions.isUnderWay) return undefined
    const now = clock.now()
    const entry = this.#hit(nameOf(key), 'get', now)
    if (entry === undefined) return undefined
    if (this.#pacer.allows(now)) return Promise.resolve(entry.value)
    return new Promise((resolve) => this.#pacer.defer(() => resolve(entry.value)))
  }

  #hit(key: string, signature: string, now: number): Entry | undefined {
    const entry = this.#store.get(key, signature, now)
    if (entry === undefined || !this.connection.mayServe(now)) return undefined
    this.#counters.hit()
    return entry
  }

  #read(command: Read, hasManyKeys: boolean): boolean {
    const { redis, session, settings, clock, reads } = this.#parts
    const { args, route } = command
    const encoding = encodingOf(command)
    const database = session.database.index
    const asText = encoding === 'utf8'
    // The reads of from() and durable() ask for a particular node.
    const isDirected = command.isRouted && (!route || route.demand !== reads)
    command.fill = null
    if (isDirected || session.transactions.isUnderWay || args.length === 0 || (encoding && !asText)) return false
    const key = nameOf(args[0])
    const signature = signatureOf(command, asText, database ?? -1, this.#database)
    const others = hasManyKeys && args.length > 1 ? args.slice(1).map(nameOf) : undefined
    const now = clock.now()
    const entry = this.#hit(key, signature, now)
    if (entry) {
      if (others) for (const other of others) this.#store.touch(other)
      const reply = asText ? entry.value : copyReply(entry.value, false)
      if (this.#pacer.allows(now)) redis.answer(command, reply)
      else this.#pacer.defer(() => redis.answer(command, reply))
      return true
    }
    this.#counters.miss()
    if (database === undefined || this.connection.isOff || (others?.length ?? 0) >= settings.maxEntries) return false
    const slots = others?.map((other) => this.#store.reserve(other))
    command.fill = new Fill(signature, database, this.#store.reserve(key), slots)
    return false
  }

  #begin(command: Read, fill: Fill): void {
    const tracking = this.connection.track()
    this.#lastFillAt = this.#parts.clock.now()
    if (tracking) fill.begin(command, tracking, this.#lastFillAt, this.#fillParts)
    else command.fill = null
  }

  /** The client's own writes take effect here when they are issued: the server's invalidation comes after their reply. */
  #observe(command: Sendable, role: CacheRole, stream: unknown): void {
    const { connection } = this
    if (role === 'none') return
    if (role === 'writes-keys') this.#invalidate(namedKeys(command))
    else if (role === 'barrier') connection.barrier(command)
    else if (role === 'ends-tracking') connection.endsTracking(command)
    else if (!this.#parts.redis.isHandshake(command, stream)) this.#invalidate(null)
    else if (command.name === 'hello') connection.greeting(command)
  }

  #invalidate(keys: readonly unknown[] | null): void {
    const { size } = this.#store
    let dropped = keys === null ? size : 0
    if (keys === null) this.#store.clear()
    else if (size > 0) for (const key of keys) if (this.#store.delete(nameOf(key))) dropped++
    if (dropped > 0) this.#counters.invalidated(dropped)
  }
}
