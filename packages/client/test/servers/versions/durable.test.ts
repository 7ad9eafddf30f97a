import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor, rejection } from '../support.js'

// What WAIT covers differs between versions, and so does the way in which durable() makes it cover everything.
it('durable() waits for the state that its reply describes, with or without the right to publish', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 })
  const [replica] = cluster.replicas as [LocalNode]
  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'mute', 'on', '>pw', '~*', '+@all', '-publish')
  for (const user of [{}, { username: 'mute', password: 'pw' }]) {
    await using redis = new Redis(optionsFor(cluster, user))
    errorsOf(redis)
    const member = JSON.stringify(user)
    expect(await redis.durable({ replicas: 1, timeoutMs: 5000 }).set('warm', 'up')).toBe('OK')
    await cluster.pause(replica)
    await redis.sadd('paid', member)
    const error = await rejection(redis.durable({ replicas: 1, timeoutMs: 100 }).sadd('paid', member))
    await cluster.resume(replica)
    expect(error).toMatchObject({ code: 'DURABILITY_NOT_REACHED', reached: 0 })
    expect(await redis.durable({ replicas: 1, timeoutMs: 5000 }).sadd('paid', member)).toBe(0)
    expect(await cluster.command(replica, 'SISMEMBER', 'paid', member)).toBe(1)
  }
})

it('durable() follows a master that is demoted before the sentinels report it', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 })
  const { master } = cluster
  const [[replica], [sentinel]] = [cluster.replicas as [LocalNode], cluster.sentinels as [LocalNode]]
  await using redis = new Redis(optionsFor(cluster, { failover: { fence: 'off' } }))
  errorsOf(redis)
  const durable = redis.durable({ replicas: 1, timeoutMs: 20_000 })
  await durable.set('warm', 'up')
  // From Redis 7.2 on, the pause holds the PUBLISH that precedes WAIT.
  const written = durable.incr('n').catch((error: unknown) => error)
  await redis.call('CLIENT', 'PAUSE', 10_000, 'WRITE')
  await until(async () => (await cluster.command(replica, 'GET', 'n')) ?? undefined, { timeoutMs: 5000, what: 'n' })
  await cluster.command(master, 'REPLICAOF', replica.host, replica.port)
  await cluster.command(master, 'CLIENT', 'UNPAUSE')
  await cluster.command(sentinel, 'SENTINEL', 'FAILOVER', cluster.masterName)
  expect(await written).toBe(1)
})
