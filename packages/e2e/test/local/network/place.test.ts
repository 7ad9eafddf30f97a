import { createPool, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { codeOf, errorsOf, failOver, optionsFor, told } from '../../../../client/test/servers/support.js'
import { until } from '../../../src/base/wait.js'
import { type ClientPlace, type LocalCluster, startLocal } from '../../../src/index.js'

const ELSEWHERE = { name: 'elsewhere' } as ClientPlace

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 2, sentinels: 3, network: 'proxied' })
})
afterAll(() => cluster?.close())

const dialled = (from: ClientPlace, servers = [...cluster.nodes, ...cluster.sentinels]): number =>
  servers.reduce((sum, server) => sum + cluster.dialled(from, server), 0)

test('every connection of a client comes from its place, also after a failover', async () => {
  const place = await cluster.place('all')
  const before = dialled(ELSEWHERE)
  await using redis = place.run(() => new Redis(optionsFor(cluster, { cache: true })))
  await using pool = place.run(() => createPool(optionsFor(cluster)))
  errorsOf(redis)
  const use = () =>
    place.run(async () => {
      await redis.durable({ replicas: 1, timeoutMs: 10_000 }).set('key', 'value')
      await Promise.all([redis.get('key'), redis.from('replica').get('key'), pool.use((each) => each.incr('count'))])
    })
  await use()
  await failOver(cluster, redis)
  await cluster.waitHealthy({ hurry: true })
  await use()
  expect(cluster.sentinels.map((sentinel) => cluster.dialled(place, sentinel))).not.toContain(0)
  expect(dialled(ELSEWHERE)).toBe(before)
})

test('clients with equal options share no connection with another place', async () => {
  const [cut, other] = await Promise.all([cluster.place('cut'), cluster.place('other')])
  const timing = { heartbeatIntervalMs: 100, heartbeatTimeoutMs: 500 }
  const open = () => new Redis(optionsFor(cluster, { timing, failover: { isolation: 'fence', fenceTimeoutMs: 300 } }))
  await using unplaced = open()
  await using atCut = cut.run(open)
  await using atOther = other.run(open)
  for (const redis of [unplaced, atCut, atOther]) errorsOf(redis)
  const write = () =>
    Promise.all([
      unplaced.set('key', 1).catch(codeOf),
      cut.run(() => atCut.set('key', 1)).catch(codeOf),
      other.run(() => atOther.set('key', 1)).catch(codeOf),
    ])
  expect(await write()).toEqual(['OK', 'OK', 'OK'])
  // The second connection to the master samples its offset for `writes-lost`.
  await until(() => [cut, other].every((place) => cluster.dialled(place, cluster.master) >= 2) || undefined, {
    timeoutMs: 5000,
    what: 'a sampling connection from each place',
  })
  const noticed = told(atCut, 'quorum-lost')
  await cluster.isolate(cut, { from: cluster.sentinels })
  await noticed
  expect(await write()).toEqual(['OK', 'QUORUM_LOST', 'OK'])
})
