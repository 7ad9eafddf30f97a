import { Redis } from '@switchmaster/client'
import { Redis as Ioredis } from 'ioredis'
import { sentinelOptions } from '../../clients/ioredis.js'
import { settingsFrom } from '../../clients/settings.js'
import { databaseOf } from '../record.js'
import type { AppSettings } from './protocol.js'

/** What a client is used for. `main` carries the traffic that the explorer's judge checks. */
export type Purpose = 'main' | 'pages' | 'producer' | 'worker'

/** The judge needs the lost commands by name. The limits are low, so that a filling journal does not look like a leak. */
const JOURNAL = { maxCommands: 2000, maxBytes: 2 ** 20 }

/** BullMQ refuses a worker's client without this. */
const WORKER = { maxRetriesPerRequest: null }

const optionsFor = ({ role, options, cacheTimeoutMs }: AppSettings, purpose: Purpose): object => {
  const isCaching = role === 'caching'
  switch (purpose) {
    case 'main': {
      const failover = { ...(options.failover as object | undefined), reportLoss: true, journal: JOURNAL }
      return { ...options, failover, ...(isCaching && { cache: { include: ['own:'] } }) }
    }
    case 'pages':
      // The `caching` process has the recommended configuration for a cache, which rules out options such as `durable`.
      return isCaching
        ? {
            commandTimeout: cacheTimeoutMs,
            resend: 'all',
            cache: { include: ['product:'] },
            failover: { reportLoss: false },
          }
        : options
    case 'producer':
      return options
    case 'worker':
      return { ...options, ...WORKER }
    default:
      return purpose satisfies never
  }
}

/** Opens a client from the environment. The baseline's has the type of the client under test, whose methods it shares. */
export const openClient = (settings: AppSettings, purpose: Purpose): Redis => {
  const db = databaseOf(settings.role)
  if (settings.role !== 'ioredis') return new Redis({ ...optionsFor(settings, purpose), db })
  const env = process.env as Record<string, string>
  const options = { ...sentinelOptions(settingsFrom(env)), sentinelUsername: env.REDIS_SENTINEL_USERNAME ?? '', db }
  return new Ioredis({ ...options, ...(purpose === 'worker' && WORKER) }) as unknown as Redis
}
