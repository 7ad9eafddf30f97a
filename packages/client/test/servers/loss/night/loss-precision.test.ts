import { once } from 'node:events'
import { rm } from 'node:fs/promises'
import { connect } from 'node:net'
import { join } from 'node:path'
import { setTimeout as elapse } from 'node:timers/promises'
import { createPool, type Options, Redis, type WritesLostEvent } from '@switchmaster/client'
import { expect, test } from 'vitest'
import { until } from '../../../../../e2e/src/base/wait.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../../e2e/src/index.js'
import { errorsOf, next, optionsFor, told } from '../../support.js'
import { cutReplication } from '../mixed-writes.js'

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

test('neither does one that loses a connection before it has read its marker', LONG, async () => {
  await using cluster = await startLocal(WITH_AOF)
  await using redis = open(cluster, { durable: { replicas: 'all' } })
  await increment(redis, 100)
  redis.once('ready', () => redis.stream.destroy())
  expect([await restart(cluster, redis), redis.reports]).toEqual([100, []])
})

test('neither does a pool that has closed the connection during the outage', LONG, async () => {
  await using cluster = await startLocal(WITH_AOF)
  await using pool = createPool(optionsFor(cluster, { durable: true }))
  const reports: WritesLostEvent[] = []
  pool.on('writes-lost', (event) => reports.push(event))
  const { master } = cluster
  await pool.use(async (redis) => {
    await increment(redis, 100)
    await cluster.kill(master)
    redis.disconnect()
  })
  await cluster.start(master)
  expect(await pool.use((redis) => redis.get('n'))).toBe('100')
  await elapse(REPORT_MS)
  expect([pool.stats.destroyed, reports]).toEqual([1, []])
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

test('pops that had to block leave the report of a client with a marker exact', LONG, async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  await using redis = open(cluster, { resend: 'once' })
  const { master } = cluster
  const isBlocked = async () =>
    String(await cluster.command(master, 'CLIENT', 'LIST')).includes('cmd=blpop') || undefined
  const blocked = () => until(isBlocked, { timeoutMs: 5000, everyMs: 1, what: 'the pop to block' })
  await increment(redis, 100)
  await redis.wait(1, 5000)
  await cutReplication(cluster)
  for (let round = 0; round < 3; round++) {
    await increment(redis, 10)
    const popped = redis.blpop('jobs', 0)
    await blocked()
    await cluster.command(master, 'RPUSH', 'jobs', round)
    await popped
  }
  redis.blpop('jobs', 0).catch(() => {})
  await blocked()
  const reported = next(redis, 'writes-lost', 15_000)
  await cluster.kill(master)
  await reported
  expect(redis.reports).toMatchObject([{ atLeast: 33, atMost: 33, reason: 'marker' }])
  redis.disconnect()
})

test('an old marker in a database that a transaction has selected again proves no loss', LONG, async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  await using redis = open(cluster, { resend: 'once' })
  await increment(redis, 10)
  await redis.multi().select(1).incr('n').exec()
  await increment(redis, 10)
  await redis.multi().incr('n').select(0).exec()
  await redis.wait(1, 5000)
  await elapse(REPORT_MS)
  await cluster.kill(cluster.master)
  expect(await redis.incr('n')).toBe(11)
  await elapse(STORED_MS)
  expect(redis.reports).toEqual([])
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

/** Each sentinel publishes on the old master every two seconds, which takes it beyond its successor. */
const stall = () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3000)

test('a process that stalls from its last write until long after a promotion reports nothing', LONG, async () => {
  await using cluster = await startLocal({ downAfterMs: 10_000 })
  await using redis = open(cluster)
  const { host, port } = cluster.sentinels[0] as LocalNode
  await using sentinel = connect({ host, port })
  await once(sentinel, 'connect')
  const switched = told(redis, 'switched', 30_000)
  for (let round = 0; round < 200; round++) await redis.incr('n')
  sentinel.write(`SENTINEL FAILOVER ${cluster.masterName}\r\n`)
  stall()
  await switched
  await redis.incr('n')
  await elapse(STORED_MS)
  expect([await redis.get('n'), redis.reports]).toEqual(['201', []])
})

const SLOW_SCRIPT = `local function now() local time = redis.call('time') return time[1] * 1000 + time[2] / 1000 end
local from = now() while now() - from < 600 do end
return redis.call('incr', 'slow')`

test('a script that outlasts a promotion leaves no doubt about the writes before it', LONG, async () => {
  await using cluster = await startLocal({ downAfterMs: 10_000 })
  await using redis = open(cluster)
  const switched = told(redis, 'switched', 30_000)
  for (let round = 0; round < 200; round++) await redis.incr('n')
  await Promise.all([redis.eval(SLOW_SCRIPT, 0).catch(() => {}), cluster.failover(), switched])
  await redis.incr('n')
  await elapse(STORED_MS)
  expect([await redis.get('n'), redis.reports]).toEqual(['201', []])
})

test('a user that may not call WAIT is refused at most twice, and still gets its samples', LONG, async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  for (const node of cluster.nodes)
    await cluster.command(node, 'ACL', 'SETUSER', 'app', 'on', '>secret', '~*', '+@all', '-wait')
  await using redis = open(cluster, { username: 'app', password: 'secret' })
  const [old, start] = [cluster.master, performance.now()]
  while (performance.now() - start < 500) await redis.incr('n')
  await elapse(REPORT_MS)
  const [denied = []] = (await cluster.command(old, 'ACL', 'LOG')) as unknown[][]
  expect(denied.slice(0, 2)).toEqual(['count', expect.toBeOneOf([1, 2])])
  await cluster.kill(old)
  await redis.incr('n')
  await elapse(STORED_MS)
  expect(redis.reports).toEqual([])
})
