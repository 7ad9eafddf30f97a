import type { Clock } from '../base/clock.js'
import { TopologyConnector } from '../connection/connector.js'
import type { Delivery } from '../delivery/delivery.js'
import type { CacheStats } from '../delivery/tally.js'
import { hook, type Internals, type Sendable } from '../ioredis/internals.js'
import { onReply } from '../ioredis/on-reply.js'
import { isOfHandshake, ownCommand } from '../ioredis/own-command.js'
import type { ResolvedCache } from '../options/cache.js'
import type { Session } from '../session/session.js'
import { type Effect, effectOf } from './commands.js'
import { Counters } from './counters.js'
import { commandRefused, isLasting, noResp3, trackingEnded } from './errors.js'
import { Fill, type FillParts, type Read } from './fill.js'
import { Pacer } from './pacer.js'
import { ServerVersion } from './server-version.js'
import { Store } from './store.js'
import { type Ask, Tracking } from './tracking.js'
import { copyReply, nameOf, signatureOf } from './values.js'

export interface CacheParts {
  readonly redis: Internals
  readonly session: Session
  /** `undefined` for a client without sentinels. */
  readonly delivery: Delivery | undefined
  readonly settings: ResolvedCache
  /** The demand of reads that follow `readFrom`. */
  readonly reads: object | undefined
  readonly clock: Clock
  /** Sends a command without showing it to the cache. */
  readonly send: (command: Sendable) => unknown
}

/** One client's cache. It sees every command in the order of issue, answers some reads, and has others fill it. */
export class ClientCache {
  readonly #parts: CacheParts
  readonly #store: Store
  readonly #counters: Counters
  readonly #server: ServerVersion
  readonly #fillParts: FillParts
  readonly #pacer = new Pacer()
  readonly #database: number
  #tracking: Tracking | undefined
  #unwatch: (() => void) | undefined
  /** The connection that cannot be tracked, and the unanswered commands that will make a connection so. */
  #untrackable: unknown
  #endingTracking = 0
  #lastFillAt = 0

