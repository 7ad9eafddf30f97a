import type { Redis as IORedis } from 'ioredis'
import { systemClock } from './base/clock.js'
import { Client, insidesOf } from './client.js'
import { TopologyConnector } from './connection/connector.js'
import { type CloseOptions, closeClient } from './connection/goodbye.js'
import { abortable } from './delivery/abortable.js'
import { type CallOptions, type Commands, commandsWith } from './delivery/with.js'
import { type Durable, type DurableOptions, durableCommands } from './durable/durable.js'
import { DurableWrites } from './durable/durable-writes.js'
import { internals } from './ioredis/internals.js'
import type { MappingOf, ReplyMapping } from './ioredis/reply-mapping.js'
import type { FromOptions, ReadFrom } from './options/reads.js'
import type { Options } from './options/types.js'
import type { ClientReads } from './reads/client-reads.js'
import type { SwitchoverOptions } from './switchover/options.js'
import type { Switchover } from './switchover/progress.js'

/**
 * ioredis' own class, connected through Redis Sentinel: every command, option and event of ioredis works as it does
 * there. What differs is which server it is connected to, and how soon.
 *
 * Without an address in its arguments it looks into the environment: `REDIS_SENTINELS`, the Service `redis-sentinel`,
 * `REDIS_URL`. Throws `SwitchmasterError` with code `CONFIG_INVALID` or `SENTINELS_NOT_CONFIGURED` at once where that
 * makes no sense. What goes wrong later is an `error` event, and the client goes on trying.
 *
 * @example
 * ```ts
 * await using redis = new Redis({ sentinels: [{ host: 's1', port: 26379 }], name: 'mymaster' })
 * redis.topology.on('switched', ({ from, to }) => console.log('new master', to))
 * await redis.set('key', 'value')
 * ```
 */
export class Redis<M extends ReplyMapping = 'legacy'> extends Client<M> {
  #closing: Promise<void> | undefined
  #durable: DurableWrites | undefined
  #reads: ClientReads<M> | undefined = readsElsewhere(this) ? this.#openReads() : undefined

  /** As in ioredis, for compatibility with node-redis; the same as `new Redis(...)`. */
  static override createClient(...args: ConstructorParameters<typeof IORedis>): Redis {
    return new Redis(...(args as unknown as [Options]))
  }

