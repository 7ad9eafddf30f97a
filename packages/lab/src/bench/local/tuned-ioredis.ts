import { createRequire } from 'node:module'
import type { ClientAdapter } from '@switchmaster/e2e'
import { sentinelOptions, settingsFrom, trafficOf } from '@switchmaster/e2e/internal'
import { TUNED_IOREDIS } from './peer-options.js'

const require = createRequire(import.meta.url)

/**
 * ioredis or its fork in its best configuration. Their `failoverDetector` closes the client for good if Sentinel announces
 * the new master while the client is asking for it, which frequent retries make likely, so this client connects again.
 */
export const tuned = (library: 'ioredis' | 'iovalkey'): ClientAdapter => ({
  name: `${library}-tuned`,
  open: ({ env, key }) => {
    const { Redis } = require(library) as typeof import('ioredis')
    const redis = new Redis({ ...sentinelOptions(settingsFrom(env)), ...TUNED_IOREDIS })
    const reconnect = (): void => void redis.connect().catch(() => {})
    redis.on('end', reconnect)
    return trafficOf(redis, key, async () => redis.off('end', reconnect).disconnect())
  },
})
