import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor, told } from '../support.js'

it("Valkey's coordinated failover rejects no write", async ({ skip }) => {
  await using cluster = await startLocal({ downAfterMs: 5000 })
  const info = String(await cluster.command(cluster.master, 'INFO', 'server'))
  skip(!(Number(/valkey_version:(\d+)/.exec(info)?.[1]) >= 9), 'only Valkey 9 and later have it')
  await using redis = new Redis(optionsFor(cluster))
  const errors = errorsOf(redis)
  let [acknowledged, isOver] = [0, false]
  await redis.set('n', 0)
  const write = async () => {
    while (!isOver)
      await redis.incr('n').then(
        () => acknowledged++,
        (error) => errors.push(error),
      )
  }
  const writers = Array.from({ length: 5 }, write)
  const [leader = cluster.master] = cluster.sentinels
  const confirmed = told(redis, 'confirmed')
  await cluster.command(leader, 'SENTINEL', 'FAILOVER', cluster.masterName, 'COORDINATED')
  await confirmed.then(() => cluster.waitHealthy({ timeoutMs: 30_000 })).finally(() => (isOver = true))
  await Promise.all(writers)
  expect({ errors, stored: Number(await redis.get('n')) }).toEqual({ errors: [], stored: acknowledged })
})
