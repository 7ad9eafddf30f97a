import { Redis } from '@switchmaster/client'
import { Redis as Ioredis } from 'ioredis'
import { sentinelOptions } from '../../../clients/ioredis.js'
import { settingsFrom } from '../../../clients/settings.js'
import { databaseOf, hasDurable } from '../record.js'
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
    case 'pages': {
      if (!isCaching) return options
      const cache = { include: ['product:'] }
      // The recommended configuration for a cache rules out `durable`, so a durable run does without it.
      if (hasDurable(options)) return { ...options, cache }
      return { commandTimeout: cacheTimeoutMs, resend: 'all', cache, failover: { reportLoss: false } }
    }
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
  if (settings.role !== 'ioredis') return new Redis({ durable: false, ...optionsFor(settings, purpose), db })
  const env = process.env as Record<string, string>
  const options = { ...sentinelOptions(settingsFrom(env)), sentinelUsername: env.REDIS_SENTINEL_USERNAME ?? '', db }
  return new Ioredis({ ...options, ...(purpose === 'worker' && WORKER) }) as unknown as Redis
}
