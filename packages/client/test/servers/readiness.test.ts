import { isReady, Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { type LocalNode, startLocal } from '../../../e2e/src/index.js'
import { errorsOf, optionsFor, reached, told } from './support.js'

it('isReady() passes through a failover, and fails at startup, in a long outage and after close()', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 1500 })
  const [sentinel, successor] = [cluster.sentinels[0], cluster.replicas[0]] as [LocalNode, LocalNode]
  await cluster.pause(sentinel)
  await using redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  expect(await isReady(redis)).toBe(false)
  await cluster.resume(sentinel)
  await reached(redis, 'ready')
  expect(await isReady(redis)).toBe(true)

  const switched = told(redis, 'switched')
  await cluster.kill(cluster.master)
  expect(await isReady(redis)).toBe(true)
  await switched
  await reached(redis, 'ready')
  expect(await isReady(redis)).toBe(true)

  await cluster.pause(successor)
  expect(await isReady(redis, { graceMs: 400 })).toBe(true)
  // Each failed check takes 500 ms.
  expect(await isReady(redis, { graceMs: 400 })).toBe(false)
  await cluster.resume(successor)
  await expect.poll(() => isReady(redis, { graceMs: 400 }), { timeout: 10_000 }).toBe(true)
  await expect(isReady(redis, { graceMs: '15s' as never })).rejects.toMatchObject({ code: 'CONFIG_INVALID' })
  await redis.close()
  expect(await isReady(redis)).toBe(false)
})
