import { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { next } from '../support.js'
import { piped, result, results, Stage, UNKNOWN } from './stage.js'

let stage: Stage
beforeAll(async () => {
  stage = await Stage.start(1)
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

const times = <T>(count: number, issue: (index: number) => T): T[] => Array.from({ length: count }, (_, i) => issue(i))

describe('the marker is created with the first write', () => {
  it('so a reader and a subscriber have none, and a pause of writes does not hold them up', async () => {
    await stage.ask('CLIENT', 'PAUSE', 60_000, 'WRITE')
    const [reader, subscriber] = [await stage.newClient({ durable: true }), await stage.newClient({ durable: true })]
    expect(await results([reader.get('k'), reader.select(1), subscriber.subscribe('news')])).toEqual([null, 'OK', 1])
    expect(await reader.quit()).toBe('OK')
    await stage.ask('CLIENT', 'UNPAUSE')
    expect(await stage.ask('INFO', 'keyspace')).not.toContain('keys=')
  })

  it('which asks the replicas once, as does a write after SELECT', async () => {
    const redis = await stage.newClient({ durable: true })
    for (const database of [0, 1, 0]) {
      await redis.select(database)
      stage.relay.sent = ''
      await redis.incr('n')
      expect(stage.relay.sent.split(/\bincr\b/)[0]).not.toMatch(/\bwait\b/)
    }
  })

  it('which is sent although the client disconnects in the same tick', async () => {
    const redis = await stage.newClient()
    const ended = next(redis, 'end')
    for (let i = 0; i < 10; i++) redis.incr('n').catch(() => {})
    redis.disconnect()
    await ended
    expect([await stage.ask('GET', 'n'), await stage.markers()]).toEqual(['10', []])
  })

  it('which is uncertain if the same master loses the marker', async () => {
    const redis = await stage.newClient({ durable: true })
    stage.relay.deafenAt(/\bincr\b/)
    const answer = result(redis.incr('n'))
    await stage.until('the write', () => stage.ask('GET', 'n'))
    await stage.ask('DEL', ...(await stage.markers()))
    stage.relay.deafenAt(/^$/)
    stage.relay.cut()
    stage.relay.hear()
    expect([await answer, await stage.ask('GET', 'n')]).toEqual([UNKNOWN, '1'])
  })

  it('which runs on the next master if that was promoted without the marker', async () => {
    const own = await Stage.start(2, { network: 'proxied' })
    try {
      const { cluster } = own
      const { master, replicas } = cluster
      const redis = await own.newClient({ durable: true, natMap: undefined })
      await cluster.delay(master, replicas, 5000)
      const answer = result(redis.incr('n'))
      await own.until('the write', () => own.ask('GET', 'n'))
      await cluster.kill(master)
      expect([await answer, await redis.get('n')]).toEqual([1, '1'])
    } finally {
      await own.close()
    }
  })
})

describe('the marker lies', () => {
  it('outside keyPrefix', async () => {
    await stage.client({ keyPrefix: 'app:' })
    expect(await stage.markers()).toEqual([expect.stringMatching(/^switchmaster:once:default\//)])
  })

  it.each([true, false])('under keyPrefix for a user without other keys (connected first: %s)', async (waits) => {
    await stage.ask('ACL', 'SETUSER', 'own', 'reset', 'on', '>secret', '~app:*', '&*', '+@all')
    const options = { username: 'own', password: 'secret', keyPrefix: 'app:', durable: true }
    const redis = waits ? await stage.newClient(options) : stage.adopt(new Redis(stage.options(options)))
    expect([await redis.incr('n'), await redis.keys('app:*')]).toEqual([1, ['app:n']])
    expect(await stage.markers()).toEqual([expect.stringMatching(/^app:switchmaster:once:own\//)])
  })
})

describe.each([{}, { protocol: 2, stringNumbers: true }] as const)('with %j, markers are missing from', (options) => {
  const scanAll = async (redis: Redis) => (await redis.scanStream({ count: 2 }).toArray()).flat()

  it('KEYS and SCAN, also in a batch and in a transaction', async () => {
    const [redis] = [await stage.client(options), await stage.client()]
    await redis.set('switchmaster:once:mine', 1)
    const own = ['switchmaster:once:mine']
    expect([await redis.keys('*'), await scanAll(redis), await redis.keysBuffer('*')]).toEqual([
      own,
      own,
      own.map(Buffer.from),
    ])
    expect((await Promise.all([redis.scan(0), redis.del('other')]))[0]).toEqual(['0', own])
    expect(await piped(redis.multi().keys('*').scan(0))).toEqual([own, ['0', own]])
    expect((await piped(redis.multi().set(own[0], 2).scan(0)))[1]).toEqual(['0', own])
  })

  it('KEYS on a replica', async () => {
    const redis = await stage.client({ ...options, durable: true })
    await redis.set('a', 1)
    expect(await redis.from('replica').keys('*')).toEqual(['a'])
  })

  it('RANDOMKEY, so that a loop empties the database', async () => {
    const [redis] = await Promise.all(times(8, () => stage.client(options)))
    await redis.mset('a', 1, 'b', 2, 'c', 3)
    const drawn = []
    for (let key = await redis.randomkey(); key !== null && drawn.length < 9; key = await redis.randomkey()) {
      drawn.push(key)
      await redis.del(key)
    }
    expect([drawn.sort(), await piped(redis.multi().randomkey())]).toEqual([['a', 'b', 'c'], [null]])
  })

  it('RANDOMKEY, which does not see the write behind it', async () => {
    const redis = await stage.client(options)
    expect(await piped(redis.pipeline().randomkey().set('a', 1))).toEqual([null, 'OK'])
  })

  it("DBSIZE, if they are the client's own", async () => {
    const redis = await stage.newClient(options)
    const sizes = [redis.dbsize(), redis.set('a', 1), redis.dbsize(), redis.flushdb(), redis.dbsize()]
    expect((await Promise.all(sizes)).map(String)).toEqual(['0', 'OK', '1', 'OK', '0'])
    expect((await piped(redis.multi().dbsize().flushdb().set('a', 1).dbsize())).map(String)).toEqual([
      '0',
      'OK',
      'OK',
      '1',
    ])
    await stage.ask('FLUSHDB')
    await stage.ask('SET', 'b', 1)
    expect(String(await redis.dbsize())).toBe('1')
  })
})
