import type { Redis as IORedis } from 'ioredis'
import { systemClock } from './base/clock.js'
import { MAKE_DUPLICATE } from './base/own-connector.js'
import { Client, insidesOf } from './client.js'
import { type CloseOptions, closeClient } from './connection/goodbye.js'
import { abortable } from './delivery/abortable.js'
import { type CallOptions, type Commands, commandsWith } from './delivery/with.js'
import { duplicateOf, optionsOfDuplicate } from './duplicate.js'
import type { Durable, DurableOptions } from './durable/method/durable.js'
import type { MappingOf, ReplyMapping } from './ioredis/reply-mapping.js'
import type { FromOptions, ReadFrom } from './options/reads.js'
import { standaloneOf } from './options/resolved.js'
import type { Options } from './options/types.js'
import { openReads } from './stages.js'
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
  /** As in ioredis, for compatibility with node-redis; the same as `new Redis(...)`. */
  static override createClient(...args: ConstructorParameters<typeof IORedis>): Redis {
    return new Redis(...(args as unknown as [Options]))
  }

  /**
   * Creates a client with the same options and the same shared topology. The duplicate of a subclass's client has that
   * class, unless its constructor throws when it is given the options.
   */
  override duplicate<O extends Partial<Options> | undefined = undefined>(override?: O): Redis<MappingOf<M, O>> {
    return duplicate(this, override, insidesOf(this).client.constructor as typeof Redis) as Redis<MappingOf<M, O>>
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
    const insides = insidesOf(this)
    insides.from ??= insides.reads ?? openReads(insides, insides)
    return insides.from.view(nodes, options) as Commands<M>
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
    const { delivery } = insidesOf(this)
    return abortable(
      answer,
      signal,
      (given, error) => delivery?.giveUp(given, error) ?? false,
      () => delivery?.waits.message,
    )
  }

  /**
   * Returns commands that resolve only after `replicas` replicas hold the state that the reply describes. They stay in
   * order with the client's other commands. Unless the client waits for as many anyway, they share one WAIT on a second
   * connection. With `standalone` and no sentinels, they wait for no replica.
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
    const insides = insidesOf(this)
    const { durableCommands } = require('./durable/method/durable.js') as typeof import('./durable/method/durable.js')
    const { DurableWrites } =
      require('./durable/method/durable-writes.js') as typeof import('./durable/method/durable-writes.js')
    insides.durable ??= new DurableWrites({
      parent: insides,
      isStandalone: standaloneOf(insides.origin.resolved) !== undefined,
      duplicate: (override) => insidesOf(duplicate(this, override, Redis)),
      onWritesLost: (event) => insides.loss?.forward(event),
    })
    return durableCommands(insides.durable, options)
  }

  /**
   * Promotes a replica while the master pauses the writes of all clients, so that no acknowledged write is lost if the
   * result's `sealed` is `true`. Once the replica has caught up, the sentinels promote it. The old master becomes a
   * replica and rejects the paused writes with READONLY, without executing them. Reads continue. Requires additional
   * ACL permissions; see docs/security.md.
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
  switchover(options?: SwitchoverOptions): Promise<Switchover> {
    // It is loaded only by the clients that use it, which keeps the import fast.
    const loaded = require('./switchover/switchover.js') as typeof import('./switchover/switchover.js')
    return loaded.switchover(insidesOf(this).connector?.access, options ?? {})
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
  close(options?: CloseOptions): Promise<void> {
    const drainMs = options?.drainMs ?? 1000
    const insides = insidesOf(this)
    insides.closing ??= Promise.all([
      insides.session.shutdown.close(drainMs),
      closeClient(insides.client, insides.redis, drainMs, systemClock),
    ]).then(() => {})
    return insides.closing
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close()
  }
}

const duplicate = (client: object, override: object | undefined, Class: typeof Redis): object => {
  const { redis, session, origin } = insidesOf(client)
  const options = optionsOfDuplicate({ ...redis.options, ...session.configured }, origin.fromEnvironment, {
    ...override,
  })
  const make = (client as { [MAKE_DUPLICATE]?: (options: object) => object })[MAKE_DUPLICATE]
  return make ? make(options) : duplicateOf(Class, Redis, options)
}
