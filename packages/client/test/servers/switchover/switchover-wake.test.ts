import { Redis, SwitchoverRefusedError } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, failOver, optionsFor, placeOf, rejection } from '../support.js'

const IDS = Array.from({ length: 100 }, (_, id) => String(id))

it('in the wake of a failover switchover() does not take the former master for the new one', async () => {
  await using cluster = await startLocal({ replicas: 2, sentinels: 3, downAfterMs: 1500 })
  await using redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  const roleOf = async (node: LocalNode) => ((await cluster.command(node, 'ROLE')) as unknown[])[0]
  const former = cluster.master
  const since = performance.now()
  const master = await failOver(cluster, redis)
  await cluster.events.waitFor((event) => event.kind === 'sentinel' && event.channel === '+failover-end', { since })
  for (const id of IDS) await redis.rpush('ids', id)

  // It is listed as a replica, and nobody has told it yet.
  expect(await roleOf(former)).toBe('master')
  const refusal = await rejection(redis.switchover({ timeoutMs: 3000 }))
  expect(refusal).toBeInstanceOf(SwitchoverRefusedError)
  expect(refusal).toMatchObject({ reason: 'unsettled', outcome: 'not-executed' })
  expect(await roleOf(master)).toBe('master')

  const [done] = await Promise.all([redis.switchover({ timeoutMs: 30_000 }), cluster.waitHealthy({ hurry: true })])
  expect(done).toMatchObject({ from: placeOf(master), sealed: true, left: [] })
  await cluster.waitHealthy({ hurry: true })
  expect(placeOf(cluster.master)).toEqual(done.to)
  expect(await redis.lrange('ids', 0, -1)).toEqual(IDS)
})

// Redis: a sentinel turns back whoever says "master" while listed as a replica, if it said so 8 s ago, too.
it('switchover() begins once every sentinel has seen the former master as a replica', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 1500 })
  await using redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  const slow = cluster.sentinels.slice(1)
  const lookEvery = (ms: number, sentinels: typeof slow) =>
    Promise.all(sentinels.map((one) => cluster.command(one, 'SENTINEL', 'DEBUG', 'INFO-PERIOD', ms)))
  const beliefs = async () => {
    const lists = await Promise.all(slow.map((one) => cluster.command(one, 'SENTINEL', 'REPLICAS', cluster.masterName)))
    return (lists as string[][][]).map(([replica = []]) => replica[replica.indexOf('role-reported') + 1])
  }
  const since = performance.now()
  const master = await failOver(cluster, redis)
  await until(async () => (await beliefs()).every((role) => role === 'master') || undefined, {
    timeoutMs: 10_000,
    what: 'the sentinels to see the former master as one',
  })
  await lookEvery(60_000, slow)
  await cluster.events.waitFor((event) => event.kind === 'sentinel' && event.channel === '+convert-to-slave', {
    since,
  })
  expect(await beliefs()).toEqual(['master', 'master'])

  let atStart: Promise<unknown> | undefined
  const done = await redis.switchover({
    onProgress: ({ type }) => {
      if (type === 'planned') atStart = beliefs()
    },
  })
  expect(await atStart).toEqual(['slave', 'slave'])
  expect(done).toMatchObject({ from: placeOf(master), sealed: true })
})
