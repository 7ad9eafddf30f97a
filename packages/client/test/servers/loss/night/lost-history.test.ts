import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as elapse } from 'node:timers/promises'
import { Redis } from '@switchmaster/client'
import { expect, test } from 'vitest'
import { until } from '../../../../../e2e/src/base/wait.js'
import {
  type ClusterNode,
  isPromotion,
  type LocalCluster,
  type LocalNode,
  startLocal,
} from '../../../../../e2e/src/index.js'
import { failOver, optionsFor, told } from '../../support.js'
import { cutReplication, fillQueues, mixedWrites } from '../mixed-writes.js'

const LONG = { timeout: 150_000 }

/** One sentinel cannot split the vote, and it promotes a replica that has been cut off for up to ten times down-after. */
const ONE_VOTER = { network: 'proxied', sentinels: 1, downAfterMs: 3000 } as const

const infoOf = async (cluster: LocalCluster, node: ClusterNode, section: string) =>
  String(await cluster.command(node, 'INFO', section))

/** Kills the master, and waits until the sentinels have promoted another node. */
const crash = async (cluster: LocalCluster) => {
  const [old, since] = [cluster.master, performance.now()]
  await cluster.kill(old)
  await cluster.events.waitFor(isPromotion, { since, timeoutMs: 30_000 })
  await until(async () => (await cluster.findMaster()) !== old || undefined, {
    timeoutMs: 15_000,
    what: 'a new master',
  })
}

/** Writers at a place that can be cut off. */
const writersAt = async (cluster: LocalCluster) => {
  const place = await cluster.place('A')
  const { REDIS_SENTINEL_SERVICE_HOST: host = '', REDIS_SENTINEL_SERVICE_PORT: port } = place.env
  await fillQueues(cluster)
  const writes = place.run(() => mixedWrites({ sentinels: [{ host, port: Number(port) }], name: cluster.masterName }))
  return Object.assign(writes, { place })
}

const show = (fault: string, { missing, ...bounds }: { missing: string[] }) =>
  console.log(`${fault}: ${missing.length} missing, ${JSON.stringify(bounds)}`)

test('planned failovers and switchovers report nothing', LONG, async () => {
  await using cluster = await startLocal()
  await fillQueues(cluster)
  await using writes = mixedWrites(optionsFor(cluster))
  for (let round = 0; round < 2; round++) {
    await writes.more()
    await cluster.waitHealthy({ hurry: true })
    await writes.redis.switchover()
    await writes.more()
    await failOver(cluster, writes.redis)
  }
  await writes.more()
  expect(await writes.verify()).toMatchObject({ missing: [], atMost: 0 })
})

test('a partition', LONG, async () => {
  await using cluster = await startLocal({ network: 'proxied' })
  await using writes = await writersAt(cluster)
  await writes.more()
  const since = performance.now()
  await cluster.isolate([cluster.master, writes.place])
  await cluster.events.waitFor(isPromotion, { since, timeoutMs: 30_000 })
  const switched = told(writes.redis, 'switched', 30_000)
  await cluster.heal()
  await switched
  await writes.more()
  const found = await writes.verify()
  show('partition', found)
  expect(found.atLeast).toBeGreaterThan(found.missing.length / 2)
  // Ten writes can be made every 5 ms.
  expect(found.doubts).toBeLessThanOrEqual(100)
})

test('a stale replica is promoted although another one has every write', LONG, async () => {
  await using cluster = await startLocal(ONE_VOTER)
  const [stale, fresh] = cluster.replicas as readonly [LocalNode, LocalNode]
  await cluster.command(stale, 'CONFIG', 'SET', 'replica-priority', 1)
  await cluster.command(fresh, 'CONFIG', 'SET', 'replica-priority', 0)
  await fillQueues(cluster)
  await using writes = mixedWrites(optionsFor(cluster))
  await writes.more()
  await cluster.isolate(stale, { from: cluster.master, how: 'reset' })
  await writes.more(1500)
  await crash(cluster)
  expect(cluster.master).toBe(stale)
  await writes.more()
  const found = await writes.verify()
  show('stale replica', found)
  expect(found.atLeast).toBeGreaterThan(1000)
})

