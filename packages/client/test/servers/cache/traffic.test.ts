import { createPool, Redis } from '@switchmaster/client'
import { Redis as IORedis } from 'ioredis'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { ready } from '../delivery/staged.js'
import { optionsFor, placeOf } from '../support.js'
import { cached, executed, traced, warm } from './support.js'

let cluster: LocalCluster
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

const DECLARED = "return redis.call('incr', KEYS[1])"
const UNDECLARED = "return redis.call('incr', ARGV[1])"

type Write = (redis: Redis, key: string) => Promise<unknown>

describe.each(['sentinel', 'plain', 'durable'])('a %s client with a cache', (kind) => {
  const open = (more = {}) => cached(cluster, more, kind)

  it.each<[string, Write]>([
    ['a script that declares its key', (redis, key) => redis.eval(DECLARED, 1, key)],
    ['a script that does not', (redis, key) => redis.eval(UNDECLARED, 0, key)],
    [
      'a script that it does not know',
      async (redis, key) => redis.evalsha(String(await other.script('LOAD', `${DECLARED} `)), 1, key),
    ],
    ['a transaction', (redis, key) => redis.multi().incr(key).eval(UNDECLARED, 0, key).exec()],
    ['a blocking pop', (redis, key) => Promise.all([redis.rpush(key, 1), redis.blpop(key, 1)])],
    ["a module's command", (redis, key) => redis.call('JSON.SET', key, '$', '1').catch(() => {})],
    ["an unknown module's command", (redis, key) => redis.call('SOME.THING', key).catch(() => {})],
  ])('keeps hitting while concurrent requests send %s', async (_, write) => {
    await using redis = await open()
    await warm(redis, () => redis.get('config'))
    const user = async (id: number) => {
      for (let count = 0; count < 20; count++) {
        await write(redis, `user:${id}`)
        await redis.get('config')
      }
    }
    await Promise.all(Array.from({ length: 10 }, (_, id) => user(id)))
    expect(redis.stats().cache.hits).toBeGreaterThan(100)
  })

  it('answers a read behind a script with undeclared keys from the cache, once the script has run', async () => {
    await using redis = await open()
    await warm(redis, () => redis.mget('k', 'n'))
    const work = async () =>
      expect(await Promise.all([redis.eval(UNDECLARED, 0, 'other'), redis.get('k'), redis.mget('k', 'n')])).toEqual([
        1,
        null,
        [null, null],
      ])
    expect(await executed(cluster, work)).not.toHaveProperty('mget')
    expect(redis.stats().cache).toMatchObject({ hits: 3, misses: 1 })
  })

  it('gives a read between two such scripts the value between them', async () => {
    await using redis = await open()
    await warm(redis, () => redis.get('n'))
    const step = () => [redis.eval(UNDECLARED, 0, 'n'), redis.get('n'), redis.mget('n', 'n')]
    expect(await Promise.all([...step(), ...step()])).toEqual([1, '1', ['1', '1'], 2, '2', ['2', '2']])
  })

  it('does not repeat an MGET behind such a script', async () => {
    await using redis = await open()
    for (let round = 0; round < 100; round++) {
      await redis.get('a')
      const changed = other.incr('a')
      const [[, n]] = await Promise.all([redis.mget('a', 'n'), redis.eval(UNDECLARED, 0, 'n'), changed])
      expect(Number(n)).toBe(round)
    }
  })

  it('does not repeat an MGET behind a pipeline that is executed again', async () => {
    await using redis = await open()
    const pipeline = redis.pipeline().set('n', 'later')
    for (let round = 0; round < 100; round++) {
      await redis.set('n', 'earlier')
      await redis.get('a')
      const changed = other.incr('a')
      const [[, n]] = await Promise.all([redis.mget('a', 'n'), pipeline.exec(), changed])
      expect(n).toBe('earlier')
    }
  })

  it('fetches the missing key of an MGET between two writes on the same connection', async () => {
    await other.mset({ 'app:hot': 'H', 'app:cold': 'C' })
    await using redis = await open({ keyPrefix: 'app:' })
    await warm(redis, () => redis.getBuffer('hot'))
    const { stream } = redis
    const replies = await Promise.all([redis.incr('a'), redis.mgetBuffer('hot', Buffer.from('cold')), redis.incr('b')])
    expect(replies).toEqual([1, [Buffer.from('H'), Buffer.from('C')], 1])
    expect(redis.stream === stream, 'the connection is the same').toBe(true)
  })

  it("drops only the key of a module's command, and knows a script that it has loaded", async () => {
    await using redis = await open()
    const sha = String(await redis.script('LOAD', `${DECLARED} -- ${kind}`))
    await warm(redis, () => redis.get('user:1'))
    const replies = Promise.allSettled([redis.call('BF.EXISTS', 'known', 'user:1'), redis.evalsha(sha, 1, 'n')])
    expect(await traced(redis, () => redis.get('user:1'))).toEqual([null, 'hit'])
    await replies
  })

  it('keeps a read in its place for its followers if its own caller gives up', async () => {
    await using redis = await open()
    await redis.set('k', 'old')
    const abort = new AbortController()
    const first = redis.set('x', 1)
    const aborted = redis.abortable(redis.get('k'), abort.signal).catch(({ code }) => code)
    const replies = Promise.all([first, aborted, redis.get('k'), redis.set('k', 'new')])
    abort.abort()
    expect(await replies).toEqual(['OK', 'ABORTED', 'old', 'OK'])
  })

  it('applies commandTimeout to a read that waits for a blocking command', async () => {
    await using redis = await open({ commandTimeout: 300 })
    await warm(redis, () => redis.get('k'))
    const blocked = redis.blpop('queue', 0).catch(() => {})
    await expect(redis.get('k')).rejects.toThrow('timed out')
    await Promise.all([other.rpush('queue', 1), blocked])
  })

  it('answers the reads that wait for a script before it closes', async () => {
    const redis = await open()
    await warm(redis, () => redis.get('n'))
    const replies = Promise.all([redis.eval(UNDECLARED, 0, 'n'), redis.get('n')])
    await redis.close()
    expect(await replies).toEqual([1, '1'])
  })

  it('never delivers a hit after the newer value of a later read', async () => {
    await other.set('k', 'old')
    await using redis = await open()
    await warm(redis, () => redis.get('k'))
    const work = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
    const seen: unknown[] = []
    const read = () => redis.get('k').then((value) => seen.push(value))
    await new Promise((resolve) => {
      setTimeout(async () => {
        await redis.get('k')
        // This uses up the turn's time for hits, and the next timer lets the replies arrive within the turn.
        work(2)
        resolve(Promise.all([read(), redis.set('k', 'new'), read()]))
      })
      setTimeout(() => work(50))
    })
    expect(seen).toEqual(['old', 'new'])
  })

  it.each<[string, Write]>([
    ['a command', (redis, key) => redis.incr(key)],
    ['a script that declares its key', (redis, key) => redis.eval(DECLARED, 1, key)],
    ['a script that does not', (redis, key) => redis.eval(UNDECLARED, 0, key)],
    ['a transaction', (redis, key) => redis.multi().incr(key).exec()],
    ['a script in a transaction', (redis, key) => redis.multi().eval(UNDECLARED, 0, key).exec()],
  ])('sees %s that another client of this process has awaited', async (_, write) => {
    await using older = new Redis(placeOf(cluster.master))
    await using pool = createPool(optionsFor(cluster))
    await using redis = await open()
    let count = 0
    for (const through of [(key: string) => write(older, key), (key: string) => pool.use((each) => write(each, key))]) {
      for (let round = 0; round < 200; round++) {
        const early = redis.get('n')
        if (round % 2) await early
        await through('n')
        expect(await redis.get('n')).toBe(String(++count))
      }
    }
  })

  it("sees another client's SWAPDB, for which the server sends no invalidation", async () => {
    await other.pipeline().select(1).set('k', 'new').select(0).exec()
    await using redis = await open()
    await using second = new Redis(placeOf(cluster.master))
    await warm(redis, () => redis.get('k'))
    await second.swapdb(0, 1)
    expect(await redis.get('k')).toBe('new')
  })
})

it('ignores the writes of this process to another master', async () => {
  await using elsewhere = await startLocal({ replicas: 0, sentinels: 1, downAfterMs: 30_000 })
  await using writer = new Redis(optionsFor(elsewhere))
  await using redis = await cached(cluster)
  await warm(redis, () => redis.get('k'))
  await Promise.all([writer.set('k', 1), writer.eval(UNDECLARED, 0, 'k')])
  expect(await traced(redis, () => redis.get('k'))).toEqual([null, 'hit'])
})
