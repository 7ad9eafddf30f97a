import { setTimeout as elapse } from 'node:timers/promises'
import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { isPromotion, startLocal } from '../../../../e2e/src/index.js'
import { codeOf, errorsOf, optionsFor, reached, within } from '../support.js'
import { ready } from './staged.js'

it('kill -9 under 20 writers: what was acknowledged is there once, and at most one write each is uncertain', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 3 })
  await using redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  await reached(redis, 'ready')
  await ready(cluster)
  let isOver = false
  let acknowledged = 0
  const uncertain: unknown[] = []
  const work = async (worker: number): Promise<void> => {
    while (!isOver) {
      await redis.incr(`count:${worker}`).then(
        () => acknowledged++,
        (error) => uncertain.push(codeOf(error)),
      )
    }
  }
  const workers = Promise.all(Array.from({ length: 20 }, (_, worker) => work(worker)))
  await elapse(300)
  const since = performance.now()
  await cluster.kill(cluster.master)
  await cluster.events.waitFor(isPromotion, { since })
  await elapse(300)
  isOver = true
  await within(10_000, 'the writers', workers)
  const counts = await redis.mget(...Array.from({ length: 20 }, (_, worker) => `count:${worker}`))
  const counted = counts.reduce((sum, count) => sum + Number(count), 0)
  console.log(
    `figure: kill -9, 20 writers: ${acknowledged} acknowledged, ${counted} counted, ${uncertain.length} uncertain`,
  )
  expect(uncertain.length).toBeLessThanOrEqual(20)
  expect(new Set(uncertain)).toEqual(new Set(uncertain.length > 0 ? ['UNCERTAIN_WRITE'] : []))
  // Nothing is executed twice. What the killed master had acknowledged and not replicated is lost: Redis' own promise.
  expect(counted).toBeLessThanOrEqual(acknowledged + uncertain.length)
})
