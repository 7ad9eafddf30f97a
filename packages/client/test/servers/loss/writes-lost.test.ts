import { setTimeout as elapse } from 'node:timers/promises'
import { type Options, Redis, type WritesLostEvent } from '@switchmaster/client'
import { expect, it, onTestFinished, vi } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { clientHere } from '../../../../e2e/src/clients/client-here.js'
import { isPromotion, type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { connectionsOf, errorsOf, failOver, next, optionsFor, placeOf } from '../support.js'

/** Longer than a report waits for the last sample of the old master. */
const REPORT_MS = 600

const open = (options: Options, Client = Redis) => {
  const redis = new Client(options)
  const reports: WritesLostEvent[] = []
  redis.on('writes-lost', (event: WritesLostEvent) => reports.push(event))
  errorsOf(redis)
  return Object.assign(redis, { reports })
}

/** Adds numbers to a set, one after the other, until it is stopped. */
const write = (redis: Redis) => {
  const acknowledged: string[] = []
  let isRunning = true
  const running = (async () => {
    for (let id = 0; isRunning; id++) {
      if (await redis.sadd('ids', id).catch(() => 0)) acknowledged.push(String(id))
      await elapse(1)
    }
  })()
  return {
    more: (count: number) => {
      const goal = acknowledged.length + count
      return until(() => acknowledged.length >= goal || undefined, { timeoutMs: 15_000, what: `${count} more writes` })
    },
    /** Resolves with the acknowledged numbers that the master lacks. */
    stop: async () => {
      isRunning = false
      await running
      const present = new Set(await redis.smembers('ids'))
      return acknowledged.filter((id) => !present.has(id))
    },
  }
}

const infoCalls = async (cluster: LocalCluster) =>
  Number(/cmdstat_info:calls=(\d+)/.exec(String(await cluster.command(cluster.master, 'INFO', 'commandstats')))?.[1])

it('planned failovers report nothing, and a killed master is reported with the commands that it took along', async () => {
  await using cluster = await startLocal({ replicas: 1, downAfterMs: 1500, network: 'proxied' })
  await using redis = open(optionsFor(cluster, { db: 2, failover: { journal: true } }))
  const writer = write(redis)
  await writer.more(50)
  await redis.switchover()
  await writer.more(50)
  await failOver(cluster, redis)
  await writer.more(50)
  await cluster.waitHealthy({ hurry: true })
  expect(await writer.stop()).toEqual([])
  await elapse(REPORT_MS)
  expect(redis.reports).toEqual([])

  // The master stops feeding its replica, which cannot log in again.
  const old = cluster.master
  const replica = cluster.nodes.find((node) => node !== old) ?? old
  await redis.wait(1, 5000)
  await cluster.command(old, 'ACL', 'SETUSER', 'default', '-psync', '-sync')
  await cluster.command(old, 'CLIENT', 'KILL', 'TYPE', 'replica')
  // Only a write that follows a sample beyond the replica's offset is certainly lost.
  await redis.set('first', 1)
  await elapse(REPORT_MS)
  const since = Date.now()
  await redis.set('text', 'a')
  await redis.multi().incr('count').get('text').sadd('ids', 0).rpush('list', Buffer.from('b')).exec()
  await Promise.all([redis.del('missing'), redis.lpop('missing'), redis.set('text', 'b', 'NX'), redis.publish('c', '')])
  await redis.eval('return 1', 0)
  const reported = next<WritesLostEvent>(redis, 'writes-lost', 15_000)
  await cluster.kill(old)
  const report = await reported

  expect(await redis.exists('first', 'text', 'count', 'list')).toBe(0)
  expect(report).toMatchObject({ atMost: 5, reason: 'replication-offset', from: placeOf(old), to: placeOf(replica) })
  expect([3, 4]).toContain(report?.atLeast)
  expect(report?.unreplicated).toBe((report?.atLeast ?? 0) + 1)
  expect(report?.since).toBeLessThan(since)
  expect(report?.until).toBeGreaterThanOrEqual(since)
  const transaction = expect.any(Number)
  expect(report?.commands).toEqual([
    { name: 'set', args: ['first', '1'], db: 2, certain: report?.atLeast === 4, transaction: undefined },
    { name: 'set', args: ['text', 'a'], db: 2, certain: true, transaction: undefined },
    { name: 'incr', args: ['count'], db: 2, certain: true, transaction },
    { name: 'rpush', args: ['list', Buffer.from('b')], db: 2, certain: true, transaction },
    { name: 'eval', args: ['return 1', '0'], db: 2, certain: false, transaction: undefined },
  ])
  expect(redis.stats().lost).toEqual({ atLeast: report?.atLeast, atMost: 5 })
})

it('the bounds of a partition contain the count that is read back', async () => {
  await using cluster = await startLocal({ downAfterMs: 1500, network: 'proxied' })
  const place = await cluster.place('A')
  const { REDIS_SENTINEL_SERVICE_HOST: host = '', REDIS_SENTINEL_SERVICE_PORT: port } = place.env
  const options = {
    sentinels: [{ host, port: Number(port) }],
    name: cluster.masterName,
    durable: false,
    failover: { journal: true },
  }
  await using redis = place.run(() => open(options, clientHere().Redis))
  const writer = place.run(() => write(redis))
  await writer.more(50)
  const since = performance.now()
  await cluster.isolate([cluster.master, place])
  await cluster.events.waitFor(isPromotion, { since, timeoutMs: 15_000 })
  const reported = next(redis, 'writes-lost', 20_000)
  await cluster.heal()
  await reported
  await writer.more(20)
  const missing = await writer.stop()

  const { atLeast, atMost } = redis.stats().lost
  expect(atLeast).toBeGreaterThan(missing.length / 2)
  expect(atLeast).toBeLessThanOrEqual(missing.length)
  expect(atMost).toBeGreaterThanOrEqual(missing.length)
  // One write takes more than a millisecond.
  expect(atMost - atLeast).toBeLessThanOrEqual(50)
  const commands = redis.reports.flatMap((report) => report.commands ?? [])
  expect(commands).toHaveLength(atMost)
  expect(commands.map(({ args }) => args[1])).toEqual(expect.arrayContaining(missing))
  expect(missing).toEqual(expect.arrayContaining(commands.filter(({ certain }) => certain).map(({ args }) => args[1])))
})

it('clients share one sampling connection, which is silent when they are idle and needs INFO', async () => {
  await using cluster = await startLocal({ replicas: 1 })
  const samplers = async () =>
    (await connectionsOf(cluster, cluster.master)).filter(({ user, resp }) => user === 'app' && resp !== '3')
  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'app', 'on', '>secret', '~*', '+@all')
  const options = optionsFor(cluster, { username: 'app', password: 'secret' })
  {
    await using silent = open({ ...options, failover: { reportLoss: false } })
    await using one = open(options)
    await using other = open(options)
    await Promise.all([silent.set('key', 1), one.get('key'), other.get('key')])
    await elapse(100)
    expect(await samplers()).toHaveLength(0)

    const [before, start] = [await infoCalls(cluster), performance.now()]
    while (performance.now() - start < 500) await Promise.all([one.incr('key'), other.incr('key')])
    expect((await infoCalls(cluster)) - before).toBeLessThan((performance.now() - start) / 10)
    await until(async () => (await samplers()).find(({ idle }) => Number(idle) >= 2), {
      timeoutMs: 5000,
      what: 'silence',
    })
    expect(await samplers()).toHaveLength(1)
  }
  await until(async () => (await samplers()).length === 0 || undefined, {
    timeoutMs: 5000,
    what: 'the sampler to close',
  })

  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'app', '-info')
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  await using restricted = open(options)
  expect([await restricted.incr('n'), await restricted.incr('n')]).toEqual([1, 2])
  expect(warn.mock.calls).toEqual(
    ['SWITCHMASTER_LEASE_OFF', 'SWITCHMASTER_LOSS_NOT_REPORTED'].map((code) => [
      expect.stringContaining('INFO'),
      expect.objectContaining({ code }),
    ]),
  )
})
