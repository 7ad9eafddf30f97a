import { configError } from '../base/errors.js'
import { type Group, group, milliseconds, unlessFalse, wholeNumber } from './group.js'

/**
 * A pool's size limits and timeouts. All times are in milliseconds.
 *
 * @example
 * ```ts
 * createPool({ pool: { min: 2, max: 20, acquireTimeoutMs: 1000 } })
 * ```
 */
export interface PoolSettings {
  /**
   * The minimum number of connections, kept open even when idle.
   * @default 0
   */
  readonly min: number
  /**
   * The maximum number of connections.
   * @default 10
   */
  readonly max: number
  /**
   * How long a caller waits for a connection.
   * @default 5000
   */
  readonly acquireTimeoutMs: number
  /**
   * The maximum number of waiting callers. Further calls reject with `POOL_EXHAUSTED`. 0 disables queueing.
   * @default 1000
   */
  readonly maxWaiting: number
  /**
   * How long an idle connection in excess of `min` stays open.
   * @default 30000
   */
  readonly idleTimeoutMs: number
  /**
   * How long a connection may be in use before the pool emits `borrow-overdue`. The pool does not reclaim it, because
   * it may still be busy.
   * @default 60000
   */
  readonly borrowLimitMs: number
}

export const POOL: Group<PoolSettings> = group<PoolSettings>('pool', {
  min: [0, wholeNumber(0)],
  max: [10, wholeNumber(1)],
  acquireTimeoutMs: [5000, milliseconds],
  maxWaiting: [1000, wholeNumber(0)],
  idleTimeoutMs: [30_000, milliseconds],
  borrowLimitMs: [60_000, milliseconds],
})

/** The option `pool` with defaults filled in. Throws `CONFIG_INVALID`. */
export const resolvePool = (given: unknown): PoolSettings => {
  const settings = POOL.resolve(unlessFalse(given))
  if (settings.min <= settings.max) return settings
  throw configError(`Expected pool.min to be no more than pool.max (${settings.max}), got ${settings.min}.`)
}
