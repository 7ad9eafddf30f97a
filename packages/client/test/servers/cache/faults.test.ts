import { setTimeout as elapse } from 'node:timers/promises'
import type { Redis } from '@switchmaster/client'
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { holdFailover, PATIENT, ready } from '../delivery/staged.js'
import { Relays } from '../relay.js'
import { nodeOf, within } from '../support.js'
import { cached, traced, warm } from './support.js'

const LEASE_MS = 600
const timing = { heartbeatIntervalMs: LEASE_MS }

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 })
})
beforeEach(() => cluster.command(cluster.master, 'SET', 'k', 'old'))
afterAll(() => cluster?.close())

/** Reads until the cache stops answering. Returns when the last hit was issued, and the read that went to the server. */
const readUntilMiss = async (redis: Redis): Promise<{ lastHitAt: number; missed: Promise<unknown> }> => {
  let lastHitAt = Number.NaN
  for (const deadline = performance.now() + 10 * LEASE_MS; performance.now() < deadline; await elapse(1)) {
    const [at, { hits }] = [performance.now(), redis.stats().cache]
    const missed = redis.get('k')
    if (redis.stats().cache.hits === hits) return { lastHitAt, missed }
    lastHitAt = at
  }
  throw new Error('The cache went on answering.')
}

it('heartbeats keep an idle cache in use', async () => {
  await using redis = await cached(cluster, { timing })
  await warm(redis, () => redis.get('k'))
  await elapse(2 * LEASE_MS)
  expect(await traced(redis, () => redis.get('k'))).toEqual(['old', 'hit'])
})

it('a frozen master ends the hits within the bound, and they resume when it does', async () => {
  await using redis = await cached(cluster, { timing })
  await warm(redis, () => redis.get('k'))
  await cluster.pause(cluster.master)
  const frozenAt = performance.now()
  const { lastHitAt, missed } = await readUntilMiss(redis).finally(() => cluster.resume(cluster.master))
  expect(lastHitAt - frozenAt).toBeLessThan(LEASE_MS)
  expect(await missed).toBe('old')
  await warm(redis, () => redis.get('k'))
})

it('a partition that swallows an invalidation leaves the old value for less than the bound', async () => {
  await using relays = await Relays.before(cluster)
  await using redis = await cached(cluster, { timing, natMap: relays.natMap })
  const relay = relays.of(cluster.master)
  await warm(redis, () => redis.get('k'))
  relay.deafen()
  const cutAt = performance.now()
  await cluster.command(cluster.master, 'SET', 'k', 'new')
  const { lastHitAt, missed } = await readUntilMiss(redis)
  expect(lastHitAt - cutAt).toBeLessThan(LEASE_MS)
  relay.cut()
  relay.hear()
  expect([await missed, await warm(redis, () => redis.get('k'))]).toEqual(['new', 'new'])
})

it('a process that has stalled for the bound does not answer from its cache', async () => {
  await using redis = await cached(cluster, { timing })
  await warm(redis, () => redis.get('k'))
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, LEASE_MS)
  expect(await traced(redis, () => redis.get('k'))).toEqual(['old', 'server'])
})

it('hits go on after fake timers have been used and removed', async () => {
  await using redis = await cached(cluster)
  await warm(redis, () => redis.get('k'))
  await elapse(2)
  vi.useFakeTimers({ toFake: ['setImmediate'] })
  await redis.get('k').finally(() => vi.useRealTimers())
  // The slice of that hit is over.
  await elapse(2)
  expect(
    await within(
      5000,
      'the hit',
      traced(redis, () => redis.get('k')),
    ),
  ).toEqual(['old', 'hit'])
})

it('a held write is seen, and the new master is tracked from an empty cache', async () => {
  await using redis = await cached(cluster, { failover: PATIENT })
  await ready(cluster)
  const old = cluster.master
  await warm(redis, () => redis.mget('k', 'unrelated'))
  await warm(redis, () => redis.get('other'))
  let replies: Promise<unknown> | undefined
  await holdFailover(cluster, redis, async () => {
    expect(await traced(redis, () => redis.get('other'))).toEqual([null, 'server'])
    replies = Promise.all([redis.set('k', 'new'), redis.mget('k', 'unrelated')])
  })
  expect(await replies).toEqual(['OK', ['new', null]])
  const what = 'the switch'
  await until(() => (cluster.master !== old && nodeOf(cluster, redis) === cluster.master) || undefined, {
    timeoutMs: 10_000,
    what,
  })
  expect(await traced(redis, () => redis.get('other'))).toEqual([null, 'server'])
  await cluster.command(cluster.master, 'SET', 'other', 'new')
  expect(await warm(redis, () => redis.get('other'))).toBe('new')
})

it('a read waits behind a held script that may write any key', async () => {
  await ready(cluster)
  await using redis = await cached(cluster, { failover: PATIENT })
  await warm(redis, () => redis.get('k'))
  let replies: Promise<unknown> | undefined
  await holdFailover(cluster, redis, () => {
    replies = Promise.all([redis.eval("return redis.call('set', ARGV[1], 'new')", 1, 'declared', 'k'), redis.get('k')])
  })
  expect(await replies).toEqual(['OK', 'new'])
})
