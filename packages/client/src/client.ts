import { inspect } from 'node:util'
import { Redis as IORedis, type RedisOptions } from 'ioredis'
import { type Origin, readOrigin } from './arguments.js'
import { formatAddress } from './base/address.js'
import { systemClock } from './base/clock.js'
import type { ClientCache } from './cache/client-cache.js'
import { TopologyConnector } from './connection/connector.js'
import type { Delivery } from './delivery/delivery.js'
import { follow } from './delivery/follow.js'
import type { Recovery } from './delivery/recovery.js'
import { NO_STATS, type Stats } from './delivery/tally.js'
import { cancelReconnect, type Item, internals, type Sendable } from './ioredis/internals.js'
import { nextAttempt } from './ioredis/next-attempt.js'
import { override } from './ioredis/override.js'
import type { OptionsFor, ReplyMapping } from './ioredis/reply-mapping.js'
import { LossReporter } from './loss/reporter.js'
import type { ExactlyOnce, ExactlyOnceParts } from './once/exactly-once.js'
import type { ResolvedCache } from './options/cache.js'
import { changesSession, Session } from './session/session.js'
import { Topology } from './topology/topology.js'

type Command = Parameters<IORedis['sendCommand']>[0]
type CommandItem = Parameters<IORedis['handleReconnection']>[1]
type Stream = Parameters<IORedis['sendCommand']>[1]

/** For what this package builds on a client, and for nobody else. */
export interface Insides {
  readonly origin: Origin
  readonly delivery: Delivery | undefined
  readonly session: Session
  readonly loss: LossReporter | undefined
  readonly cache: ClientCache | undefined
}

export let insidesOf: (client: object) => Insides

/** An ioredis subclass that discovers the master through Sentinel and holds writes during a failover. */
export class Client<M extends ReplyMapping = 'legacy'> extends IORedis<M> {
  readonly #origin: Origin
  readonly #recovery: Recovery | undefined
  readonly #delivery: Delivery | undefined
  readonly #topology: Topology
  readonly #session: Session
  readonly #loss: LossReporter | undefined
  readonly #cache: ClientCache | undefined
  readonly #once: ExactlyOnce | undefined

