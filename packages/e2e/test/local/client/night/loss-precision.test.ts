import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as elapse } from 'node:timers/promises'
import { type Options, Redis, type WritesLostEvent } from '@switchmaster/client'
import { expect, test } from 'vitest'
import { isPromotion, type LocalCluster, startLocal } from '../../../../src/index.js'
import { until } from '../../../../src/until.js'
import { cutReplication } from '../mixed-writes.js'
import { errorsOf, next, optionsFor, told } from '../support.js'

const LONG = { timeout: 90_000 }

/** Longer than a report waits for its evidence. */
const REPORT_MS = 600

/** The client takes a sample this long after its last write, which shows that the master has had the time to store it. */
const STORED_MS = 2500

const WITH_AOF = { downAfterMs: 30_000, config: { appendonly: 'yes' } } as const

const open = (cluster: LocalCluster, options: Options = {}) => {
  const redis = new Redis(optionsFor(cluster, { ...options, failover: { journal: true } }))
  const reports: WritesLostEvent[] = []
  redis.on('writes-lost', (event: WritesLostEvent) => reports.push(event))
  errorsOf(redis)
  return Object.assign(redis, { reports })
}

const increment = (redis: Redis, length: number) => Promise.all(Array.from({ length }, () => redis.incr('n')))

/** Restarts the master, and resolves with the counter once any report has been emitted. */
const restart = async (cluster: LocalCluster, redis: Redis, whileDown = async () => {}) => {
  const { master } = cluster
  await cluster.stop(master)
  await whileDown()
  await cluster.start(master)
  const counter = Number(await redis.get('n'))
  await elapse(REPORT_MS)
  return counter
}

test('a restart from the append-only file leaves only the last seconds in doubt', LONG, async () => {
  await using cluster = await startLocal(WITH_AOF)
  await using redis = open(cluster)
  await increment(redis, 5000)
  await elapse(STORED_MS)
  expect([await restart(cluster, redis), redis.reports]).toEqual([5000, []])
  await increment(redis, 10)
  expect(await restart(cluster, redis)).toBe(5010)
  expect(redis.reports).toMatchObject([{ atLeast: 0, unreplicated: 0, atMost: 10, reason: 'restart' }])
})

test('a client with a marker reports nothing after a restart right behind its writes', LONG, async () => {
  await using cluster = await startLocal(WITH_AOF)
  await using redis = open(cluster, { durable: { replicas: 'all' } })
  await increment(redis, 5000)
  expect([await restart(cluster, redis), redis.reports]).toEqual([5000, []])
})

test.each([{}, { resend: 'once' }] as const)('a lost append-only file is a certain loss: %j', LONG, async (options) => {
  await using cluster = await startLocal(WITH_AOF)
  await using redis = open(cluster, options)
  await increment(redis, 5000)
  await elapse(STORED_MS)
  const [, folder = ''] = (await cluster.command(cluster.master, 'CONFIG', 'GET', 'dir')) as string[]
  const removeData = async () => {
    for (const name of ['appendonlydir', 'appendonly.aof', 'dump.rdb'])
      await rm(join(folder, name), { recursive: true, force: true })
  }
  expect(await restart(cluster, redis, removeData)).toBe(0)
  expect(redis.reports).toMatchObject([{ atLeast: 5000, atMost: 5000, reason: 'empty-restart' }])
})

test.each([
  [{ resend: 'once' }, { atLeast: 4, atMost: 4, unreplicated: 4, reason: 'marker' }],
  [{}, { atLeast: 2, atMost: 4, unreplicated: 4, reason: 'replication-offset' }],
] as const)('scripts that did not reach the new master are counted: %j', LONG, async (options, report) => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  await using redis = open(cluster, options)
  await using other = open(cluster)
  await increment(redis, 100)
  await redis.wait(1, 5000)
  await elapse(REPORT_MS)
  await cutReplication(cluster)
  // The sample behind this write lies beyond the replica's offset.
  await other.set('other', 1)
  await elapse(REPORT_MS)
  const script = () => redis.eval("return redis.call('incr', KEYS[1])", 1, 'n')
  await Promise.all([script(), redis.get('n'), redis.multi().incr('n').incr('n').exec(), redis.del('none'), script()])
  const reported = next(redis, 'writes-lost', 15_000)
  await cluster.kill(cluster.master)
  await reported
  expect(await redis.get('n')).toBe('100')
  expect(redis.reports).toMatchObject([report])
  expect(redis.reports[0]?.commands?.filter(({ certain }) => certain)).toHaveLength(report.atLeast)
})

test('a durable client reports nothing after a crash', LONG, async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  await using redis = open(cluster, { durable: true })
  let acknowledged = 0
  const old = cluster.master
  const switched = told(redis, 'switched', 15_000)
  const writing = (async () => {
    while (acknowledged < 2000) acknowledged += (await increment(redis, 10)).length
  })()
  await until(() => acknowledged >= 100 || undefined, { timeoutMs: 15_000, everyMs: 1, what: 'the first writes' })
  await cluster.kill(old)
  await switched
  await cluster.start(old)
  await writing
  await elapse(REPORT_MS)
  expect([await redis.get('n'), redis.reports]).toEqual(['2000', []])
})

test('a process that stalls from its last write until long after a promotion reports nothing', LONG, async () => {
  await using cluster = await startLocal({ downAfterMs: 10_000 })
  await using redis = open(cluster)
  const [sentinel] = cluster.sentinels
  using operator = new Redis({ host: sentinel?.host, port: sentinel?.port, protocol: 2, enableReadyCheck: false })
  await operator.ping()
  for (let round = 0; round < 200; round++) await redis.incr('n')
  const since = performance.now()
  const requested = operator.call('SENTINEL', 'FAILOVER', cluster.masterName)
  await redis.incr('n')
  // Each sentinel publishes on the old master every two seconds, which takes it beyond its successor.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3000)
  await requested
  await cluster.events.waitFor(isPromotion, { since })
  await until(async () => ((await redis.incr('later')) && redis.stats().reconnects > 0) || undefined, {
    timeoutMs: 15_000,
    what: 'the new master',
  })
  await elapse(2 * STORED_MS)
  expect([await redis.get('n'), redis.reports]).toEqual(['201', []])
})
