import { stripTypeScriptTypes } from 'node:module'
import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { until } from '../../../e2e/src/base/wait.js'
import { type LocalNode, startLocal } from '../../../e2e/src/index.js'
import { blockWith } from '../../../e2e/test/local/typed.js'
import { errorsOf, optionsFor, reached, told } from './support.js'

/** The example of the page, with a clock that the test moves. */
const exampleFor = (redis: Redis, performance: { now(): number }): (() => Promise<boolean>) => {
  const code = stripTypeScriptTypes(blockWith('docs/production-checklist.md', 'isReady'))
  return new Function('redis', 'performance', `${code.replace('export ', '')}; return isReady`)(redis, performance)
}

it('the documented readiness check passes through a failover, and fails at startup and in a long outage', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 1500 })
  const [sentinel, successor] = [cluster.sentinels[0], cluster.replicas[0]] as [LocalNode, LocalNode]
  await cluster.pause(sentinel)
  await using redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  let skippedMs = 0
  const isReady = exampleFor(redis, { now: () => performance.now() + skippedMs })
  expect(await isReady()).toBe(false)
  await cluster.resume(sentinel)
  await reached(redis, 'ready')
  expect(await isReady()).toBe(true)

  const switched = told(redis, 'switched')
  await cluster.kill(cluster.master)
  expect(await isReady()).toBe(true)
  await switched
  await reached(redis, 'ready')
  expect(await isReady()).toBe(true)

  await cluster.pause(successor)
  expect(await isReady()).toBe(true)
  skippedMs += 15_000
  expect(await isReady()).toBe(false)
  await cluster.resume(successor)
  await until(async () => (await isReady()) || undefined, { timeoutMs: 10_000, what: 'readiness' })
})
