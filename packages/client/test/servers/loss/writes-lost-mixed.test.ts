import { expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { startLocal } from '../../../../e2e/src/index.js'
import { optionsFor, told } from '../support.js'
import { cutReplication, fillQueues, mixedWrites } from './mixed-writes.js'

it('a crash is reported for pipelines, transactions, scripts, blocking pops, durable writes and a pool', async () => {
  await using cluster = await startLocal({ replicas: 1 })
  await fillQueues(cluster)
  await using writes = mixedWrites(optionsFor(cluster))
  await writes.more()
  await cutReplication(cluster)
  // Enough for the pool to replace a connection whose writes are lost.
  await writes.more(1200)
  const switched = told(writes.redis, 'switched')
  await cluster.kill(cluster.master)
  await switched
  await writes.more()
  // A report waits until the sentinels have confirmed the switch, which gives the master its new epoch.
  await until(() => writes.redis.topology.epoch > 0 || undefined, { timeoutMs: 15_000, what: 'the confirmation' })

  const { missing, atLeast } = await writes.verify()
  const ways = new Set(missing.map((id) => id.split('-')[0]))
  expect([...ways].sort().join()).toBe('diverted,durable,move,multi,pipeline,pool,resp2,script,single')
  expect(atLeast).toBeGreaterThan(missing.length / 2)
})
