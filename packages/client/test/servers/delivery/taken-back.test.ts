import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, next, optionsFor, reached, rejection } from '../support.js'

it('a write that was refused, and waits for the next connection, can be taken back', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 60_000 })
  await using redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  await reached(redis, 'ready')
  const { master } = cluster
  const lost = next(redis, 'reconnecting')
  await cluster.command(master, 'REPLICAOF', '127.0.0.1', 1)
  const controller = new AbortController()
  const answer = redis.abortable(redis.set('given up', 1), controller.signal)
  const other = redis.set('wanted', 1)
  await lost
  controller.abort()
  expect(await rejection(answer)).toMatchObject({ code: 'ABORTED', outcome: 'not-executed' })
  await cluster.command(master, 'REPLICAOF', 'NO', 'ONE')
  expect(await until(() => other, { timeoutMs: 20_000, what: 'the other write' })).toBe('OK')
  expect(await redis.mget('given up', 'wanted')).toEqual([null, '1'])
})
