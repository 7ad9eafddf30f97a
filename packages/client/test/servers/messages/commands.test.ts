import { createPool, logTo, type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { cutOff, deadPort, errorsOf, optionsFor, placeOf, reached, rejection } from '../support.js'

let cluster: LocalCluster
let lines: string[]

beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 60_000 })
})
afterAll(() => cluster.close())
beforeEach(() => {
  lines = []
  return logTo({ info: (line) => lines.push(line), warn: (line) => lines.push(line) })
})

const open = (options: Options): Redis => {
  const redis = new Redis({ commandTimeout: 400, ...options })
  errorsOf(redis)
  onTestFinished(() => redis.disconnect())
  return redis
}
const connect = async (options: Options = optionsFor(cluster)): Promise<Redis> => {
  const redis = open(options)
  await reached(redis, 'ready')
  return redis
}
const timedOut = (waitingFor: string, detail: string) => ({
  message: 'Command timed out',
  waitingFor,
  cause: { message: expect.stringContaining(detail) },
})
const aboutWrites = () => lines.flatMap((line) => /writes (are waiting for \w+|resumed)/.exec(line)?.[1] ?? [])
const requireReplicas = (count: number) =>
  cluster.command(cluster.master, 'CONFIG', 'SET', 'min-replicas-to-write', count)

it('a client that only subscribes logs its reconnection, and nothing about writes', async () => {
  const redis = await connect(optionsFor(cluster, { protocol: 3 }))
  await redis.subscribe('news')
  await cutOff(cluster, redis)
  await reached(redis, 'ready')
  await redis.ping()
  expect(lines).toContainEqual(expect.stringContaining('reconnected to the master'))
  expect(aboutWrites()).toEqual([])
})

it('a timeout names the blocking command, with and without sentinels, and is no outage', async () => {
  const clients = await Promise.all([
    connect(),
    connect(optionsFor(cluster, { durable: true })),
    connect(placeOf(cluster.master)),
  ])
  const replies = clients.flatMap((redis) => [redis.blpop('empty', 0), redis.get('key')])
  for (const error of await Promise.all(replies.map((reply) => rejection(reply))))
    expect(error).toMatchObject(timedOut('blocking-command', 'BLPOP'))
  expect([aboutWrites(), clients[0].stats().waiting]).toEqual([[], null])
})

it('a timeout before the first connection names what is missing', async () => {
  const dead = { host: '127.0.0.1', port: await deadPort() }
  const clients = [dead, { sentinels: [dead], name: 'mymaster' }].map(open)
  expect(await Promise.all(clients.map((redis) => rejection(redis.get('key'))))).toMatchObject([
    timedOut('connection', `${dead.port}`),
    timedOut('sentinels', `${dead.port}`),
  ])
})

it.each([false, true])('only a write ends an outage, which two clients log once (durable: %s)', async (durable) => {
  const [one, other] = [
    await connect(optionsFor(cluster, { durable })),
    await connect(optionsFor(cluster, { durable })),
  ]
  await requireReplicas(2)
  onTestFinished(async () => void (await requireReplicas(0)))
  const [results, error] = await Promise.all([
    one.pipeline().incr('a').incr('b').exec(),
    rejection(other.multi().incr('a').exec()),
  ])
  expect([results?.[0]?.[0], results?.[1]?.[0], error]).toMatchObject(Array(3).fill(timedOut('replicas', 'NOREPLICAS')))
  await expect(one.abortable(one.incr('a'), AbortSignal.timeout(50))).rejects.toThrow('waiting for replicas')
  for (const redis of [one, other]) await Promise.all([redis.get('c'), redis.publish('news', '')])
  expect(aboutWrites()).toEqual(['are waiting for replicas'])
  await requireReplicas(0)
  await Promise.all([one.eval("return redis.call('incr', 'a')", 0), other.multi().incr('a').exec()])
  expect(aboutWrites()).toEqual(['are waiting for replicas', 'resumed'])
})

