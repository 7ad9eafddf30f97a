import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { setImmediate as endOfTurn } from 'node:timers/promises'
import { createPool, type Redis } from '@switchmaster/client'
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { replicated } from '../delivery/staged.js'
import { codeOf, cutOff, optionsFor, reached } from '../support.js'
import { cached, traced, warm } from './support.js'

let cluster: LocalCluster
const onMaster = (name: string, ...args: string[]) => cluster.command(cluster.master, name, ...args)
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 })
})
beforeEach(() => onMaster('SET', 'k', 'old'))
afterAll(() => cluster?.close())

describe.each(['sentinel', 'plain', 'durable'])('the cache of a %s client', (kind) => {
  it('is empty after a lost connection, and works on the next one', async () => {
    await using redis = await cached(cluster, {}, kind)
    await warm(redis, () => redis.get('k'))
    await cutOff(cluster, redis)
    await onMaster('SET', 'k', 'new')
    expect(await redis.get('k')).toBe('new')
    await onMaster('SET', 'k', 'newer')
    expect(await warm(redis, () => redis.get('k'))).toBe('newer')
  })

  it.each<[string, (redis: Redis) => Promise<unknown>]>([
    ['CLIENT TRACKING', (redis) => redis.client('TRACKING', 'OFF')],
    ['CLIENT TRACKING', (redis) => redis.multi().call('client', 'tracking', 'off').exec()],
    ['RESET', (redis) => redis.reset()],
    ['HELLO 2', (redis) => redis.hello(2)],
  ])('is off after %s until the next connection, and says so', async (name, send) => {
    await using redis = await cached(cluster, {}, kind)
    await warm(redis, () => redis.get('k'))
    await Promise.all([send(redis), redis.get('k')])
    await redis.get('k')
    await onMaster('SET', 'k', 'new')
    expect(await traced(redis, () => redis.get('k'))).toEqual(['new', 'server'])
    expect(redis.errors).toMatchObject([{ code: 'CONFIG_INVALID', message: expect.stringContaining(name) }])
    await cutOff(cluster, redis)
    await reached(redis, 'ready')
    await warm(redis, () => redis.get('k'))
  })

  it.each(['client', 'pttl'])('is off for a user without %s, and says so once', async (command) => {
    await onMaster('ACL', 'SETUSER', 'app', 'reset', 'on', '>secret', '~*', '&*', '+@all', `-${command}`)
    await using redis = await cached(cluster, { username: 'app', password: 'secret' }, kind)
    expect(await Promise.all([redis.get('k'), redis.get('k')])).toEqual(['old', 'old'])
    await onMaster('SET', 'k', 'new')
    expect([await redis.get('k'), await redis.get('k'), redis.stats().cache.hits]).toEqual(['new', 'new', 0])
    expect(redis.errors).toMatchObject([{ code: 'CONFIG_INVALID', message: expect.stringContaining('NOPERM') }])
  })

  it.each(['client', 'client|caching', 'exists', 'pttl', 'hpttl', 'ping'])(
    'keeps the refusal of its own %s from reconnectOnError',
    async (command) => {
      const rules = ['reset', 'on', '>secret', '~*', '&*', '+@all']
      await onMaster('ACL', 'SETUSER', 'app', ...rules)
      const reconnectOnError = vi.fn(() => true)
      await using redis = await cached(cluster, { username: 'app', password: 'secret', reconnectOnError }, kind)
      // An older server knows no HPTTL, and has no rules for subcommands.
      await onMaster('ACL', 'SETUSER', 'app', `-${command}`).catch(() => {})
      const reads = () => Promise.all([redis.hget('h', 'f'), redis.hgetall('h'), redis.mget('k', 'none')])
      expect(await reads()).toEqual([null, {}, ['old', null]])
      await redis.eval("return redis.call('del', ARGV[1])", 0, 'none')
      expect(await reads()).toEqual([null, {}, ['old', null]])
      expect(reconnectOnError).not.toHaveBeenCalled()
    },
  )

  it('does not show one user what another has read', async () => {
    await onMaster('ACL', 'SETUSER', 'guest', 'reset', 'on', '>secret', '~public', '+@all')
    await using redis = await cached(cluster, {}, kind)
    await warm(redis, () => redis.get('k'))
    void redis.auth('guest', 'secret')
    await expect(redis.get('k')).rejects.toThrow('NOPERM')
    await warm(redis, () => redis.get('public'))
    expect(redis.errors).toEqual([])
  })

  it('answers nothing after quit(), and a duplicate has a cache of its own', async () => {
    const redis = await cached(cluster, {}, kind)
    await warm(redis, () => redis.get('k'))
    await using twin = redis.duplicate()
    await redis.quit()
    await expect(redis.get('k')).rejects.toThrow('closed')
    await warm(twin, () => twin.get('k'))
    expect(twin.stats().cache).toMatchObject({ hits: 1, misses: 1, invalidations: 0, entries: 1 })
  })
})

it('from() and durable() pass the cache, and their writes are seen', async () => {
  await using redis = await cached(cluster)
  await replicated(cluster)
  const durable = redis.durable({ replicas: 1, timeoutMs: 5000 })
  await warm(redis, () => redis.get('k'))
  for (const view of [redis.from('master'), redis.from('replica'), redis.from('masterPreferred'), durable])
    expect(await traced(redis, () => view.get('k'))).toEqual(['old', 'server'])
  expect(await Promise.all([durable.set('k', 'new'), redis.get('k')])).toEqual(['OK', 'new'])
})

