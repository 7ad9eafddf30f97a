import { setImmediate as turn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { waitOneAtATime, waitPerTick } from '../../../../src/bench/local/durable/shared-wait.js'

const waiter = () => {
  const replies: ((count: number) => void)[] = []
  return { replies, wait: () => new Promise<number>((resolve) => replies.push(resolve)) }
}

it('the writes of a tick share a WAIT, and the next tick does not wait for its reply', async () => {
  const redis = waiter()
  const wait = waitPerTick(redis)
  expect(wait()).toBe(wait())
  await turn()
  void wait()
  await turn()
  expect(redis.replies).toHaveLength(2)
})

it('writes behind an outstanding WAIT share the next one, and only its reply confirms them', async () => {
  const redis = waiter()
  const wait = waitOneAtATime(redis)
  const waits: Promise<unknown>[] = []
  for (let write = 0; write < 3; write++) {
    waits.push(wait())
    await turn()
  }
  expect(redis.replies).toHaveLength(1)
  redis.replies[0]?.(1)
  await turn()
  expect(redis.replies).toHaveLength(2)
  redis.replies[1]?.(2)
  expect(await Promise.all(waits)).toEqual([1, 2, 2])
})
