/** An exponential backoff: the delay starts at `firstMs` and doubles with each attempt, up to `maxMs`. */
export interface Backoff {
  readonly firstMs: number
  readonly maxMs: number
}

/** The delay before attempt number `attempt` (from 0), in milliseconds. */
export const backoffMs = ({ firstMs, maxMs }: Backoff, attempt: number): number =>
  Math.min(firstMs * 2 ** attempt, maxMs)

/** The backoff for each kind of connection. A client's main connection follows ioredis' `retryStrategy` instead. */
export const RECONNECT_DELAYS = {
  sentinel: { firstMs: 100, maxMs: 5000 },
  /** A replica that is about to become master. */
  candidate: { firstMs: 10, maxMs: 5000 },
  /** A connection of a pool. */
  pooled: { firstMs: 50, maxMs: 2000 },
} as const

/** Half of the delay is random, so that many clients do not reconnect at the same moment. */
export const reconnectDelay = (to: keyof typeof RECONNECT_DELAYS, attempt: number, random: number): number =>
  backoffMs(RECONNECT_DELAYS[to], attempt) * (0.5 + random / 2)
