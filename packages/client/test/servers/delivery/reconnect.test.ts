import { type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { next, optionsFor, reached, within } from '../support.js'

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 0, sentinels: 1 })
})
afterAll(() => cluster?.close())

/** Twenty writers of one counter, through five reconnections: what was acknowledged, refused, and counted. */
const count = async (options: Options, reconnect: (redis: Redis) => void) => {
  await using redis = new Redis(optionsFor(cluster, options))
  await reached(redis, 'ready')
  await redis.del('counter')
  let done = 0
  let isOver = false
  const rejected: unknown[] = []
  const write = async (): Promise<void> => {
    while (!isOver) {
      await redis.incr('counter').then(
        () => done++,
        (error) => rejected.push(error),
      )
    }
  }
  const writers = Promise.all(Array.from({ length: 20 }, write))
  try {
    for (let round = 0; round < 5; round++) {
      const enough = done + 100
      await until(() => done >= enough || undefined, { timeoutMs: 5000, what: 'the writers to go on', everyMs: 1 })
      const ready = next(redis, 'ready')
      reconnect(redis)
      await ready
    }
  } finally {
    isOver = true
  }
  await within(5000, 'the writers', writers)
  return { done, rejected, counted: Number(await redis.get('counter')) }
}

it('disconnect(true) lets a healthy connection answer what it was sent', async () => {
  const { done, rejected, counted } = await count({ resend: 'none' }, (redis) => redis.disconnect(true))
  expect(rejected).toEqual([])
  expect(counted).toBe(done)
})

it.each([true, 2] as const)('so does reconnectOnError, where it says %s', async (wish) => {
  const reconnectOnError = ({ message }: Error) => (message.includes('ONCE') ? wish : false)
  // Where it is sent again it succeeds: another error would ask for another connection.
  const once = "return redis.call('INCR', KEYS[1]) % 2 == 1 and redis.error_reply('ONCE') or 'OK'"
  let round = 0
  const provoke = (redis: Redis) => void redis.eval(once, 1, `${wish}:${round++}`).catch(() => {})
  const { done, rejected, counted } = await count({ reconnectOnError, resend: 'none' }, provoke)
  expect(rejected).toEqual([])
  expect(counted).toBe(done)
})
