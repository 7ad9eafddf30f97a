import { EventEmitter } from 'eventemitter3'
import type { Pool as GenericPool } from 'generic-pool'
import { type Clock, LONGEST_TIMER_MS, type Pace } from '../base/clock.js'
import { SwitchmasterError } from '../base/errors.js'
import { sleep } from '../base/sleep.js'
import { tellListeners } from '../base/tell-listeners.js'
import { unlessAborted } from '../base/unless-aborted.js'
import type { CloseOptions } from '../connection/goodbye.js'
import type { PoolSettings } from '../options/pool.js'
import type { Redis } from '../redis.js'
import type { Topology } from '../topology/topology.js'
import type { PooledRedis } from './connection.js'
import type { PoolEvents, PoolStats } from './events.js'
import { ConnectionFactory, type PoolSurroundings } from './factory.js'
import { undo } from './handover.js'

/** Options of {@link Pool.use}. */
export interface UseOptions {
  /**
   * Cancels the wait or the use. `use()` rejects immediately with the signal's reason, and the connection is closed
   * because the callback may still be using it.
   */
  readonly signal?: AbortSignal | undefined
}

/** A connection that is out. */
interface Lease {
  readonly client: PooledRedis
  readonly revoked: AbortController
  readonly stopClock: () => void
}

/** Long enough for a planned failover. */
const REPLACE_DRAIN_MS = 3000

/** At least twice within `idleTimeoutMs`. */
const evictionIntervalMs = (idleTimeoutMs: number): number =>
  Math.max(1, Math.min(10_000, Math.floor(idleTimeoutMs / 2)))

/** A pool of connections for exclusive use. Create one with `createPool()`. */
export class Pool extends EventEmitter<PoolEvents> {
  readonly #settings: PoolSettings
  readonly #clock: Clock
  readonly #pace: Pace
  readonly #template: PooledRedis
  readonly #waits: PoolSurroundings['waits']
  readonly #pool: GenericPool<PooledRedis>
  readonly #factory: ConnectionFactory
  readonly #leases = new Set<Lease>()
  readonly #returning = new Set<Promise<void>>()
  readonly #closing = new AbortController()
  /** Waiting callers are turned away before connections are closed. */
  readonly #shut = new AbortController()
  #waiting = 0
  #closed: Promise<void> | undefined
  readonly #counters = { replaced: 0, served: 0, timeouts: 0, exhausted: 0, overdue: 0 }

