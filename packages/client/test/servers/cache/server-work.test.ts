import { tracingChannel } from 'node:diagnostics_channel'
import { Redis } from '@switchmaster/client'
import { Redis as IORedis } from 'ioredis'
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { ready } from '../delivery/staged.js'
import { Relays } from '../relay.js'
import { optionsFor, placeOf } from '../support.js'
import { cached, executed, traced, trackedKeys, warm } from './support.js'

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

const times = <T>(length: number, read: (index: number) => Promise<T>) =>
  Promise.all(Array.from({ length }, (_, index) => read(index)))

const asUser = async (...rules: string[]) => {
  await other.acl('SETUSER', 'app', 'reset', 'on', '>secret', '~*', '&*', '+@all', ...rules)
  return { username: 'app', password: 'secret' }
}

describe.each(['sentinel', 'plain'])('a %s client with a cache', (kind) => {
  const open = (more = {}) => cached(cluster, more, kind)

  it('sends one request for concurrent misses, and gives each caller its own reply in order', async () => {
    await other.pipeline().set('k', 'v').rpush('l', 1).exec()
    await using redis = await open()
    const order: number[] = []
    const work = async () => {
      const [values, lists, many] = await Promise.all([
        times(100, (index) => redis.get('k').finally(() => order.push(index))),
        times(100, () => redis.lrange('l', 0, -1)),
        times(100, () => redis.mget('k', 'none', 'l')),
      ])
      expect([new Set(values), new Set(lists).size, many]).toEqual([
        new Set(['v']),
        100,
        Array(100).fill(['v', null, null]),
      ])
    }
    expect(await executed(cluster, work)).toEqual({ get: 1, mget: 1, pttl: 4 })
    expect(order).toEqual([...Array(100).keys()])
  })

  it('shares a request among the reads that were issued before the connection', async () => {
    const work = async () => {
      await using redis = new Redis({
        ...(kind === 'plain' ? placeOf(cluster.master) : optionsFor(cluster)),
        cache: true,
      })
      expect(await times(50, () => redis.get('k'))).toEqual(Array(50).fill(null))
    }
    expect(await executed(cluster, work)).toEqual({ get: 1, pttl: 1 })
  })

  it('shares an error, also if a write follows', async () => {
    await other.rpush('l', 1)
    await using redis = await open()
    const read = () => redis.get('l').catch((error) => error.message.split(' ')[0])
    expect(await Promise.all([read(), read(), redis.mget('l'), redis.set('l', 'v'), read()])).toEqual([
      'WRONGTYPE',
      'WRONGTYPE',
      [null],
      'OK',
      'v',
    ])
  })

  it('fetches all keys of an MGET if one is missing, and shares them with GET', async () => {
    await other.pipeline().mset({ a: 1, b: 2, c: 3 }).rpush('l', 1).exec()
    await using redis = await open()
    await warm(redis, () => redis.get('b'))
    const monitor = await other.monitor()
    const asked = new Promise((resolve) =>
      monitor.on('monitor', (_, args: string[]) => args[0] === 'mget' && resolve(args)),
    )
    expect(await redis.mget('a', 'b', 'l', 'c')).toEqual(['1', '2', null, '3'])
    expect(await asked).toEqual(['mget', 'a', 'b', 'l', 'c'])
    monitor.disconnect()
    expect(await traced(redis, () => redis.mget('l', 'c'))).toEqual([[null, '3'], 'hit'])
    expect(await traced(redis, () => redis.get('a'))).toEqual(['1', 'hit'])
    await expect(redis.get('l')).rejects.toThrow('WRONGTYPE')
  })

  it('shows a tracer the MGET that it sends, and passes on its error and its timeout', async () => {
    await using redis = await open({ ...(await asUser('resetkeys', '~a', '~b', '~c')), commandTimeout: 500 })
    await warm(redis, () => redis.get('a'))
    const seen: unknown[] = []
    const onStart = (message: unknown) => seen.push(message)
    const { start } = tracingChannel('ioredis:command')
    start.subscribe(onStart)
    const reply = redis.mget('a', 'b')
    start.unsubscribe(onStart)
    expect([await reply, seen]).toMatchObject([[null, null], [{ command: 'mget', args: { length: 2 } }]])
    await expect(redis.mget('a', 'forbidden')).rejects.toThrow('NOPERM')
    await warm(redis, () => redis.get('a'))
    redis.stream.pause()
    await expect(redis.mget('a', 'c')).rejects.toThrow('timed out')
    redis.stream.resume()
  })

  it.each([false, true])('does not mix the values from before and after an MSET; own write: %s', async (writes) => {
    await using redis = await open()
    for (let round = 1; round <= 200; round++) {
      await redis.get(`a${round}`)
      const written = other.mset(`a${round}`, 1, `b${round}`, 1)
      const [[a, b]] = await Promise.all([redis.mget(`a${round}`, `b${round}`), writes && redis.del(`b${round}`)])
      expect(a).toBe(b)
      await written
    }
  })

  it('gives an MGET the values from before a later write', async () => {
    await other.mset({ a: 1, b: 1 })
    await using redis = await open()
    await warm(redis, () => redis.get('a'))
    expect(await Promise.all([redis.mget('a', 'b'), redis.mset({ a: 2, b: 2 }), redis.mget('a', 'b')])).toEqual([
      ['1', '1'],
      'OK',
      ['2', '2'],
    ])
  })

  it('asks nothing more about a reply that is too large', async () => {
    await other.hset('h', Array.from({ length: 1000 }, (_, index) => [`field:${index}`, 1]).flat())
    await using redis = await open({ cache: { maxBytes: 10_000 } })
    const work = async () => {
      for (let count = 0; count < 5; count++) await redis.hgetall('h')
    }
    expect(await executed(cluster, work)).toEqual({ hgetall: 5, pttl: 1 })
  })

  it('stores few of the keys that are read once while it evicts quickly, but still takes one that returns', async () => {
    await using redis = await open({ cache: { maxEntries: 100 } })
    const { get, pttl } = await executed(cluster, () => times(20_000, (index) => redis.get(`cold:${index}`)))
    expect([get, pttl]).toEqual([20_000, redis.stats().cache.evictions + 100])
    expect(pttl).toBeLessThan(10_000)
    await redis.get('k')
    await warm(redis, () => redis.get('k'))
  })

  it('lets the server track only what it stores', async () => {
    await using redis = await open({ keyPrefix: 'p:', cache: { include: ['user:'], exclude: ['user:online:'] } })
    await warm(redis, () => redis.get('user:1'))
    await redis.mget('user:2', 'user:3', 'user:online:1', 'order:1')
    await Promise.all([
      redis.get('order:2'),
      redis.get('user:online:2'),
      redis.exists('user:4', 'order:3'),
      redis.ttl('user:5'),
    ])
    await Promise.all([
      redis.pipeline().get('user:6').exec(),
      redis.eval("return redis.call('get', KEYS[1])", 1, 'user:7'),
    ])
    expect(await trackedKeys(cluster)).toBe(3)
    expect(redis.stats().cache).toMatchObject({ hits: 1, misses: 2, entries: 3 })
    await other.mset({ 'p:user:2': 'a', 'p:user:3': 'b' })
    await redis.ping()
    expect(await redis.mget('user:2', 'user:3')).toEqual(['a', 'b'])
  })

  it('works for a user who may not choose what is tracked', async () => {
    const user = await asUser('-client', '+client|tracking', '+client|setname')
    await using redis = await open(user)
    await redis.get('k')
    await warm(redis, () => redis.get('k'))
    await other.set('k', 'new')
    expect([await warm(redis, () => redis.get('k')), redis.errors]).toEqual(['new', []])
  })

  it('touches the keys that are hit, and no others', async () => {
    const binary = Buffer.from([0xff, 0])
    await other.mset('hot', 1, 'cold', 1, binary, 1)
    await using redis = await open()
    const monitor = await other.monitor()
    const touched = new Promise((resolve) =>
      monitor.on('monitor', (_, args: string[]) => args[0] === 'touch' && resolve(args)),
    )
    await redis.get('cold')
    for (const key of ['hot', 'missing', binary, 'hot']) await warm(redis, () => redis.get(key))
    expect(await touched).toEqual(['touch', 'hot', expect.any(String)])
    monitor.disconnect()
  })

  it("keeps its own commands and their errors from the application's hooks", async () => {
    await other.set('k', 'v')
    const reconnectOnError = vi.fn(() => true)
    await using redis = await open({
      ...(await asUser('-touch', '-ping')),
      reconnectOnError,
      timing: { heartbeatIntervalMs: 900 },
    })
    const sendCommand = vi.spyOn(redis, 'sendCommand')
    await until(
      async () => {
        await redis.get('k')
        return String(await other.acl('LOG')).includes('touch') || undefined
      },
      { timeoutMs: 5000, what: 'the refusal of TOUCH' },
    )
    await other.acl('LOG', 'RESET')
    await other.client('PAUSE', 200, 'ALL')
    const read = redis.get('cut')
    redis.stream.destroy()
    expect(await read).toBe(null)
    const names = new Set(sendCommand.mock.calls.map(([{ name, args }]) => (name === 'client' ? args[0] : name)))
    expect([...names].filter((name) => /^(?:pttl|ping|touch|caching|tracking)$/i.test(String(name)))).toEqual([])
    expect(reconnectOnError).not.toHaveBeenCalled()
  })
})

it('answers the followers and a partial MGET after a lost connection', async () => {
  await other.mset({ a: 1, b: 2, c: 3 })
  await using relays = await Relays.before(cluster)
  await using redis = await cached(cluster, { natMap: relays.natMap })
  const relay = relays.of(cluster.master)
  await warm(redis, () => redis.get('a'))
  relay.deafen()
  const replies = Promise.all([redis.get('b'), redis.get('b'), redis.mget('a', 'b', 'c'), redis.mget('c', 'a')])
  await other.ping()
  relay.cut()
  relay.hear()
  expect(await replies).toEqual(['2', '2', ['1', '2', '3'], ['3', '1']])
})
