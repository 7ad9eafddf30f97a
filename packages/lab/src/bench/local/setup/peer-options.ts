/** The options with which ioredis and iovalkey follow a failover soonest. docs/benchmarks.md describes them. */
export const TUNED_IOREDIS = {
  failoverDetector: true,
  enableAutoPipelining: true,
  // The default backoff can sleep for seconds after the promotion.
  retryStrategy: (): number => 50,
  sentinelRetryStrategy: (): number => 50,
  // At 50 ms per attempt, the default of 20 attempts would reject commands before the promotion.
  maxRetriesPerRequest: null,
  // By default, a frozen master gets two seconds to close the connection.
  disconnectTimeout: 50,
  reconnectOnError: ({ message }: Error): 2 | false => /^(READONLY|NOREPLICAS)/.test(message) && 2,
} as const

/** With these, ioredis gives up a silent master, and skips a silent sentinel, before the promotion. */
export const IOREDIS_TIMEOUTS = { socketTimeout: 2_000, sentinelCommandTimeout: 100 } as const

/** By default, node-redis starts a timer for every command, which costs throughput. */
export const FAST_NODE_REDIS = { commandOptions: { timeout: 0 } } as const

/** node-redis postpones the remaining commands when its socket has buffered this much. The default is 64 KiB. */
export const LARGE_WRITE_BUFFER = { writableHighWaterMark: 16_777_216 } as const

/** node-redis does not subscribe to `+switch-master`, so it loses fewer writes if it polls. */
export const TUNED_NODE_REDIS = { reserveClient: true, scanInterval: 250 } as const

/**
 * With these, node-redis skips a silent sentinel. The pings keep its idle subscription from timing out too. It does not poll,
 * because commands wait for a discovery, and one that outlasts `scanInterval` starts again.
 */
export const NODE_REDIS_TIMEOUTS = {
  scanInterval: 0,
  sentinelClientOptions: { pingInterval: 100, socket: { socketTimeout: 250 } },
} as const
