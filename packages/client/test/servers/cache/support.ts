import { type Options, Redis } from '@switchmaster/client'
import { expect } from 'vitest'
import type { LocalCluster } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor, placeOf, reached } from '../support.js'

export type Cached = Redis & { readonly errors: unknown[] }

export const extraOptions = (kind: string): Options =>
  kind === 'durable' ? { resend: 'once', durable: { replicas: 1, timeoutMs: 10_000 } } : {}

/** A ready client with a cache. Its lease is long, so that a busy machine cannot turn a hit into a miss. */
export const cached = async (cluster: LocalCluster, more: Options = {}, kind = 'sentinel'): Promise<Cached> => {
  const options = { cache: true, timing: { heartbeatIntervalMs: 30_000 }, ...extraOptions(kind), ...more }
  const redis = new Redis(kind === 'plain' ? { ...placeOf(cluster.master), ...options } : optionsFor(cluster, options))
  const errors = errorsOf(redis)
  await reached(redis, 'ready')
  return Object.assign(redis, { errors })
}

/** The reply to a read, and whether it came from the cache. */
export const traced = async <T>(redis: Redis, read: () => Promise<T>): Promise<[T, 'hit' | 'server']> => {
  const before = redis.stats().cache.hits
  const reply = read()
  const source = redis.stats().cache.hits > before ? 'hit' : 'server'
  return [await reply, source]
}

/** Reads twice, and requires the second reply to come from the cache. */
export const warm = async <T>(redis: Redis, read: () => Promise<T>): Promise<T> => {
  // The reply to PING follows the invalidations of earlier writes, which would discard the first read.
  await redis.ping()
  const first = await read()
  expect(await traced(redis, read)).toEqual([first, 'hit'])
  return first
}

/** Runs `work`, and returns the commands that the master has executed meanwhile, apart from the client's routine ones. */
export const executed = async (
  cluster: LocalCluster,
  work: () => Promise<unknown>,
): Promise<Record<string, number>> => {
  await cluster.command(cluster.master, 'CONFIG', 'RESETSTAT')
  await work()
  const stats = String(await cluster.command(cluster.master, 'INFO', 'commandstats'))
  const calls = Array.from(
    stats.matchAll(/cmdstat_(\w+)\S*:calls=(\d+)/g),
    ([, name = '', count]) => [name, Number(count)] as const,
  )
  return Object.fromEntries(calls.filter(([name]) => /get|ttl|touch/.test(name)))
}

/** The number of keys that the master tracks. */
export const trackedKeys = async (cluster: LocalCluster): Promise<number> =>
  Number(/tracking_total_keys:(\d+)/.exec(String(await cluster.command(cluster.master, 'INFO', 'stats')))?.[1])
