import { setTimeout as elapse } from 'node:timers/promises'
import { logTo, Redis } from '@switchmaster/client'
import { expect, it, onTestFinished } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, next, optionsFor } from '../support.js'

it.each(['kill', 'pause'] as const)('the log states the outage that the application saw: %s', async (fault) => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 1000 })
  const lines: string[] = []
  onTestFinished(logTo({ info: (line) => void lines.push(line), warn: () => {} }))
  await using redis = new Redis(optionsFor(cluster, { resend: 'all' }))
  errorsOf(redis)
  await redis.set('key', 1)
  // The time after `disconnect()` is no outage.
  redis.disconnect()
  await next(redis, 'end')
  await elapse(600)
  await redis.connect()
  const before = performance.now()
  await cluster[fault](cluster.master)
  const after = performance.now()
  await redis.set('key', 2)
  const now = performance.now()
  const logged = lines.flatMap((line) => /writes resumed after (\d+) ms/.exec(line)?.[1] ?? []).map(Number)
  expect(logged).toHaveLength(1)
  expect(logged[0]).toBeGreaterThan((now - after) / 2)
  expect(logged[0]).toBeLessThanOrEqual(Math.ceil(now - before))
})
