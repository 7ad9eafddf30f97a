import { once } from 'node:events'
import { type Options, Redis } from '@switchmaster/client'
import { Redis as IORedis } from 'ioredis'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { ready } from '../delivery/staged.js'
import { optionsFor, placeOf } from '../support.js'
import { cached, traced, warm } from './support.js'

let cluster: LocalCluster
/** It stands for another process, because the cache does not see a plain ioredis. */
let other: IORedis
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 })
  other = new IORedis(placeOf(cluster.master))
  await other.config('SET', 'notify-keyspace-events', 'K$')
  await ready(cluster)
})
beforeEach(() => other.flushall())
afterAll(async () => {
  other?.disconnect()
  await cluster?.close()
})

/** Changes the cached key, and requires a read after `announce` to see that although the invalidation is still unread. */
const expectFreshAfter = async (redis: Redis, announce: () => Promise<unknown>): Promise<void> => {
  await warm(redis, () => redis.get('price'))
  redis.stream.pause()
  await other.set('price', 'new')
  await announce()
  const read = redis.get('price')
  redis.stream.resume()
  expect(await read).toBe('new')
}

const hear = (subscriber: Redis, event = 'message', command = 'publish') =>
  Promise.all([once(subscriber, event), other.call(command, 'changed', 'price')])

const enqueue = () =>
  other.multi().rpush('list', 1).sadd('set', 1).zadd('zset', 1, 1).xadd('stream', '*', 'a', 1).exec()

type Take = (worker: Redis) => Promise<unknown>

const POP = "return redis.call('lpop', KEYS[1])"

const TAKES: Array<[string, Take]> = [
  ['LPOP', (worker) => worker.lpop('list')],
  ['RPOP with a count', (worker) => worker.rpop('list', 2)],
  ['BLPOP', (worker) => worker.blpop('list', 0.01)],
  ['BLMOVE', (worker) => worker.blmove('list', 'taken', 'LEFT', 'LEFT', 0.01)],
  ['SPOP', (worker) => worker.spop('set')],
  ['ZPOPMIN', (worker) => worker.zpopmin('zset')],
  ['XRANGE', (worker) => worker.xrange('stream', '-', '+')],
  ['XREAD', (worker) => worker.xread('STREAMS', 'stream', 0)],
  ['XREADGROUP', (worker) => worker.xreadgroup('GROUP', 'group', 'me', 'STREAMS', 'stream', '>')],
  ['a pop in a pipeline', (worker) => worker.pipeline().lpop('list').exec()],
  ['a pop in a transaction', (worker) => worker.multi().incr('n').lpop('list').exec()],
  ['a pop in a script that declares its key', (worker) => worker.eval(POP, 1, 'list')],
]

describe.each(['sentinel', 'plain', 'durable'])('the cache of a %s client', (kind) => {
  const open = () => cached(cluster, {}, kind)
  const connect = (more: Options = {}) =>
    new Redis(kind === 'plain' ? { ...placeOf(cluster.master), ...more } : optionsFor(cluster, more))

  describe.each([2, 3] as const)('beside a subscriber with protocol %i', (protocol) => {
    it.for([
      ['message', 'subscribe', 'publish'],
      ['pmessage', 'psubscribe', 'publish'],
      ['smessage', 'ssubscribe', 'spublish'],
    ] as const)('sees the change that a %s announces', async ([event, subscribe, publish], ctx) => {
      if (!((await other.command('INFO', publish)) as unknown[])[0]) ctx.skip(`this server has no ${publish}`)
      await using redis = await open()
      await using subscriber = connect({ protocol, ...(kind === 'durable' && { durable: true }) })
      await subscriber[subscribe]('changed')
      await expectFreshAfter(redis, () => hear(subscriber, event, publish))
    })

    it('sees the change that a keyspace notification announces', async () => {
      await using redis = await open()
      await using subscriber = connect({ protocol })
      await subscriber.subscribe('__keyspace@0__:price')
      const notified = once(subscriber, 'message')
      await expectFreshAfter(redis, () => notified)
    })
  })

  it('sees a change whose invalidation follows the message on its own connection', async () => {
    await using redis = await open()
    await redis.subscribe('changed')
    await warm(redis, () => redis.get('price'))
    const read = new Promise((resolve) => redis.once('message', () => resolve(redis.get('price'))))
    await other.multi().publish('changed', 'price').set('price', 'new').exec()
    expect(await read).toBe('new')
  })

  it.each(TAKES)('sees the change that precedes %s on another client', async (_, take) => {
    await other.xgroup('CREATE', 'stream', 'group', 0, 'MKSTREAM')
    await using redis = await open()
    await using worker = connect(kind === 'durable' ? { durable: true } : {})
    await expectFreshAfter(redis, () => enqueue().then(() => take(worker)))
  })

  it('sends one PING for any number of messages and reads, and none without a read', async () => {
    await using redis = await open()
    await using subscriber = connect()
    await subscriber.subscribe('changed')
    await warm(redis, () => redis.get('price'))
    const sent: string[] = []
    const address = `${redis.stream.localAddress}:${redis.stream.localPort}`
    const monitor = await other.monitor()
    monitor.on(
      'monitor',
      (_, [name], source) => source === address && /ping|get|ttl|echo/.test(name) && sent.push(name),
    )
    for (let count = 0; count < 20; count++) await hear(subscriber)
    await Promise.all(Array.from({ length: 50 }, () => redis.get('price')))
    expect(await traced(redis, () => redis.get('price'))).toEqual([null, 'hit'])
    await redis.echo('end')
    await until(() => sent.includes('echo') || undefined, { timeoutMs: 5000, what: 'the monitor', everyMs: 2 })
    monitor.disconnect()
    expect([sent, redis.stats().cache.hits]).toEqual([['ping', 'echo'], 52])
  })
})

it('keeps hitting at once after its own pops, and after pops and subscriptions that bring nothing', async () => {
  await other.xgroup('CREATE', 'stream', 'group', 0, 'MKSTREAM')
  await using redis = await cached(cluster)
  await using worker = new Redis(optionsFor(cluster, { protocol: 2 }))
  await warm(redis, () => redis.get('price'))
  for (const [, take] of TAKES) await take(worker)
  await worker.subscribe('changed')
  await worker.ping()
  await enqueue()
  await redis.lpop('list')
  expect(await traced(redis, () => redis.get('price'))).toEqual([null, 'hit'])
})

it('sees the change that a replica announces', async () => {
  await using redis = await cached(cluster)
  await using subscriber = new Redis(optionsFor(cluster, { role: 'slave' }))
  await subscriber.subscribe('changed')
  await expectFreshAfter(redis, () => hear(subscriber))
})

it('sees the change that precedes its own read of a stream on a replica', async () => {
  await using redis = await cached(cluster)
  const read = async () => (await redis.from('replica').xrange('stream', '-', '+'))[0]
  await read()
  await expectFreshAfter(redis, () => enqueue().then(() => until(read, { timeoutMs: 5000, what: 'the entry' })))
})

it('ignores the messages and pops of another master', async () => {
  await using elsewhere = await startLocal({ replicas: 0, sentinels: 1, downAfterMs: 30_000 })
  await using worker = new Redis(optionsFor(elsewhere))
  await using redis = await cached(cluster)
  await worker.subscribe('changed')
  await warm(redis, () => redis.get('price'))
  await Promise.all([once(worker, 'message'), worker.publish('changed', ''), worker.rpush('l', 1), worker.lpop('l')])
  expect(await traced(redis, () => redis.get('price'))).toEqual([null, 'hit'])
})
