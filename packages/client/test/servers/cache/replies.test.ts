import { setTimeout as elapse } from 'node:timers/promises'
import { Command, Redis } from '@switchmaster/client'
import { Redis as IORedis } from 'ioredis'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { ready } from '../delivery/staged.js'
import { optionsFor, placeOf } from '../support.js'
import { cached, extraOptions, traced, warm } from './support.js'

let cluster: LocalCluster
/** The cache learns of its writes only from the server. */
let other: IORedis
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 })
  other = new IORedis(placeOf(cluster.master))
  await ready(cluster)
})
beforeEach(() => other.flushall())
afterAll(async () => {
  other?.disconnect()
  await cluster?.close()
})

/** Among so many keys that expire late, the server takes minutes to find one that has expired. */
const hideExpiry = () => other.eval("for i = 1, 20000 do redis.call('set', 'filler' .. i, 1, 'ex', 999) end", 0)

describe.each(['sentinel', 'plain', 'durable'])('a %s client with a cache', (kind) => {
  const open = (more = {}) => cached(cluster, more, kind)

  it('answers a repeated read itself, until another client changes the key', async () => {
    await using redis = await open()
    expect(await warm(redis, () => redis.get('k'))).toBe(null)
    await other.set('k', 'new')
    expect(await warm(redis, () => redis.get('k'))).toBe('new')
    await other.flushall()
    expect(await warm(redis, () => redis.get('k'))).toBe(null)
    expect(redis.stats().cache).toMatchObject({ hits: 3, misses: 3, invalidations: 2 })
  })

  it('caches a read that was issued before the connection, unless a write followed it', async () => {
    const more = { cache: true, timing: { heartbeatIntervalMs: 30_000 } }
    await using redis = new Redis(
      kind === 'plain'
        ? { ...placeOf(cluster.master), ...more }
        : optionsFor(cluster, { ...more, ...extraOptions(kind) }),
    )
    await Promise.all([redis.get('a'), redis.get('b'), redis.set('b', 1)])
    expect(await traced(redis, () => redis.get('a'))).toEqual([null, 'hit'])
    expect(await traced(redis, () => redis.get('b'))).toEqual(['1', 'server'])
  })

  it.each<[string, (redis: Redis) => Promise<unknown>]>([
    ['a command', (redis) => redis.set('k', 'new')],
    ['call()', (redis) => redis.call('SET', Buffer.from('k'), 'new')],
    ['with()', (redis) => redis.with({ resend: 'all' }).set('k', 'new')],
    ['a second key', (redis) => redis.rename('source', 'k')],
    ['a pipeline', (redis) => redis.pipeline().set('k', 'new').exec()],
    ['a transaction', (redis) => redis.multi().set('k', 'new').ping().exec()],
    ['a script without keys', (redis) => redis.eval("redis.call('set', 'k', 'new')", 0)],
    ['a script in a transaction', (redis) => redis.multi().eval("redis.call('set', 'k', 'new')", 1, 'x').exec()],
    ['FLUSHALL in a transaction', (redis) => redis.multi().flushall().set('k', 'new').exec()],
    ['SWAPDB', (redis) => redis.swapdb(0, 1)],
  ])('sees its own write in flight: %s', async (_, write) => {
    await other.pipeline().select(1).set('k', 'new').select(0).mset({ k: 'old', source: 'new' }).exec()
    await using redis = await open()
    await warm(redis, () => redis.get('k'))
    const replies = await Promise.all([redis.getBuffer('k'), write(redis), redis.get('k')])
    expect([String(replies[0]), replies[2]]).toEqual(['old', 'new'])
    expect([String(await redis.getBuffer('k')), await warm(redis, () => redis.get('k'))]).toEqual(['new', 'new'])
    expect(redis.errors).toEqual([])
  })

  it('keeps the other keys through a write and a script', async () => {
    await using redis = await open()
    await warm(redis, () => redis.get('k'))
    await Promise.all([redis.set('x', 1), redis.eval('return 1', 0)])
    await redis.get('x')
    expect(await traced(redis, () => redis.get('k'))).toEqual([null, 'hit'])
  })

  it('sends the reads of pipelines and transactions, and those after WATCH, to the server', async () => {
    await using redis = await open()
    await warm(redis, () => redis.get('k'))
    expect(await redis.pipeline().get('k').exec()).toEqual([[null, null]])
    await redis.watch('x')
    await redis.get('k')
    await redis.multi({ pipeline: false })
    expect(await Promise.all([redis.get('k'), redis.get('y')])).toEqual(['QUEUED', 'QUEUED'])
    expect(await redis.exec()).toHaveLength(2)
    expect(redis.stats().cache).toMatchObject({ hits: 1, misses: 1 })
    expect(await Promise.all([redis.get('k'), redis.get('y')])).toEqual([null, null])
  })

  it('does not let a read overtake a blocking command', async () => {
    await using redis = await open()
    await warm(redis, () => redis.get('k'))
    const replies = Promise.all([redis.blpop('queue', 5), redis.get('k')])
    await other.multi().set('k', 'new').rpush('queue', 1).exec()
    expect(await replies).toEqual([['queue', '1'], 'new'])
  })

  it('keeps databases and prefixes apart', async () => {
    await other.pipeline().select(1).set('p:k', 'one').select(0).mset({ 'p:k': 'zero', k: 'bare' }).exec()
    await using redis = await open({ keyPrefix: 'p:' })
    await warm(redis, () => redis.get('k'))
    expect(await Promise.all([redis.select(1), redis.get('k')])).toEqual(['OK', 'one'])
    await redis.select(99).catch(() => {})
    expect(await warm(redis, () => redis.get('k'))).toBe('one')
    await redis.select(0)
    expect(await traced(redis, () => redis.get('k'))).toEqual(['zero', 'hit'])
    await other.set('p:k', 'new')
    expect(await warm(redis, () => redis.get('k'))).toBe('new')
  })

  it('tells binary keys apart, and invalidates a key however it is spelt', async () => {
    await using redis = await open()
    const keys = [Buffer.from([0xff]), Buffer.from([0xfe]), 'ÿ', '\ud800']
    for (const value of ['a', 'b']) {
      await other.mset(keys.flatMap((key, index) => [key, value + index]))
      for (const [index, key] of keys.entries()) expect(await warm(redis, () => redis.get(key))).toBe(value + index)
    }
  })

  it('does not serve an expired key that the server has not deleted yet', async () => {
    await hideExpiry()
    await using redis = await open()
    await other.multi().set('a', 1, 'PX', 500).set('b', 2).set('c', 3, 'PX', 500).exec()
    const expired = elapse(510)
    await Promise.all([redis.get('a'), redis.mget('b', 'c')])
    await expired
    expect(await Promise.all([redis.get('a'), redis.mget('b', 'c')])).toEqual([null, ['2', null]])
  })

  it('does not serve an expired hash field', async (ctx) => {
    const [known] = (await other.command('INFO', 'hpttl')) as unknown[]
    if (!known) return ctx.skip('this server has no expiry of hash fields')
    await using redis = await open()
    await other.hset('h', { a: 1, b: 2 })
    await other.call('hpexpire', 'h', 500, 'fields', 1, 'a')
    const read = () => Promise.all([redis.hget('h', 'a'), redis.hgetall('h'), redis.hkeys('h')])
    await warm(redis, read)
    // The expiries of a whole hash are known one round trip after its reply.
    await redis.ping()
    // While this process sleeps, it cannot read the invalidation.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 510)
    expect(await read()).toEqual([null, { b: '2' }, ['b']])
  })

  it.each([{}, { replyMapping: 'resp3' }, { stringNumbers: true }])(
    'gives the replies of a client without a cache, whatever a caller does with them: %o',
    async (options) => {
      await other.pipeline().set('s', 'é').hset('h', '__proto__', 1, 'f', 2).zadd('z', 1.5, 'm').rpush('l', 1, 2).exec()
      await using redis = await open(options)
      await using plain = await open({ ...options, cache: false })
      const reads: Array<(client: Redis) => Promise<unknown>> = [
        (client) => client.getBuffer('s'),
        (client) => client.get('s'),
        (client) => client.mget('s', 'none', 's'),
        (client) => client.exists('s', 'h'),
        (client) => client.hgetall('h'),
        (client) => client.hgetallBuffer('h'),
        (client) => client.call('HGETALL', 'h'),
        (client) => client.hmget('h', 'f', 'g'),
        (client) => client.hmget('h', 'f g'),
        (client) => client.zrange('z', '0', '-1', 'WITHSCORES'),
        (client) => client.zscore('z', 'm'),
        (client) => client.lrangeBuffer('l', 0, -1),
        (client) => client.lrange('l', 0, 0),
        (client) => new Promise((resolve) => client.llen('l', (_error, length) => resolve(length))),
      ]
      for (const read of reads) {
        for (const source of ['server', 'hit', 'hit']) {
          const result = await traced(redis, () => read(redis))
          expect(result).toEqual([await read(plain), source])
          spoil(result[0])
        }
      }
    },
  )

  it('runs a reply transformer once for each caller', async () => {
    await using redis = await open()
    await other.rpush('l', 1, 2)
    Command.setReplyTransformer('lrange', (list: string[]) => list.reverse())
    try {
      expect(await warm(redis, () => redis.lrange('l', 0, -1))).toEqual(['2', '1'])
    } finally {
      Command.setReplyTransformer('lrange', (list) => list)
    }
  })

  it('caches neither errors nor replies that depend on time or chance', async () => {
    await using redis = await open()
    await other.sadd('s', 1)
    for (const _ of [1, 2]) {
      await expect(redis.get('s')).rejects.toThrow('WRONGTYPE')
      await Promise.all([redis.ttl('s'), redis.srandmember('s'), redis.sscan('s', 0), redis.eval('return 1', 1, 's')])
    }
    expect(redis.stats().cache.hits).toBe(0)
  })

  it('leaves malformed writes to the server', async () => {
    await using redis = await open()
    await warm(redis, () => redis.get('k'))
    for (const [name = '', ...args] of [['incr'], ['rename', 'k'], ['zunionstore', 'k', '2000000000']])
      await expect(redis.call(name, args)).rejects.toThrow('ERR wrong number of arguments')
  })

  it('reads invalidations during a loop of hits', async () => {
    await using redis = await open()
    await warm(redis, () => redis.get('k'))
    const written = other.set('k', 'new')
    const deadline = performance.now() + 10_000
    while ((await redis.get('k')) === null) if (performance.now() > deadline) throw new Error('The loop saw no change.')
    await written
  })

  it('keeps to its limits', async () => {
    await other.mset({ big: 'x'.repeat(5000) })
    await using redis = await open({ cache: { maxEntries: 2, maxBytes: 4000, ttlMs: 500 } })
    const sources = []
    for (const key of ['a', 'b', 'a', 'c', 'a', 'b', 'big', 'big', 'b'])
      sources.push((await traced(redis, () => redis.get(key)))[1])
    expect(sources.join(' ')).toBe('server server hit server hit server server server hit')
    await elapse(510)
    expect(await traced(redis, () => redis.get('b'))).toEqual([null, 'server'])
  })

  it('receives messages beside invalidations', async () => {
    await using redis = await open()
    await redis.subscribe('news')
    await warm(redis, () => redis.get('k'))
    const read = new Promise((resolve) => redis.once('message', () => resolve(redis.get('k'))))
    await other.set('k', 'new')
    await other.publish('news', 'changed')
    expect(await read).toBe('new')
  })
})

/** Overwrites everything that can be changed in a reply. */
const spoil = (reply: unknown): void => {
  if (Buffer.isBuffer(reply)) reply.fill(0)
  else if (typeof reply === 'object' && reply !== null) {
    for (const [key, value] of Object.entries(reply)) {
      spoil(value)
      Reflect.set(reply, key, 'spoilt')
    }
  }
}