it('a call of durable() waits until the replicas confirm, whatever other writes do', async () => {
  const redis = await connect()
  const [replica = cluster.master] = cluster.replicas
  await cluster.pause(replica)
  const write = redis.durable({ replicas: 1, timeoutMs: 20_000 }).incr('a')
  try {
    await expect.poll(aboutWrites, { timeout: 10_000 }).toEqual(['are waiting for replicas'])
    await redis.incr('b')
    expect(redis.stats().waiting?.message).toContain('0 of 1 required replicas')
  } finally {
    await cluster.resume(replica)
  }
  await write
  expect([aboutWrites(), redis.stats().waiting]).toEqual([['are waiting for replicas', 'resumed'], null])
})

it('a pool that an outage has filled names the outage, and does not advise a larger pool', async () => {
  await using pool = createPool({
    ...optionsFor(cluster, { durable: true }),
    pool: { max: 1, maxWaiting: 1, acquireTimeoutMs: 2000 },
  })
  await requireReplicas(2)
  onTestFinished(async () => void (await requireReplicas(0)))
  const write = () => pool.use((redis) => redis.incr('a'))
  write().catch(() => {})
  await expect.poll(aboutWrites, { timeout: 10_000 }).toContain('are waiting for replicas')
  const message = expect.stringContaining('writes are waiting for replicas')
  expect(await Promise.all([rejection(write()), rejection(write())])).toMatchObject([
    { code: 'POOL_TIMEOUT', message },
    { code: 'POOL_EXHAUSTED', message },
  ])
})

it('a slow confirmation of a durable write is logged as information, and as a warning once the write times out', async () => {
  const levels: string[] = []
  const note = (level: string) => (line: string) => line.includes('are waiting for replicas') && levels.push(level)
  onTestFinished(logTo({ info: note('info'), warn: note('warn') }))
  const redis = await connect(optionsFor(cluster, { durable: true, commandTimeout: 4000 }))
  await redis.incr('n')
  const [replica] = cluster.replicas
  await cluster.pause(replica)
  onTestFinished(() => cluster.resume(replica))
  expect(await rejection(redis.incr('n'))).toMatchObject(timedOut('replicas', '0 of 1 required'))
  expect(levels).toEqual(['info', 'warn'])
})

it('a slow confirmation of a durable write is logged as a warning once the limit of durable has passed', async () => {
  const levels: string[] = []
  const note = (level: string) => (line: string) => line.includes('are waiting for replicas') && levels.push(level)
  onTestFinished(logTo({ info: note('info'), warn: note('warn') }))
  const redis = await connect(optionsFor(cluster, { durable: { timeoutMs: 3000 }, commandTimeout: 0 }))
  await redis.incr('n')
  const [replica] = cluster.replicas
  await cluster.pause(replica)
  onTestFinished(() => cluster.resume(replica))
  expect(await rejection(redis.incr('n'))).toMatchObject({ code: 'DURABILITY_NOT_REACHED' })
  expect(levels).toEqual(['info', 'warn'])
})

it.each([false, true])('a master that is busy with a script blocks writes (durable: %s)', async (durable) => {
  const [redis, other] = [await connect(optionsFor(cluster, { durable })), await connect(placeOf(cluster.master))]
  const killer = await connect(placeOf(cluster.master))
  await redis.incr('n')
  await other.config('SET', 'lua-time-limit', 10)
  other.eval('for i = 1, 1e10 do end', 0).catch(() => {})
  const ping = () => killer.ping().catch(String)
  await expect.poll(ping, { timeout: 10_000 }).toContain('BUSY')
  await rejection(redis.incr('n'))
  const { waiting } = redis.stats()
  await killer.script('KILL')
  expect(waiting).toMatchObject({ reason: 'refusal', message: expect.stringContaining('BUSY') })
  await expect.poll(ping, { timeout: 10_000 }).toBe('PONG')
  await redis.incr('n')
  expect(lines).toContainEqual(expect.stringMatching(/writes resumed after \d+ ms \(from 2.*BUSY/))
})
