import { createRequire } from 'node:module'
import {
  type ClientAdapter,
  ioredis,
  ioredisFailoverDetector,
  iovalkey,
  iovalkeyFailoverDetector,
  nodeRedis,
  switchmaster,
  switchmasterDurable,
  switchmasterIsolationFence,
} from '@switchmaster/e2e'
import { nodeRedisWith, sentinelOptions, settingsFrom, switchmasterWith, trafficOf } from '@switchmaster/e2e/internal'
import { IOREDIS_TIMEOUTS, NODE_REDIS_TIMEOUTS, TUNED_IOREDIS, TUNED_NODE_REDIS } from './peer-options.js'

const require = createRequire(import.meta.url)

/**
 * ioredis or its fork in its best configuration. Their `failoverDetector` closes the client for good if Sentinel announces
 * the new master while the client is asking for it, which frequent retries make likely, so this client connects again.
 */
const tuned = (library: 'ioredis' | 'iovalkey', timeouts?: typeof IOREDIS_TIMEOUTS): ClientAdapter => ({
  name: `${library}-${timeouts ? 'timeouts' : 'tuned'}`,
  open: ({ env, key }) => {
    const { Redis } = require(library) as typeof import('ioredis')
    const redis = new Redis({ ...sentinelOptions(settingsFrom(env)), ...TUNED_IOREDIS, ...timeouts })
    const reconnect = (): void => void redis.connect().catch(() => {})
    redis.on('end', reconnect)
    return trafficOf(redis, key, async () => redis.off('end', reconnect).disconnect())
  },
})

const nondurable = switchmasterWith('switchmaster-nondurable', { durable: false })
const ioredisTuned = tuned('ioredis')
const ioredisTimeouts = tuned('ioredis', IOREDIS_TIMEOUTS)
const iovalkeyTuned = tuned('iovalkey')
const nodeRedisTuned = nodeRedisWith('node-redis-tuned', TUNED_NODE_REDIS)
const nodeRedisTimeouts = nodeRedisWith('node-redis-timeouts', { ...TUNED_NODE_REDIS, ...NODE_REDIS_TIMEOUTS })

/** A peer of the default client: it follows each write with `WAIT`. */
const withWait = (name: string, client: ClientAdapter): ClientAdapter => ({
  name,
  open: (target) => {
    const traffic = client.open(target)
    return { ...traffic, write: async (id) => void (await traffic.durable?.(id)) }
  },
})

const ioredisWait = withWait('ioredis-wait', ioredisTuned)
const ioredisTimeoutsWait = withWait('ioredis-timeouts-wait', ioredisTimeouts)

/** The clients that are measured by default. */
export const CLIENTS: readonly ClientAdapter[] = [
  switchmaster,
  nondurable,
  ioredis,
  ioredisTuned,
  ioredisWait,
  iovalkeyTuned,
  nodeRedis,
  nodeRedisTuned,
]

/** The clients that `--client` accepts. */
export const KNOWN: readonly ClientAdapter[] = [
  ...CLIENTS,
  ioredisTimeouts,
  ioredisTimeoutsWait,
  nodeRedisTimeouts,
  ioredisFailoverDetector,
  iovalkey,
  iovalkeyFailoverDetector,
  switchmasterIsolationFence,
  switchmasterDurable,
]

/** ioredis in its best configuration. */
export const TUNED: string = ioredisTuned.name

/** Tuned ioredis with the timeouts that it needs for a lost machine. */
export const WITH_TIMEOUTS: string = ioredisTimeouts.name

/** Tuned ioredis with `WAIT` after each write. */
export const WITH_WAIT: string = ioredisWait.name

/** node-redis in the configuration that loses the fewest writes. */
export const POLLING: string = nodeRedisTuned.name

/** The one that does not write while it is cut off. */
export const FENCED: string = switchmasterIsolationFence.name

/** Ours without options. */
export const OURS: string = switchmaster.name

/** Ours with `durable: false`, which has the guarantee of a peer without `WAIT`. */
export const NONDURABLE: string = nondurable.name

/** Without timeouts, a tuned peer waits for a silent sentinel until its machine returns. These variants have them. */
export const TIMEOUT_VARIANTS: Readonly<Record<string, string>> = {
  [TUNED]: WITH_TIMEOUTS,
  [WITH_WAIT]: ioredisTimeoutsWait.name,
  [POLLING]: nodeRedisTimeouts.name,
}

/** The clients of the set `recommended`. */
export const HEADLINE_CLIENTS: readonly string[] = [OURS, NONDURABLE, WITH_TIMEOUTS, ioredisTimeoutsWait.name, POLLING]

/** ioredis as it comes. */
export const PLAIN: string = ioredis.name

/** Those that read from replicas and from the master as one client. */
export const READS_FROM_REPLICAS: readonly string[] = [OURS, nodeRedis.name, nodeRedisTuned.name]

/** The clients whose import is measured, with their packages. */
export const PACKAGES: Readonly<Record<string, string>> = {
  [switchmaster.name]: '@switchmaster/client',
  [ioredis.name]: 'ioredis',
  [iovalkeyFailoverDetector.name]: 'iovalkey',
  [iovalkeyTuned.name]: 'iovalkey',
  [nodeRedis.name]: 'redis',
}

export const clientCalled = (name: string): ClientAdapter => {
  const client = KNOWN.find((candidate) => candidate.name === name)
  if (client) return client
  throw new Error(`Unknown client ${name}. Choose from: ${KNOWN.map((known) => known.name).join(', ')}.`)
}

/** The versions of the packages that are compared. */
export const versions = (): Readonly<Record<string, string>> => ({
  ioredis: require('ioredis/package.json').version,
  iovalkey: require('iovalkey/package.json').version,
  'node-redis': require('redis/package.json').version,
})