  /** @internal */
  constructor(settings: PoolSettings, surroundings: PoolSurroundings) {
    super()
    this.#settings = settings
    this.#clock = surroundings.clock
    this.#pace = surroundings
    this.#template = surroundings.template
    this.#waits = surroundings.waits
    this.#factory = new ConnectionFactory(surroundings, this.#closing.signal, (error) =>
      tellListeners(() => this.emit('error', error)),
    )
    // Loaded by those who need it: `import` is no slower for the others.
    const generic = require('generic-pool') as typeof import('generic-pool')
    this.#pool = generic.createPool(this.#factory, {
      min: settings.min,
      max: settings.max,
      testOnBorrow: true,
      // Those who have given up waiting leave the queue with this.
      acquireTimeoutMillis: settings.acquireTimeoutMs,
      softIdleTimeoutMillis: settings.idleTimeoutMs,
      idleTimeoutMillis: LONGEST_TIMER_MS,
      evictionRunIntervalMillis: evictionIntervalMs(settings.idleTimeoutMs),
      numTestsPerEvictionRun: settings.max,
    })
  }

  /** The topology that all connections share. It is updated while the pool has at least one connection. */
  get topology(): Topology {
    return this.#template.topology
  }

  get stats(): PoolStats {
    const { min, max, size, available, borrowed } = this.#pool
    const { created, destroyed } = this.#factory
    // generic-pool keeps those that it has cleared in its list.
    const idle = Math.min(available, size)
    return { min, max, size, idle, borrowed, waiting: this.#waiting, created, destroyed, ...this.#counters }
  }

  /**
   * Runs `callback` with exclusive use of a connection, and returns its result. The connection is always released. The
   * pool resets it if the callback left a WATCH or an open MULTI, and replaces it if it was lost or has a subscription,
   * another database or an outstanding command.
   *
   * Rejects with `POOL_TIMEOUT`, `POOL_EXHAUSTED`, `POOL_CLOSED` or the callback's error. After a failover, the
   * callback continues on the new master like any client: EXEC resolves with `null` if the WATCH was lost.
   *
   * @example
   * ```ts
   * const taken = await pool.use(async (redis) => {
   *   await redis.watch('seats')
   *   const seats = Number(await redis.get('seats'))
   *   return (await redis.multi().set('seats', seats - 1).exec()) !== null
   * })
   * ```
   */
  async use<T>(callback: (redis: Redis) => T | Promise<T>, options?: UseOptions): Promise<T> {
    const signal = options?.signal
    const borrowedAt = new Error('borrowed here')
    const client = await this.#borrow(signal)
    const lease = this.#lend(client, borrowedAt)
    const cutShort = signal ? AbortSignal.any([signal, lease.revoked.signal]) : lease.revoked.signal
    try {
      return await unlessAborted(callback(client), cutShort)
    } finally {
      this.#giveBack(lease, cutShort.aborted)
    }
  }

  /**
   * Closes the pool permanently. It rejects waiting callers, gives borrowers `drainMs` (default: 1000) to finish, and
   * then closes every connection. It never rejects, and repeated calls return the same promise.
   */
  close(options?: CloseOptions): Promise<void> {
    const drainMs = options?.drainMs ?? 1000
    this.#closed ??= this.#close(drainMs)
    return this.#closed
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close()
  }

  async #borrow(signal: AbortSignal | undefined): Promise<PooledRedis> {
    if (this.#closed) throw poolClosed()
    signal?.throwIfAborted()
    const { max, maxWaiting, acquireTimeoutMs } = this.#settings
    if (this.#pool.borrowed + this.#waiting >= max + maxWaiting) {
      this.#counters.exhausted++
      throw poolExhausted(maxWaiting, this.stats, this.#obstacle())
    }
    this.#waiting++
    const since = this.#clock.now()
    const acquiring = this.#pool.acquire()
    try {
      const giveUp = signal ? AbortSignal.any([signal, this.#shut.signal]) : this.#shut.signal
      return await unlessAborted(acquiring, giveUp)
    } catch (error) {
      // A connection that comes after all is for the next one.
      acquiring.then((late) => this.#pool.release(late)).catch(() => {})
      const isConnected = [...this.#leases].some(({ client }) => client.status === 'ready')
      if (!isConnected && !this.#closed) this.#waits?.borrowFailed(since, this.#factory.problem)
      if (!(error instanceof Error) || error.name !== 'TimeoutError' || signal?.aborted) throw error
      this.#counters.timeouts++
      throw poolTimeout(acquireTimeoutMs, this.stats, this.#factory.problem, this.#obstacle())
    } finally {
      this.#waiting--
    }
  }

  /** In an outage the borrowers cannot finish, and a larger pool would not help. */
  #obstacle(): string | undefined {
    for (const { client } of this.#leases) {
      const { waiting } = client.stats()
      if (waiting) return `a borrower's writes are ${waiting.message}`
    }
    return undefined
  }

  #lend(client: PooledRedis, { stack = '' }: Error): Lease {
    const { borrowLimitMs } = this.#settings
    const stopClock = this.#clock.after(borrowLimitMs, () => {
      this.#counters.overdue++
      tellListeners(() => this.emit('borrow-overdue', { heldMs: borrowLimitMs, borrowedAt: stack }))
    })
    const lease: Lease = { client, revoked: new AbortController(), stopClock }
    this.#leases.add(lease)
    this.#counters.served++
    this.#waits?.borrowed()
    return lease
  }

  #giveBack(lease: Lease, abandoned: boolean): void {
    const { client, stopClock } = lease
    stopClock()
    this.#leases.delete(lease)
    const verdict = client.verdict(abandoned)
    const keep = (): void => {
      client.wipe()
      void this.#pool.release(client)
    }
    if (verdict === 'keep') keep()
    else if (verdict === 'replace') this.#replace(client, abandoned)
    else {
      const reset = undo(this.#pace, () => client[verdict]())
      // The replies that have arrived meanwhile may show that a command of the borrower has failed.
      const isClean = (): boolean => ['keep', 'ping'].includes(client.verdict(false))
      const resetting = reset.then((worked) => (worked && isClean() ? keep() : this.#replace(client, false)))
      this.#returning.add(resetting)
      void resetting.then(() => this.#returning.delete(resetting))
    }
  }

  #replace(client: PooledRedis, abandoned: boolean): void {
    this.#counters.replaced++
    // Commands that the borrower has issued and not awaited still run, as they would on a client of its own.
    if (!abandoned && client.canDrain) void client.close({ drainMs: REPLACE_DRAIN_MS })
    else client.cut()
    void this.#pool.destroy(client)
  }

  async #close(drainMs: number): Promise<void> {
    this.#shut.abort(poolClosed())
    const deadline = this.#clock.now() + drainMs
    while (this.#leases.size > 0 && this.#clock.now() < deadline) await sleep(this.#clock, 5)
    this.#closing.abort()
    for (const lease of this.#leases) lease.revoked.abort(poolClosed())
    await Promise.all(this.#returning)
    await this.#pool.drain()
    await this.#pool.clear()
    this.#template.disconnect()
  }
}

type Load = Pick<PoolStats, 'max' | 'borrowed' | 'waiting'>

const load = ({ max, borrowed, waiting }: Load): string =>
  `${borrowed} of ${max} connections are in use, and ${waiting} ${waiting === 1 ? 'caller is waiting' : 'callers are waiting'}`

/** `problem` is why no connection can be opened, where that is so. */
const poolTimeout = (
  waitedMs: number,
  now: Load,
  problem: unknown,
  obstacle: string | undefined,
): SwitchmasterError => {
  const isBusy = now.borrowed >= now.max
  const advice = isBusy
    ? (obstacle ?? 'release connections sooner, or raise pool.max or pool.acquireTimeoutMs')
    : `no connection could be opened (${problem instanceof Error ? problem.message : 'none was ready in time'})`
  return new SwitchmasterError(
    'POOL_TIMEOUT',
    `timed out after ${waitedMs} ms waiting for a pool connection: ${load(now)}: ${advice}`,
    {
      cause: isBusy ? undefined : problem,
    },
  )
}

const poolExhausted = (maxWaiting: number, now: Load, obstacle: string | undefined): SwitchmasterError =>
  new SwitchmasterError(
    'POOL_EXHAUSTED',
    `the pool's wait queue is full (pool.maxWaiting is ${maxWaiting}): ${load(now)}: ` +
      (obstacle ?? 'reduce the load, or raise pool.max'),
  )

const poolClosed = (): SwitchmasterError =>
  new SwitchmasterError('POOL_CLOSED', 'the pool is closed: create a new one with createPool()')
