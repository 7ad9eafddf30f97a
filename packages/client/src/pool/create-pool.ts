import { systemClock } from '../base/clock.js'
import { configError } from '../base/errors.js'
import { tellListeners } from '../base/tell-listeners.js'
import { insidesOf } from '../client.js'
import { LossGroup } from '../loss/group.js'
import type { WritesLostEvent } from '../loss/report.js'
import type { Redis } from '../redis.js'
import { PooledRedis } from './connection.js'
import { type PoolArguments, splitPoolArguments } from './options.js'
import { Pool } from './pool.js'

/**
 * Creates a pool of connections for exclusive use, such as WATCH, blocking commands and long transactions. For other
 * work, share one `Redis` instance. It accepts the arguments of `new Redis()` plus `pool`. All connections share the
 * process's sentinel connections.
 *
 * Throws `CONFIG_INVALID` or `SENTINELS_NOT_CONFIGURED` if the configuration is invalid or missing.
 *
 * @example
 * ```ts
 * await using pool = createPool({ name: 'mymaster', pool: { max: 20, acquireTimeoutMs: 1000 } })
 * const job = await pool.use((redis) => redis.blpop('jobs', 5), { signal })
 * ```
 */
export const createPool = (...args: PoolArguments): Pool => {
  const { settings, rest } = splitPoolArguments(args)
  const lazy = rest.map((arg) => (typeof arg === 'object' && arg !== null ? { ...arg, lazyConnect: true } : arg))
  if (!lazy.some((arg) => typeof arg === 'object' && arg !== null)) lazy.push({ lazyConnect: true })
  const template = new PooledRedis(...lazy.filter((arg) => arg !== undefined))
  if (insidesOf(template).cache) {
    template.disconnect()
    throw configError(
      'A pool does not support the cache option: one connection could serve what another has just overwritten. ' +
        'Set cache: false for the pool, and read through one shared client.',
    )
  }
  const group = new LossGroup()
  // The pool ends its template when it has closed.
  template.once('end', () => group.close())
  const make = (): PooledRedis => {
    const client = template.duplicate({ lazyConnect: true }) as Redis as PooledRedis
    const { loss } = insidesOf(client)
    if (loss) loss.group = group
    client.on('protection-changed', (event) => tellListeners(() => pool.emit('protection-changed', event)))
    client.on('pop-uncertain', (event) => tellListeners(() => pool.emit('pop-uncertain', event)))
    return client.on('writes-lost', (event: WritesLostEvent) => tellListeners(() => pool.emit('writes-lost', event)))
  }
  const withLatency = (ms: number): number => insidesOf(template).connector?.watch.withLatency(ms) ?? ms
  const waits = insidesOf(template).delivery?.waits
  const pool: Pool = new Pool(settings, { clock: systemClock, random: Math.random, withLatency, template, make, waits })
  return pool
}
