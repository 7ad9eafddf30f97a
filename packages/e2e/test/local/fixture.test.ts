import { expect } from 'vitest'
import { until } from '../../src/base/wait.js'
import { test } from '../../src/vitest.js'

// Without the wait for it a replica lacks the first second in one start of three.
test.for([1, 2, 3, 4])('what is written first has replicas that get it (%i)', async (_, { redis }) => {
  await redis.command(redis.master, 'SET', 'first', 'kept')
  const has = async () => {
    const values = await Promise.all(redis.replicas.map((replica) => redis.command(replica, 'GET', 'first')))
    return values.every((value) => value === 'kept') || undefined
  }
  expect(await until(has, { everyMs: 5, timeoutMs: 200, what: 'the replicas to have it' })).toBe(true)
})

test('the cluster is still there for an application that closes in onTestFinished', ({ redis, onTestFinished }) => {
  onTestFinished(async () => expect(await redis.command(redis.master, 'PING')).toBe('PONG'))
})
