import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor, reached, within } from '../support.js'
import { ready } from './staged.js'

// This bounds a duration, so it cannot run beside another file as resend.test.ts does.
it('BLPOP that waits goes on waiting on the next master, for what is left of its time', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 3 })
  await using redis = new Redis(optionsFor(cluster, { timing: { heartbeatIntervalMs: 100 } }))
  await using blocked = redis.duplicate()
  for (const client of [redis, blocked]) errorsOf(client)
  await Promise.all([reached(redis, 'ready'), reached(blocked, 'ready')])
  const since = performance.now()
  const pop = blocked.blpop('jobs', 4)
  await ready(cluster)
  await cluster.kill(cluster.master)
  expect(await within(10_000, 'the timeout', pop)).toBeNull()
  const tookMs = performance.now() - since
  expect(tookMs).toBeGreaterThan(3900)
  expect(tookMs).toBeLessThan(4600)
})