it('sees a durable write that has taken the second connection', async () => {
  await using redis = await cached(cluster)
  await warm(redis, () => redis.get('k'))
  await redis.multi({ pipeline: false })
  await redis.durable({ replicas: 1, timeoutMs: 5000 }).set('k', 'new')
  await redis.discard()
  expect(await traced(redis, () => redis.get('k'))).toEqual(['new', 'server'])
})

it("caches with readFrom: 'masterPreferred', and on a client of a replica", async () => {
  await using preferring = await cached(cluster, { readFrom: 'masterPreferred' })
  await using replica = await cached(cluster, { role: 'slave' })
  await replicated(cluster)
  for (const redis of [preferring, replica]) await warm(redis, () => redis.get('k'))
  await onMaster('SET', 'k', 'new')
  await replicated(cluster)
  for (const redis of [preferring, replica]) expect(await warm(redis, () => redis.get('k'))).toBe('new')
})

it('sees its own write that is retried after a refusal', async () => {
  await using redis = await cached(cluster)
  await warm(redis, () => redis.get('k'))
  await onMaster('CONFIG', 'SET', 'min-replicas-to-write', '9')
  const first = Promise.all([redis.set('k', 'new'), redis.get('k')])
  await until(() => redis.stats().refused > 0 || undefined, { timeoutMs: 5000, what: 'the refusal', everyMs: 2 })
  const second = redis.get('k')
  await onMaster('CONFIG', 'SET', 'min-replicas-to-write', '0')
  expect([await first, await second, await redis.get('k')]).toEqual([['OK', 'new'], 'new', 'new'])
})

it('answers an MGET that shares requests behind a write that is refused', async () => {
  await using redis = await cached(cluster)
  await warm(redis, () => redis.get('cached'))
  await onMaster('CONFIG', 'SET', 'min-replicas-to-write', '9')
  const many = () => [redis.mget('k', 'cached', 'missing'), redis.mget('missing', 'k')]
  const replies = Promise.all([redis.set('k', 'new'), redis.get('k'), ...many(), redis.del('missing')])
  await until(() => redis.stats().refused > 0 || undefined, { timeoutMs: 5000, what: 'the refusal', everyMs: 2 })
  await onMaster('CONFIG', 'SET', 'min-replicas-to-write', '0')
  expect(await replies).toEqual(['OK', 'new', ['new', null, null], [null, 'new'], 0])
})

it("with resend: 'once', a read in the batch of a script does not vouch for the script's invalidations", async () => {
  await using redis = await cached(cluster, { resend: 'once' })
  await warm(redis, () => redis.get('k'))
  await Promise.all([redis.eval("redis.call('set', ARGV[1], 'new')", 0, 'k'), redis.get('x')])
  expect(await traced(redis, () => redis.get('k'))).toEqual(['new', 'server'])
})

it('with durable, does not store a read that has overtaken the start of tracking', async () => {
  await using redis = await cached(cluster, {}, 'durable')
  await redis.set('x', 0)
  const [replica] = cluster.replicas as [LocalNode]
  await cluster.pause(replica)
  const write = redis.set('x', 1)
  // This read is answered once the client knows that the write has to wait.
  await redis.ttl('none')
  await Promise.all([write, redis.get('k'), cluster.resume(replica)])
  await onMaster('SET', 'k', 'new')
  await redis.ping()
  expect(await redis.get('k')).toBe('new')
})

it('monitor() works, and shows that a hit sends nothing', async () => {
  await using redis = await cached(cluster)
  const monitor = await redis.monitor()
  const seen: string[] = []
  monitor.on('monitor', (_time, args: string[]) => args[1] === 'k' && seen.push(args.join(' ')))
  await warm(redis, () => redis.get('k'))
  await redis.ttl('k')
  await until(() => seen.includes('ttl k') || undefined, { timeoutMs: 5000, what: 'the monitor', everyMs: 2 })
  monitor.disconnect()
  expect(seen).toEqual(['pttl k', 'get k', 'ttl k'])
})

it('a pool refuses the option', () => {
  expect(() => createPool(optionsFor(cluster, { cache: true }))).toThrow(
    expect.toSatisfy((error) => codeOf(error) === 'CONFIG_INVALID'),
  )
})

it('publishes the counts of each turn in one message', async () => {
  await using redis = await cached(cluster)
  await warm(redis, () => redis.get('k'))
  await endOfTurn()
  const messages: unknown[] = []
  const listener = (message: unknown) => messages.push(message)
  subscribe('switchmaster:cache', listener)
  await Promise.all([redis.get('k'), redis.get('k'), redis.del('k'), redis.get('k')])
  await endOfTurn()
  unsubscribe('switchmaster:cache', listener)
  const { entries, bytes } = redis.stats().cache
  expect(messages[0]).toMatchObject({
    masterName: cluster.masterName,
    hits: 2,
    misses: 1,
    invalidations: 1,
    evictions: 0,
  })
  // The reply to the miss changes the size, in the same turn or in a later one.
  expect(messages.slice(1)).toMatchObject(messages.length === 1 ? [] : [{ hits: 0, misses: 0, invalidations: 0 }])
  expect(messages.at(-1)).toMatchObject({ entries, bytes })
})