test.each([true, false])('two crashes in a row; the client sees the master between them: %s', LONG, async (sees) => {
  await using cluster = await startLocal(ONE_VOTER)
  await using writes = await writersAt(cluster)
  await writes.more()
  await cutReplication(cluster)
  await writes.more()
  if (!sees) await cluster.isolate(writes.place, { how: 'reset' })
  await crash(cluster)
  const follows = async () => /state=online/.test(await infoOf(cluster, cluster.master, 'replication')) || undefined
  await until(follows, { timeoutMs: 30_000, what: 'the last replica to follow' })
  await cluster.events.waitFor((event) => event.kind === 'sentinel' && event.channel === '+failover-end', {
    since: 0,
    timeoutMs: 30_000,
  })
  await cutReplication(cluster)
  if (sees) await writes.more(600)
  await crash(cluster)
  await cluster.heal()
  await writes.more()
  const found = await writes.verify()
  show(`two crashes, ${sees ? 'both' : 'one'} seen`, found)
  expect(found.missing.length).toBeGreaterThan(sees ? 600 : 200)
  expect(found.atLeast > 0).toBe(sees)
})

test.each(['older', 'no'])('the master restarts with %s data, and no failover follows', LONG, async (data) => {
  await using cluster = await startLocal({ replicas: 1, downAfterMs: 30_000 })
  const { master } = cluster
  await fillQueues(cluster)
  await using writes = mixedWrites(optionsFor(cluster))
  await writes.more()
  await cluster.command(master, 'SAVE')
  await writes.more(600)
  const [, folder = ''] = (await cluster.command(master, 'CONFIG', 'GET', 'dir')) as string[]
  const isRedis6 = /redis_version:6/.test(await infoOf(cluster, master, 'server'))
  await cluster.kill(master)
  if (data === 'no') await rm(join(folder, 'dump.rdb'))
  await cluster.start(master)
  await writes.more()
  const found = await writes.verify()
  show(`restart with ${data} data`, found)
  expect(found.missing.length).toBeGreaterThan(500)
  // Redis 7 and later tell where the history of an RDB file has ended, and whether they have loaded one.
  expect(found.atLeast > 0).toBe(!isRedis6)
  for (const { from, to } of writes.reports) expect(from).toEqual(to)
})

test('an early switch is rolled back: only the writes on the candidate are reported', LONG, async () => {
  await using cluster = await startLocal({ replicas: 1, network: 'proxied' })
  const [old, candidate, leader] = [cluster.master, cluster.replicas[0], cluster.sentinels[0]] as [
    ClusterNode,
    ClusterNode,
    ClusterNode,
  ]
  await fillQueues(cluster)
  await using writes = mixedWrites(optionsFor(cluster))
  await writes.more()
  // The leader's command arrives, and the proof that it was followed comes too late.
  await cluster.delay(candidate, leader, 700)
  const switched = told(writes.redis, 'switched')
  await cluster.failover({ via: leader })
  expect(await switched).toMatchObject({ standing: 'provisional' })
  await cluster.isolate(candidate, { from: leader, direction: 'out' })
  await writes.more(100)
  const rolledBack = told(writes.redis, 'rolled-back', 30_000)
  await cluster.command(leader, 'SENTINEL', 'RESET', cluster.masterName)
  await rolledBack
  await writes.more()
  const found = await writes.verify()
  show('rollback', found)
  expect(found.atLeast).toBeGreaterThan(0)
  for (const { from, to } of writes.reports) expect([from.port, to.port]).toEqual([candidate.port, old.port])
})

test('fifty clients of one process send at most 100 extra commands a second', LONG, async () => {
  await using cluster = await startLocal({ replicas: 0, sentinels: 1 })
  const clients = Array.from({ length: 50 }, () => new Redis(optionsFor(cluster)))
  await using _clients = {
    [Symbol.asyncDispose]: async () => void (await Promise.all(clients.map((one) => one.close()))),
  }
  await Promise.all(clients.map((redis) => redis.incr('n')))
  const calls = async () =>
    [
      ...(await infoOf(cluster, cluster.master, 'commandstats')).matchAll(/cmdstat_(?:info|role|wait):calls=(\d+)/g),
    ].reduce((sum, [, count]) => sum + Number(count), 0)
  const [start, before] = [performance.now(), await calls()]
  await Promise.all(
    clients.map(async (redis) => {
      while (performance.now() - start < 2000) await redis.incr('n').then(() => elapse(1))
    }),
  )
  const extra = (await calls()) - before
  expect(extra).toBeGreaterThan(5)
  expect(extra).toBeLessThanOrEqual((performance.now() - start) / 10)
})