  constructor(parts: CacheParts) {
    const { redis, session, settings } = parts
    this.#parts = parts
    this.#store = new Store(settings)
    this.#counters = new Counters(redis.connector instanceof TopologyConnector ? redis.connector.watch.name : '')
    this.#server = new ServerVersion(redis)
    this.#database = session.database.index ?? 0
    this.#fillParts = {
      store: this.#store,
      ttlMs: settings.ttlMs,
      ask: this.#ask,
      // With `masterPreferred`, a replica may answer a read that is still in flight here.
      isInOrder: (command) => redis.commandQueue.peekFront()?.command !== command && !parts.delivery?.gate.isClosed,
      mayAsk: (database) => this.#isSteady && !this.#isInTransaction && session.database.index === database,
      refused: (error) => this.#refused('PTTL or HPTTL', error),
    }
    hook(redis, 'setStatus', (base, status, argument) => {
      if (status === 'close' || status === 'end') this.#endTracking()
      base(status, argument)
    })
  }

  get stats(): CacheStats {
    return this.#counters.stats
  }

  /** Takes a command before it is sent. Returns whether the cache answers it. */
  answers(command: Read, stream: unknown): boolean {
    const effect = effectOf(command)
    if (effect !== 'reads-key' && effect !== 'reads-keys') this.#observe(command, effect, stream)
    else if (stream !== undefined) return false
    else if (command.fill === undefined) return this.#read(command, effect === 'reads-keys')
    // A read that was issued without a connection passes again when ioredis sends its offline queue.
    else if (command.fill?.isWaiting) this.#begin(command, command.fill, this.#parts.clock.now())
    return false
  }

  /** Forgets every reply, including those that are still on their way. */
  flush(): void {
    this.#store.clear()
    this.#tracking?.revoke()
  }

  #read(command: Read, hasManyKeys: boolean): boolean {
    const { redis, session, settings, clock } = this.#parts
    const { args, replyEncoding } = command
    const database = session.database.index
    const asText = replyEncoding === 'utf8'
    // The reads of from() and durable() ask for a particular node.
    const isDirected = command.isRouted && (!command.route || command.route.demand !== this.#parts.reads)
    if (isDirected || this.#isInTransaction || args.length === 0 || (replyEncoding && !asText)) {
      command.fill = null
      return false
    }
    const key = nameOf(args[0])
    const signature = signatureOf(command, asText, database ?? -1, this.#database)
    const others = hasManyKeys && args.length > 1 ? args.slice(1).map(nameOf) : undefined
    const now = clock.now()
    const tracking = this.#tracking
    const isLeased = tracking !== undefined && now < tracking.leaseEnd && tracking.stream === redis.stream
    const entry = isLeased && this.#isSteady ? this.#store.get(key, signature, now) : undefined
    if (entry) {
      if (others) for (const other of others) this.#store.touch(other)
      this.#counters.add('hits', 1)
      command.setReplyContext?.(redis.condition)
      this.#pacer.deliver(command, asText ? entry.value : copyReply(entry.value, false), now)
      return true
    }
    this.#counters.add('misses', 1)
    command.fill = null
    if (database === undefined || this.#isOff || (others?.length ?? 0) >= settings.maxEntries) return false
    // A maintenance handoff of ioredis replaces the connection without a change of status.
    if (tracking && tracking.stream !== redis.stream) this.#endTracking()
    const slots = others?.map((other) => this.#store.reserve(other))
    command.fill = new Fill(signature, database, this.#store.reserve(key), slots)
    if (redis.status === 'ready') this.#begin(command, command.fill, now)
    return false
  }

  #begin(command: Read, fill: Fill, now: number): void {
    if (this.#parts.redis.condition?.protocol !== 3) this.#turnOff(noResp3())
    if (!this.#isSteady || this.#isOff) {
      command.fill = null
      return
    }
    this.#tracking ??= this.#track()
    this.#tracking.start()
    this.#lastFillAt = now
    fill.begin(command, this.#tracking, now, this.#fillParts)
  }

  /** The client's own writes take effect here when they are issued: the server's invalidation comes after their reply. */
  #observe(command: Sendable, effect: Effect, stream: unknown): void {
    if (effect === 'writes-keys') this.#invalidate(command.getKeys())
    else if (effect === 'barrier') this.#tracking?.revoke()
    else if (effect === 'ends-tracking') this.#awaitEndOfTracking(command)
    else if (effect === 'none') return
    else if (this.#tracking || !isOfHandshake(this.#parts.redis, command, stream)) this.#invalidate(null)
    else if (command.name === 'hello') this.#server.greeting(command)
  }

  /** The command may be held for a later connection, so only its reply shows which one it has changed. */
  #awaitEndOfTracking(command: Sendable): void {
    const words = [command.name, ...(/^(?:client|hello)$/i.test(command.name) ? [command.args[0]] : [])]
    this.#endingTracking++
    this.flush()
    onReply(command, () => {
      this.#endingTracking--
      this.#turnOff(trackingEnded(words.join(' ')))
    })
  }

  #invalidate(keys: readonly unknown[] | null): void {
    const { size } = this.#store
    let dropped = keys === null ? size : 0
    if (keys === null) this.flush()
    else if (size > 0) for (const key of keys) if (this.#store.delete(nameOf(key))) dropped++
    if (dropped > 0) this.#counters.add('invalidations', dropped)
  }

  /** Whether a command that is issued now is written at once, behind all earlier ones. */
  get #isSteady(): boolean {
    const { redis, session, delivery } = this.#parts
    return redis.status === 'ready' && session.isOpen && !delivery?.gate.isClosed && redis.stream?.writable === true
  }

  /** After WATCH, a cached reply could be older than the watch. */
  get #isInTransaction(): boolean {
    const { redis, session, delivery } = this.#parts
    return session.isInMulti || (delivery ? delivery.transactions.isUnderWay : redis.condition?.watching === true)
  }

  get #isOff(): boolean {
    const { status, stream } = this.#parts.redis
    return this.#endingTracking > 0 || (status === 'ready' && stream === this.#untrackable)
  }

  #track(): Tracking {
    const { redis, clock, settings } = this.#parts
    const { connector } = redis
    if (connector instanceof TopologyConnector) {
      // A failover can reorder reads and writes, and a rollback can keep the connection.
      this.#unwatch = connector.watch.onChange(() => {
        if (connector.watch.isFenced || connector.leadsTo !== 'right') this.flush()
      })
    }
    return new Tracking({
      redis,
      clock,
      leaseMs: settings.leaseMs,
      hasFieldExpiry: this.#server.mayHaveFieldExpiry,
      ask: this.#ask,
      wantsHeartbeat: () => {
        if (clock.now() > this.#lastFillAt + settings.ttlMs) this.#store.clear()
        return this.#store.size > 0 && this.#isSteady && !this.#isInTransaction
      },
      invalidated: (keys) => this.#invalidate(keys),
      failed: (error) => {
        this.flush()
        this.#refused('CLIENT TRACKING', error)
      },
    })
  }

  #endTracking(): void {
    this.#store.clear()
    this.#tracking?.end()
    this.#unwatch?.()
    this.#tracking = this.#unwatch = undefined
  }

  #refused(command: string, error: Error): void {
    if (isLasting(error)) this.#turnOff(commandRefused(command, error))
  }

  #turnOff(reason: Error): void {
    const { redis } = this.#parts
    if (this.#untrackable === redis.stream) return
    this.#untrackable = redis.stream
    this.#endTracking()
    process.nextTick(() => redis.silentEmit('error', reason))
  }

  readonly #ask: Ask = (name, args, done) => {
    const { delivery, send } = this.#parts
    const command = delivery?.ledger.internal(name, args) ?? Object.assign(ownCommand(name, args), { isTraced: true })
    onReply(command, done)
    send(command)
  }
}
