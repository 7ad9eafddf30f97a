import { setTimeout as elapse } from 'node:timers/promises'
import { type Options, Redis, type WritesLostEvent } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor, told } from '../support.js'

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ downAfterMs: 1500 })
  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'no-role', 'on', '>secret', '~*', '&*', '+@all', '-role')
})
afterAll(() => cluster.close())

const open = (options: Options = {}) => {
  const redis = new Redis(optionsFor(cluster, options))
  errorsOf(redis)
  return redis
}

/** How often the master has run each of these commands during `work`. */
const callsDuring = async (work: () => Promise<unknown>) => {
  await cluster.command(cluster.master, 'CONFIG', 'RESETSTAT')
  await work()
  const stats = String(await cluster.command(cluster.master, 'INFO', 'commandstats'))
  const calls = (name: string) => Number(new RegExp(`cmdstat_${name}:calls=(\\d+)`).exec(stats)?.[1] ?? 0)
  return { role: calls('role'), info: calls('info'), wait: calls('wait') }
}

it.each<Options>([
  {},
  { protocol: 2 },
  { cache: true },
  { enableAutoPipelining: true },
  { joinWrites: false },
  { commandTimeout: 5000, keyPrefix: 'prefix:' },
  { username: 'no-role', password: 'secret' },
])('the ROLE behind writes changes no reply: %j', async (options) => {
  await using redis = open(options)
  await redis.flushall()
  const large = Buffer.alloc(200_000, 1)
  for (let round = 1; round <= 3; round++) {
    // A process that writes often sends no ROLE behind its writes.
    await elapse(200)
    expect(await redis.incr('n')).toBe(round)
    expect(await Promise.all([redis.set('a', round), redis.get('a'), redis.echo('b')])).toEqual(['OK', `${round}`, 'b'])
    expect(await redis.pipeline().set('a', 0).incr('a').exec()).toEqual([
      [null, 'OK'],
      [null, 1],
    ])
    await redis.watch('a')
    await redis.multi({ pipeline: false })
    expect(await redis.incr('a')).toBe('QUEUED')
    expect(await redis.exec()).toEqual([[null, 2]])
    await expect(redis.lpush('a', 1)).rejects.toThrow('WRONGTYPE')
    expect(await redis.eval("return {'master', 1, {}}", 0)).toEqual(['master', 1, []])
    const [, , popped] = await Promise.all([redis.set('large', large), redis.rpush('q', round), redis.blpop('q', 1)])
    expect(popped?.[1]).toBe(`${round}`)
    expect(await redis.strlen('large')).toBe(large.length)
  }
})

it('a write still leaves in the call that issues it', async () => {
  await using redis = open()
  for (let round = 0; round < 3; round++) await redis.incr('n')
  const before = redis.stream.bytesWritten - redis.stream.writableLength
  const reply = redis.incr('n')
  const sent = redis.stream.bytesWritten - redis.stream.writableLength - before
  await reply
  expect(sent).toBe('*2\r\n$4\r\nincr\r\n$1\r\nn\r\n*1\r\n$4\r\nROLE\r\n'.length)
})

it('an occasional write costs the master one ROLE, a read nothing, and a durable write nothing beside its confirmation', async () => {
  const paced = (command: () => Promise<unknown>) => async () => {
    for (let count = 0; count < 50; count++, await elapse(12)) await command()
  }
  await using redis = open()
  await redis.ping()
  expect(await callsDuring(paced(() => redis.get('n')))).toMatchObject({ role: 0, wait: 0 })
  const start = performance.now()
  const plain = await callsDuring(paced(() => redis.incr('n')))
  // The lease asks the replicas at most every 62 ms, with a WAIT between two ROLE commands.
  const elapsedMs = performance.now() - start
  expect(plain.wait).toBeLessThanOrEqual(elapsedMs / 40)
  // Redis 6.2 sends the two replies in two packets, which can cause a sample on the other connection.
  expect(plain.role).toBeGreaterThanOrEqual(50)
  expect(plain.role).toBeLessThanOrEqual(50 + 2 * plain.wait + elapsedMs / 30)
  expect(plain.info).toBeLessThan(12)
  redis.disconnect()

  await using durable = open({ durable: { replicas: 'all' } })
  await durable.incr('n')
  const durableStart = performance.now()
  const confirmed = await callsDuring(paced(() => durable.incr('n')))
  // A WAIT is repeated after 100 ms, and the lease sends one if the replicas are slow.
  expect(confirmed.wait).toBeLessThanOrEqual(50 + (performance.now() - durableStart) / 60)
  expect(confirmed.role).toBeLessThanOrEqual(2 * confirmed.wait + 2)
  expect(confirmed.info).toBeLessThan(12)
})

it.each([1, 20])('frequent writes on %d connections are sampled by the clock', async (length) => {
  const clients = Array.from({ length }, () => open())
  await Promise.all(clients.map((redis) => redis.ping()))
  const start = performance.now()
  const { role } = await callsDuring(async () => {
    for (let count = 0; count < 500; count++, await elapse(1)) await clients[count % length].incr('n')
  })
  expect(role).toBeLessThanOrEqual(15 + (performance.now() - start) / 10)
  await Promise.all(clients.map((redis) => redis.close()))
})

it('a write that the replicas have confirmed is not reported, although the master crashes at once', async () => {
  await using redis = open()
  const reports: WritesLostEvent[] = []
  redis.on('writes-lost', (report: WritesLostEvent) => reports.push(report))
  await redis.ping()
  const switched = told(redis, 'switched')
  const { master } = cluster
  // No other connection can take a sample after the write.
  await cluster.command(master, 'CONFIG', 'SET', 'maxclients', '1')
  await redis.set('last', 1)
  expect(await redis.wait(2, 5000)).toBe(2)
  await cluster.kill(master)
  await switched
  expect(await redis.get('last')).toBe('1')
  // Closing settles what has not been reported yet.
  await redis.close()
  await elapse(0)
  expect(reports).toEqual([])
})
