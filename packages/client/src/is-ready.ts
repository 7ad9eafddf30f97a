import { systemClock } from './base/clock.js'
import { configError } from './base/errors.js'
import type { ReplyMapping } from './ioredis/reply-mapping.js'
import { show } from './options/show.js'
import type { Redis } from './redis.js'

/** The options of {@link isReady}. */
export interface ReadinessOptions {
  /** For how long the master may stay silent, in milliseconds. Keep it well above `down-after`. Default: 15000. */
  readonly graceMs?: number
}

/** Kubernetes gives a probe one second. */
const PING_TIMEOUT_MS = 500

/** Since when the checks of a client have failed. A client without an entry has never passed one. */
const silentSince = new WeakMap<object, number>()

/**
 * A readiness check that passes through a failover, whose pause would otherwise take every instance of a service out at
 * once. It fails until the master has replied for the first time, after `graceMs` of failed checks, and once the client is
 * closed. It takes at most half a second.
 *
 * @example
 * ```ts
 * response.writeHead((await isReady(redis)) ? 200 : 503).end()
 * ```
 */
export const isReady = async (redis: Redis<ReplyMapping>, options?: ReadinessOptions): Promise<boolean> => {
  const graceMs = options?.graceMs ?? 15_000
  if (!(typeof graceMs === 'number' && graceMs >= 0))
    throw configError(`Expected graceMs of isReady() to be a number of milliseconds, got ${show(graceMs)}.`)
  const reply = redis.abortable(redis.ping(), AbortSignal.timeout(PING_TIMEOUT_MS))
  if (await reply.then(Boolean, () => false)) {
    silentSince.set(redis, Number.POSITIVE_INFINITY)
    return true
  }
  const now = systemClock.now()
  const since = Math.min(silentSince.get(redis) ?? Number.NEGATIVE_INFINITY, now)
  silentSince.set(redis, since)
  return redis.status !== 'end' && now - since < graceMs
}
