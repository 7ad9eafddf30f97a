import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { ready, valueOn } from '../delivery/staged.js'
import { errorsOf, optionsFor } from '../support.js'
import { result, UNKNOWN } from './stage.js'

it('a durable EXEC does not return null on the word of a new master that no replica follows', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, quorum: 1, downAfterMs: 60_000 })
  const [master, replica] = [cluster.master, ...cluster.replicas] as [LocalNode, LocalNode]
  await ready(cluster)
  await using redis = new Redis(optionsFor(cluster, { durable: { replicas: 1, timeoutMs: 3000 } }))
  errorsOf(redis)
  await redis.set('balance', 100)
  await redis.watch('balance')
  await redis.get('balance')
  for (const node of [master, replica]) await cluster.command(node, 'CONFIG', 'SET', 'masterauth', 'wrong')
  await cluster.command(replica, 'CLIENT', 'KILL', 'TYPE', 'master')

  const reply = result(redis.multi().decrby('balance', 10).exec())
  const hasRun = async () => (await valueOn(cluster, master, 'balance')) === '90' || undefined
  await until(hasRun, { timeoutMs: 5000, what: 'the transaction to run' })
  await cluster.failover()

  expect(await reply).toBe(UNKNOWN)
  expect(await valueOn(cluster, replica, 'balance')).toBe('100')
})
