import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { until } from '../../../../../e2e/src/base/wait.js'
import { startLocal } from '../../../../../e2e/src/index.js'
import { next, optionsFor } from '../../support.js'

const CLIENTS = 10_000

it(`${CLIENTS} clients that come and go leave no marker`, { timeout: 300_000 }, async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 3 })
  // This client keeps the connections to the sentinels open for the others.
  await using first = new Redis(optionsFor(cluster))
  await first.ping()
  const ends = [
    (redis: Redis) => redis.close(),
    (redis: Redis) => redis.quit(),
    (redis: Redis) => redis.disconnect(),
    (redis: Redis) => redis.stream.destroy(),
  ]
  let started = 0
  const visit = async (index: number) => {
    const vanishes = index % ends.length === ends.length - 1
    const marker = vanishes ? { ttlMs: 2000 } : {}
    const redis = new Redis(optionsFor(cluster, { resend: 'once', marker, retryStrategy: () => null }))
    await redis.incr('visits')
    await Promise.all([next(redis, 'end'), ends[index % ends.length]?.(redis)])
  }
  await Promise.all(
    Array.from({ length: 20 }, async () => {
      while (started < CLIENTS) await visit(started++)
    }),
  )
  await until(async () => (await first.dbsize()) === 1 || undefined, { timeoutMs: 15_000, what: 'the markers to go' })
  expect(await first.get('visits')).toBe(String(CLIENTS))
})
