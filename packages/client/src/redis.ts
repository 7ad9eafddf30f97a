import type { Redis as IORedis } from 'ioredis'
import { systemClock } from './base/clock.js'
import { Client, insidesOf } from './client.js'
import { commandsThat } from './commands/traits.js'
import { TopologyConnector } from './connection/connector.js'
import { type CloseOptions, closeClient } from './connection/goodbye.js'
import { abortable } from './delivery/abortable.js'
import { type CallOptions, type Commands, commandsWith } from './delivery/with.js'
import { type Durable, type DurableOptions, durableCommands } from './durable/durable.js'
import { DurableWrites } from './durable/durable-writes.js'
import { internals } from './ioredis/internals.js'
import { override } from './ioredis/override.js'
import type { MappingOf, ReplyMapping } from './ioredis/reply-mapping.js'
import { wrapPageReader } from './ioredis/scan.js'
import type { FromOptions, ReadFrom } from './options/reads.js'
import type { Options } from './options/types.js'
import type { ClientReads } from './reads/client-reads.js'
import type { SwitchoverOptions } from './switchover/options.js'
import type { Switchover } from './switchover/progress.js'

/**
 * An ioredis client that connects through Redis Sentinel and follows failovers. It supports the commands, options and
 * events of ioredis.
 *
 * Without an address in its arguments, it uses `REDIS_SENTINELS`, the Service `redis-sentinel` or `REDIS_URL`, in that
 * order. The constructor throws a `SwitchmasterError` with the code `CONFIG_INVALID` or `SENTINELS_NOT_CONFIGURED` if
 * the configuration is invalid or missing. Later connection failures are `error` events, and the client keeps retrying.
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

  static {
    const streams = commandsThat('scans').flatMap((name) => [`${name}Stream`, `${name}BufferStream`] as const)
    override(Redis, streams, (redis, _method, _args, create) => {
      const stream = create()
      const { session, delivery } = insidesOf(redis)
      if (delivery) wrapPageReader(stream, (read, name) => session.cursors.restarting(read, name))
      return stream
    })
  }

  /** As in ioredis, for compatibility with node-redis; the same as `new Redis(...)`. */
  static override createClient(...args: ConstructorParameters<typeof IORedis>): Redis {
    return new Redis(...(args as unknown as [Options]))
  }

  override connect(callback?: (error?: Error | null) => void): Promise<void> {
    if (#closing in this) this.#closing = undefined
    return super.connect(callback)
  }

  /** Creates a client with the same options and the same shared topology. */
  override duplicate<O extends Partial<Options> | undefined = undefined>(override?: O): Redis<MappingOf<M, O>> {
    const inherited: Record<string, unknown> = { ...this.options, ...insidesOf(this).session.configured }
    for (const name of insidesOf(this).origin.fromEnvironment) delete inherited[name]
    const Class = this.constructor as new (options: Options) => Redis<MappingOf<M, O>>
    return new Class({ ...inherited, ...override } as Options)
  }

  /**
   * Returns the commands of this connection with a different retry policy, for a call, pipeline or transaction. Throws
   * `CONFIG_INVALID` if the policy is invalid.
   *
   * @example
   * ```ts
   * await redis.with({ resend: 'all' }).incr('visits') // may count twice after a lost connection
   * ```
   */
  with(options: CallOptions): Commands<M> {
    return commandsWith<M>(this, options)
  }

  /**
   * Returns the commands of this client with reads routed to `nodes`. Writes, scripts that are not read-only,
   * transactions, blocking commands and SCAN still go to the master. Throws `CONFIG_INVALID` if an argument is invalid.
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
   * Returns a command's reply, or rejects with `ABORTED` if `signal` is aborted first. A command that has not been sent
   * is cancelled, and the error's `outcome` is `not-executed`. A command that has been sent cannot be cancelled, so
   * `outcome` is `unknown`. For pipelines it is always `unknown`.
   *
   * @example
   * ```ts
   * await redis.abortable(redis.set('key', 'value'), AbortSignal.timeout(200))
   * ```
   */
  abortable<T>(answer: Promise<T>, signal: AbortSignal): Promise<T> {
    const { ledger, tracker } = insidesOf(this).delivery ?? {}
    return abortable(
      answer,
      signal,
      (given, error) => ledger?.giveUp(given, error, tracker?.findUnsent(given)) ?? false,
    )
  }

  /**
   * Returns commands that resolve only after `replicas` replicas hold the state that the reply describes. They stay in
   * order with the client's other commands. Concurrent durable commands share one WAIT on a second connection.
   *
   * Throws `CONFIG_INVALID` if an option is invalid. A command can reject with a {@link DurabilityError}:
   * `NOT_ENOUGH_REPLICAS` if too few replicas are available (nothing is sent), or `DURABILITY_NOT_REACHED` if too few
   * acknowledged in time (the master executed the write, but a failover can lose it).
   *
   * @example
   * ```ts
   * await redis.durable({ replicas: 1, timeoutMs: 500 }).set('order:7', 'paid')
   * ```
   */
  durable(options: DurableOptions): Durable {
    this.#durable ??= new DurableWrites(this, insidesOf(this).session)
    this.#durable.onWritesLost ??= (event) => insidesOf(this).loss?.forward(event)
    this.#durable.onDiverted ??= () => insidesOf(this).cache?.connection.interrupt()
    return durableCommands(this.#durable, options)
  }

  /**
   * Promotes a replica while the master pauses the writes of all clients, so that no acknowledged write is lost if the
   * result's `sealed` is `true`. Once the replica has caught up, the sentinels promote it. The old master becomes a
   * replica and rejects the paused writes with READONLY, without executing them. Reads continue. Requires additional
   * ACL permissions; see docs/acl.md.
   *
   * Rejects with `SWITCHOVER_REFUSED` (see {@link SwitchoverRefusedError}), `FAILOVER_IN_PROGRESS` or
   * `SWITCHOVER_TIMEOUT`. A refusal changes nothing. A failover that a sentinel has started continues in the
   * background.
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
   * Closes the client permanently. It waits for outstanding replies, then releases the socket and timers. The last
   * client in a process also closes the sentinel connections. It never rejects, and repeated calls return the same
   * promise.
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
