import type { Address } from '../base/address.js'
import { LONGEST_TIMER_MS } from '../base/clock.js'
import { configError } from '../base/errors.js'
import { show } from '../options/show.js'
import type { SwitchoverProgress } from './progress.js'

/** Options of {@link Redis.switchover}. */
export interface SwitchoverOptions {
  /**
   * The replica to promote, as listed in `redis.topology.replicas`: an address object or `host:port`.
   * @default the replica that the sentinels prefer: lowest `replica-priority`, then the most data
   */
  readonly to?: Address | string | undefined
  /**
   * The timeout of the call, in milliseconds. A failover that a sentinel has started by then continues in the
   * background. If you set `to`, sentinels before Redis 7.0 need up to 10 seconds to notice the choice.
   * @default 20000
   */
  readonly timeoutMs?: number | undefined
  /** Cancels the switchover and reverts its changes. It has no effect once a sentinel has been asked to fail over. */
  readonly signal?: AbortSignal | undefined
  /** Called after each step. If it throws, the error is rethrown when the switchover ends. */
  readonly onProgress?: ((progress: SwitchoverProgress) => void) | undefined
}

/** {@link SwitchoverOptions}, checked. */
export interface SwitchoverRequest {
  readonly to: Address | undefined
  readonly timeoutMs: number
  readonly signal: AbortSignal | undefined
  readonly onProgress: (progress: SwitchoverProgress) => void
}

const DEFAULT_TIMEOUT_MS = 20_000

/** Nothing less is enough for Sentinel's own states, one of which takes up to 100 ms. */
const LEAST_TIMEOUT_MS = 1000

/** Throws `CONFIG_INVALID` where that makes no sense. */
export const readSwitchoverOptions = (options: SwitchoverOptions): SwitchoverRequest => {
  const { to, timeoutMs = DEFAULT_TIMEOUT_MS, signal, onProgress = () => {} } = options
  if (!(typeof timeoutMs === 'number' && timeoutMs >= LEAST_TIMEOUT_MS && timeoutMs <= LONGEST_TIMER_MS)) {
    throw configError(
      `Expected timeoutMs of switchover() to be at least ${LEAST_TIMEOUT_MS} (milliseconds), got ${show(timeoutMs)}.`,
    )
  }
  return { to: to === undefined ? undefined : readAddress(to), timeoutMs, signal, onProgress }
}

const readAddress = (to: Address | string): Address => {
  const { host, port } = typeof to === 'string' ? splitAddress(to) : to
  if (typeof host === 'string' && host !== '' && Number.isInteger(port) && port > 0 && port < 65_536) {
    return { host, port }
  }
  throw configError(`Expected to of switchover() to be a replica's address, such as 'redis-1:6379', got ${show(to)}.`)
}

const splitAddress = (text: string): Address => {
  const colon = text.lastIndexOf(':')
  const host = text.slice(0, Math.max(0, colon)).replace(/^\[(.*)\]$/, '$1')
  return { host, port: Number(text.slice(colon + 1)) }
}
