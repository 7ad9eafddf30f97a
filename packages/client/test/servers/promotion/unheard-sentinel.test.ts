import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { startLocal } from '../../../../e2e/src/index.js'
import { Relay } from '../relay.js'
import { connectionsOf, deadPort, errorsOf, optionsFor, placeOf, told } from '../support.js'

it('a failover led by a sentinel that is not heard is noticed by its promotion, and writes wait for its end', async () => {
  await using cluster = await startLocal({ replicas: 2, sentinels: 3 })
  await cluster.waitHealthy({ hurry: true })
  const [first, second, unheard] = cluster.sentinels
  if (!first || !second || !unheard) throw new Error('Expected three sentinels.')
  const nowhere = { host: '127.0.0.1', port: await deadPort() }
  await using redis = new Redis(
    optionsFor(cluster, {
      sentinels: [placeOf(first), placeOf(second)],
      natMap: { [`${unheard.host}:${unheard.port}`]: nowhere },
    }),
  )
  errorsOf(redis)
  await told(redis, 'forewarning-lost')
  expect(redis.topology.unheard).toEqual([{ ...nowhere, reason: 'unreachable' }])
  await until(() => redis.topology.quorum.status === 'held' || undefined, { timeoutMs: 5000, what: 'a quorum' })
  for (const replica of cluster.replicas) {
    const isAsked = async () =>
      (await connectionsOf(cluster, replica)).some(({ cmd, name }) => cmd === 'info' && name === '') || undefined
    await until(isAsked, { timeoutMs: 5000, what: `the client to watch ${replica.name}` })
  }

  const fenced = told(redis, 'fenced')
  const switched = told(redis, 'switched')
  await cluster.command(unheard, 'SENTINEL', 'FAILOVER', cluster.masterName)
  await fenced
  const held = Array.from({ length: 100 }, (_, index) => redis.rpush('held', index))
  await switched
  await Promise.all(held)
  await cluster.waitHealthy({ hurry: true })
  expect(await cluster.command(cluster.master, 'LLEN', 'held')).toBe(100)
})

it('a failover whose leader falls silent before it has named a candidate is noticed by its promotion, too', async () => {
  await using cluster = await startLocal({ replicas: 2, sentinels: 3 })
  await cluster.waitHealthy({ hurry: true })
  const [first, second, leader] = cluster.sentinels
  if (!first || !second || !leader) throw new Error('Expected three sentinels.')
  await using relay = await Relay.to(placeOf(leader))
  const sentinels = [placeOf(first), placeOf(second), relay.place]
  await using redis = new Redis(
    optionsFor(cluster, { sentinels, natMap: { [`${leader.host}:${leader.port}`]: relay.place } }),
  )
  errorsOf(redis)
  await until(() => redis.topology.quorum.reachable === 3 || undefined, { timeoutMs: 10_000, what: 'three sentinels' })

  redis.topology.once('failover-detected', () => relay.deafen())
  const fenced = told(redis, 'fenced')
  await cluster.command(leader, 'SENTINEL', 'FAILOVER', cluster.masterName)
  expect(await fenced).toMatchObject({ cause: expect.stringMatching(/^ROLE of /) })
})