  override connect(callback?: (error?: Error | null) => void): Promise<void> {
    if (#closing in this) this.#closing = undefined
    return super.connect(callback)
  }

  /** A client of the same kind with the same options, and with the same view of the sentinels. */
  override duplicate<O extends Partial<Options> | undefined = undefined>(override?: O): Redis<MappingOf<M, O>> {
    const inherited: Record<string, unknown> = { ...this.options, ...insidesOf(this).session.configured }
    for (const name of insidesOf(this).origin.fromEnvironment) delete inherited[name]
    const Class = this.constructor as new (options: Options) => Redis<MappingOf<M, O>>
    return new Class({ ...inherited, ...override } as Options)
  }

  /**
   * The same commands on the same connection, with another rule for what is sent again when it is lost: for a call, a
   * pipeline or a transaction. Throws `CONFIG_INVALID` at once for a rule that makes no sense.
   *
   * @example
   * ```ts
   * await redis.with({ resend: 'all' }).incr('visits') // once too often rather than not at all
   * ```
   */
  with(options: CallOptions): Commands<M> {
    return commandsWith<M>(this, options)
  }

  /**
   * The same commands, of which those that only read are answered by whom `nodes` says. Writes, scripts, transactions,
   * blocking commands and SCAN go to the master as ever. Throws `CONFIG_INVALID` at once for what makes no sense.
   *
   * @example
   * ```ts
   * const write = redis.set('name', 'Ada')
   * await redis.from('replicaPreferred', { maxLagMs: 500 }).get('visits')
   * await redis.from('replicaPreferred', { after: write }).get('name') // sees what was written
   * ```
   */
  from(nodes: ReadFrom, options?: FromOptions): Commands<M> {
    this.#reads ??= this.#openReads()
    return this.#reads.from(nodes, options)
  }

  /**
   * The answer to a command of this client, unless `signal` is aborted first. What still waits to be sent then is not
   * sent any more; what has been sent cannot be called back, and nobody waits for its answer. The error has the code
   * `ABORTED` and says by its `outcome` which of the two it was; of pipelines it says `unknown`.
   *
   * @example
   * ```ts
   * await redis.abortable(redis.set('key', 'value'), AbortSignal.timeout(200))
   * ```
   */
  abortable<T>(answer: Promise<T>, signal: AbortSignal): Promise<T> {
    return abortable(answer, signal, (given, error) => insidesOf(this).delivery?.ledger.giveUp(given, error) ?? false)
  }

  /**
   * The same commands, in order with all others, each of which resolves only once `replicas` replicas hold the state
   * that its reply describes. Many can be under way at once: one WAIT, on a second connection, serves them all.
   *
   * Throws `CONFIG_INVALID` at once for numbers that make no sense. A command rejects with {@link DurabilityError}:
   * `NOT_ENOUGH_REPLICAS` where there are not as many (nothing is sent), `DURABILITY_NOT_REACHED` where too few had it
   * in time: then the master has executed it, and `outcome` is `unknown` because it may be lost with the master.
   *
   * @example
   * ```ts
   * await redis.durable({ replicas: 1, timeoutMs: 500 }).set('order:7', 'paid')
   * ```
   */
  durable(options: DurableOptions): Durable {
    this.#durable ??= new DurableWrites(this, insidesOf(this).session)
    return durableCommands(this.#durable, options)
  }

  /**
   * Makes a replica the master without losing a write, whatever clients there are: the master holds writes back until
   * the replica has everything, the sentinels promote it, and the old master becomes its replica and answers READONLY
   * to what it held back (not executed). Reads go on. It takes rights of its own: see docs/acl.md.
   *
   * Rejects with `SWITCHOVER_REFUSED` ({@link SwitchoverRefusedError} says why), `FAILOVER_IN_PROGRESS`, or
   * `SWITCHOVER_TIMEOUT`. A refusal changes nothing; a failover that a sentinel has begun is completed in the background.
   *
   * @example
   * ```ts
   * const { to, pausedMs } = await redis.switchover({ to: 'redis-1:6379', timeoutMs: 15_000 })
   * ```
   */
  switchover(options: SwitchoverOptions = {}): Promise<Switchover> {
    const { connector } = internals(this)
    // Loaded by those who need it, as reads from replicas are.
    const loaded = require('./switchover/switchover.js') as typeof import('./switchover/switchover.js')
    return loaded.switchover(connector instanceof TopologyConnector ? connector.access : undefined, options)
  }

  /**
   * Closes the client for good: waits for the answers to what has been sent, then frees the socket, the timers and,
   * with the last client of the process, the connections to the sentinels. Never rejects; calling it again returns the
   * same promise.
   *
   * @example
   * ```ts
   * process.once('SIGTERM', () => redis.close({ drainMs: 5000 }))
   * ```
   */
  close({ drainMs = 1000 }: CloseOptions = {}): Promise<void> {
    this.#closing ??= Promise.all([
      insidesOf(this).session.shutdown.close(drainMs),
      closeClient(this, drainMs, systemClock),
    ]).then(() => {})
    return this.#closing
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close()
  }

  /** Loaded by those who need it: `import` is no slower for the others. */
  #openReads(): ClientReads<M> {
    const loaded = require('./reads/client-reads.js') as typeof import('./reads/client-reads.js')
    const { origin, delivery, session } = insidesOf(this)
    return new loaded.ClientReads<M>(this, session, delivery, origin.resolved)
  }
}

const readsElsewhere = (client: object): boolean => {
  const { resolved } = insidesOf(client).origin
  return resolved.kind === 'sentinel' && resolved.reads.from !== 'master'
}
