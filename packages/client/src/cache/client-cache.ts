import { TopologyConnector } from '../connection/connector.js'
import type { CacheStats } from '../delivery/tally.js'
import type { Sendable } from '../ioredis/internals.js'
import { isOfHandshake } from '../ioredis/own-command.js'
import type { ResolvedCache } from '../options/cache.js'
import { type Effect, effectOf, namedKeys } from './commands.js'
import { CacheConnection, type ConnectionParts } from './connection.js'
import { Counters } from './counters.js'
import { Fill, type FillParts, type Read } from './fill.js'
import { shortcutGet } from './get-shortcut.js'
import { Pacer } from './pacer.js'
import { Question } from './question.js'
import { type Entry, Store } from './store.js'
import { copyReply, nameOf, signatureOf } from './values.js'

type Methods = Parameters<typeof shortcutGet>

export interface CacheParts extends Pick<ConnectionParts, 'redis' | 'session' | 'delivery' | 'clock' | 'send'> {
  readonly settings: ResolvedCache
  /** The demand of the reads that follow `readFrom`. */
  readonly reads: object | undefined
  readonly client: Methods[0]
  readonly usualMethods: Methods[1]
}

/** One client's cache. It sees every command in the order of issue, answers some reads, and has others fill it. */
export class ClientCache {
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
    const { redis, session, delivery, settings, clock } = parts
    const store = new Store(settings)
    const connection = new CacheConnection({
      ...parts,
      leaseMs: settings.leaseMs,
      invalidated: (keys) => this.#invalidate(keys),
      interrupted: () => store.clear(),
      hasEntries: () => {
        if (clock.now() > this.#lastFillAt + settings.ttlMs) store.clear()
        return store.size > 0
      },
    })
    this.connection = connection
    this.#parts = parts
    this.#store = store
    this.#counters = new Counters(redis.connector instanceof TopologyConnector ? redis.connector.watch.name : '')
    this.#database = session.database.index ?? 0
    this.#fillParts = {
      store,
      ttlMs: settings.ttlMs,
      ask: connection.ask,
      // With `masterPreferred`, a replica may answer a read that is still in flight here.
      isInOrder: (command) => redis.commandQueue.peekFront()?.command !== command && !delivery?.gate.isClosed,
      mayAsk: (database) => connection.isSteady && !connection.isInTransaction && session.database.index === database,
      refused: (error) => connection.refused('PTTL or HPTTL', error),
    }
    shortcutGet(parts.client, parts.usualMethods, (key) => this.#get(key))
  }

  get stats(): CacheStats {
    return this.#counters.stats
  }

  /** Takes a command before it is sent. Returns whether the cache answers it. */
  answers(command: Read, stream: unknown): boolean {
    const effect = effectOf(command)
    if (effect !== 'reads-key' && effect !== 'reads-keys') this.#observe(command, effect, stream)
    else if (stream !== undefined) command.fill = null
    else if (command.fill === undefined) return this.#read(command, effect === 'reads-keys')
    // A read that was issued without a connection passes again when ioredis sends its offline queue.
    else if (command.fill?.isWaiting) this.#begin(command, command.fill, this.#parts.clock.now())
    return false
  }

  #get(key: string): Promise<unknown> | undefined {
    const { session, clock } = this.#parts
    if (session.database.index !== this.#database || this.connection.isInTransaction) return undefined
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
    const { args, replyEncoding, route } = command
    const database = session.database.index
    const asText = replyEncoding === 'utf8'
    // The reads of from() and durable() ask for a particular node.
    const isDirected = command.isRouted && (!route || route.demand !== reads)
    command.fill = null
    if (isDirected || this.connection.isInTransaction || args.length === 0 || (replyEncoding && !asText)) return false
    const key = nameOf(args[0])
    const signature = signatureOf(command, asText, database ?? -1, this.#database)
    const others = hasManyKeys && args.length > 1 ? args.slice(1).map(nameOf) : undefined
    const now = clock.now()
    const entry = this.#hit(key, signature, now)
    if (entry) {
      if (others) for (const other of others) this.#store.touch(other)
      this.#deliver(command, asText ? entry.value : copyReply(entry.value, false), now)
      return true
    }
    this.#counters.miss()
    if (database === undefined || this.connection.isOff || (others?.length ?? 0) >= settings.maxEntries) return false
    const slots = others?.map((other) => this.#store.reserve(other))
    command.fill = new Fill(signature, database, this.#store.reserve(key), slots)
    if (redis.status === 'ready') this.#begin(command, command.fill, now)
    return false
  }

  #deliver(command: Read, reply: unknown, now: number): void {
    command.setReplyContext?.(this.#parts.redis.condition)
    if (this.#pacer.allows(now)) command.resolve(reply)
    else this.#pacer.defer(() => command.resolve(reply))
  }

  #begin(command: Read, fill: Fill, now: number): void {
    const tracking = this.connection.track()
    this.#lastFillAt = now
    if (tracking) fill.begin(command, tracking, now, this.#fillParts)
    else command.fill = null
  }

  /** The client's own writes take effect here when they are issued: the server's invalidation comes after their reply. */
  #observe(command: Sendable, effect: Effect, stream: unknown): void {
    const { connection } = this
    // Without sentinels, ioredis resends the cache's own commands after a lost connection.
    if (effect === 'none' || command instanceof Question) return
    if (effect === 'writes-keys') this.#invalidate(namedKeys(command))
    else if (effect === 'barrier') connection.barrier(command)
    else if (effect === 'ends-tracking') connection.endsTracking(command)
    else if (!isOfHandshake(this.#parts.redis, command, stream)) this.#invalidate(null)
    else if (command.name === 'hello') connection.server.greeting(command)
  }

  #invalidate(keys: readonly unknown[] | null): void {
    const { size } = this.#store
    let dropped = keys === null ? size : 0
    if (keys === null) this.#store.clear()
    else if (size > 0) for (const key of keys) if (this.#store.delete(nameOf(key))) dropped++
    if (dropped > 0) this.#counters.invalidated(dropped)
  }
}