  constructor(port: number, host: string, options: OptionsFor<M>)
  constructor(path: string, options: OptionsFor<M>)
  constructor(port: number, options: OptionsFor<M>)
  constructor(port: number, host: string)
  constructor(options: OptionsFor<M>)
  constructor(port: number)
  constructor(path: string)
  constructor()
  constructor(...args: unknown[]) {
    const { ioredis, ...origin } = readOrigin(args)
    super(ioredis as RedisOptions & { replyMapping?: M })
    this.#origin = origin
    // From here on: what ioredis did within super() ran without the fields of this class.
    const { connector } = internals(this)
    if (connector instanceof TopologyConnector && origin.resolved.kind === 'sentinel') {
      this.#topology = connector.watch.topology
      const write = (command: Sendable, stream: unknown) => super.sendCommand(command as Command, stream as Stream)
      const { once: options } = origin.resolved
      const send = options ? (command: Sendable, stream: unknown) => this.#once?.send(command, stream) : write
      const fail = (error: Error, item: Item) => super.handleReconnection(error, item as unknown as CommandItem)
      const { delivery, recovery } = follow(this, connector, origin.resolved, origin.secrets, { send, fail })
      this.#delivery = delivery
      this.#recovery = recovery
      if (options) this.#once = this.#openOnce({ connector, delivery, options, send: write })
    } else {
      this.#topology = new Topology()
    }
    const scripts = connector instanceof TopologyConnector ? connector.watch.facts.scripts : undefined
    this.#session = new Session({
      redis: internals(this),
      clock: systemClock,
      scripts,
      secrets: scripts && origin.secrets,
    })
    const loss = origin.resolved.kind === 'sentinel' ? origin.resolved.loss : undefined
    if (loss && this.#delivery && connector instanceof TopologyConnector && connector.isForMaster) {
      const { ledger } = this.#delivery
      this.#loss = new LossReporter({ client: this, connector, ledger, journal: loss.journal })
    }
    if (origin.resolved.cache) this.#cache = this.#openCache(origin.resolved.cache)
  }

  /** This layer is loaded only by clients that use it. */
  #openOnce(parts: Pick<ExactlyOnceParts, 'connector' | 'delivery' | 'options' | 'send'>): ExactlyOnce {
    const loaded = require('./once/exactly-once.js') as typeof import('./once/exactly-once.js')
    const onReplyGone = (command: Sendable) => this.#loss?.executedWithoutReply(command)
    return new loaded.ExactlyOnce({ ...parts, redis: internals(this), clock: systemClock, onReplyGone })
  }

  /** The cache and its LRU library are loaded only by clients that use them. */
  #openCache(settings: ResolvedCache): ClientCache {
    const loaded = require('./cache/client-cache.js') as typeof import('./cache/client-cache.js')
    const { resolved } = this.#origin
    return new loaded.ClientCache({
      redis: internals(this),
      session: this.#session,
      delivery: this.#delivery,
      settings,
      reads: resolved.kind === 'sentinel' ? resolved.reads : undefined,
      clock: systemClock,
      send: (command) => this.#send(command, undefined),
      client: this,
      usualMethods: USUAL_METHODS,
    })
  }

  static {
    insidesOf = (client) => ({
      origin: (client as Client).#origin,
      delivery: (client as Client).#delivery,
      session: (client as Client).#session,
      loss: (client as Client).#loss,
      cache: (client as Client).#cache,
    })
    // What `console.log` shows: ioredis would print its options, and the passwords among them.
    const value = function (this: Client): string {
      const { masterName, master } = this.topology
      const at = master ? ` on ${formatAddress(master)}` : ''
      return `${this.constructor.name} { ${this.status}${masterName && `, ${masterName}${at}`} }`
    }
    Object.defineProperty(Client.prototype, inspect.custom, { value, configurable: true, writable: true })
    override(Client, ['multi', 'exec'], (redis, method, _args, call) =>
      redis.#delivery ? redis.#delivery.transactions.trackResult(method, call) : call(),
    )
  }

  /** The current master, replicas and sentinels. Clients of the same master in a process share this view. */
  get topology(): Topology {
    return this.#topology
  }

  /** This client's counters, for logs or a custom metrics exporter. */
  stats(): Stats {
    const lost = this.#loss?.lost ?? NO_STATS.lost
    return { ...NO_STATS, ...this.#delivery?.tally.stats, lost, cache: this.#cache?.stats ?? NO_STATS.cache }
  }

  /**
   * Resolves when the client is ready, as in ioredis. If the attempt fails, it rejects with the reason and the client
   * keeps retrying.
   */
  override connect(callback?: (error?: Error | null) => void): Promise<void> {
    if (#origin in this) {
      if (this.status === 'end') this.#session.shutdown.reopen()
      cancelReconnect(internals(this))
      this.#recovery?.connecting()
      this.#origin.secrets.tryRefresh(this.options, (error) => this.silentEmit('error', error))
    }
    const busy = ['connecting', 'connect', 'ready'].includes(this.status)
    const failed = (error: unknown): Promise<void> => {
      // That there is an attempt already is no failure of it.
      if (busy || !(#recovery in this)) throw error
      if (this.#recovery?.problem) throw this.#recovery.problem
      // The master was replaced during the handshake, so the result is that of the attempt at its successor.
      if (this.#delivery?.changeover.hasMoved && this.status !== 'end') return nextAttempt(this, error).catch(failed)
      throw error
    }
    const ready = super.connect().catch(failed)
    const connected = #once in this && this.#once ? ready.then(() => this.#once?.permitted) : ready
    if (callback) connected.then(() => callback(null), callback)
    return connected
  }

  override disconnect(reconnect = false): void {
    if (reconnect && #recovery in this && this.#recovery?.reconnect()) return
    if (!reconnect && #session in this) this.#session.shutdown.disconnect()
    super.disconnect(reconnect)
  }

  /** The number of commands that `enableAutoPipelining` has queued for the end of this event loop iteration. */
  override get autoPipelineQueueSize(): number {
    const { connector } = internals(this)
    const isOurs = this.options.enableAutoPipelining && connector instanceof TopologyConnector
    return isOurs ? connector.unsentWrites : super.autoPipelineQueueSize
  }

  /** @ignore */
  override sendCommand(command: Command, stream?: Stream): unknown {
    const sendable = command as unknown as Sendable
    if (changesSession(command.name)) this.#session.issue(sendable, stream)
    return this.#cache?.answers(sendable, stream) ? command.promise : this.#send(sendable, stream)
  }

  #send(command: Sendable, stream: Stream): unknown {
    const delivery = this.#delivery
    if (delivery?.intercepts(command)) return delivery.submit(command, stream)
    return this.#once ? this.#once.send(command, stream) : super.sendCommand(command as Command, stream)
  }

  /** @ignore */
  override handleReconnection(error: Error, item: CommandItem): void {
    if (!this.#delivery?.errorReply(error, item as unknown as Item)) super.handleReconnection(error, item)
    // A refused write is retried behind reads that were issued after it.
    else if (this.#delivery.gate.isClosed) this.#cache?.connection.interrupt()
  }
}

/** Captured before the application can patch them. */
const USUAL_METHODS = { get: Client.prototype.get, sendCommand: Client.prototype.sendCommand }
