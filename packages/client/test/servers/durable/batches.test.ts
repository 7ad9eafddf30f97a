import { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { next } from '../support.js'
import { piped, result, results, Stage } from './stage.js'

let stage: Stage
beforeAll(async () => {
  stage = await Stage.start(1)
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

describe.each([
  ["resend: 'once'", {}],
  ['durable', { resend: undefined, durable: { replicas: 'all' } }],
] as const)('with %s', (_, options) => {
  it('a command that Redis does not queue fails alone, and the others keep their order', async () => {
    const redis = await stage.client(options)
    const isBad = (i: number) => i % 150 === 7
    const answers = await results(
      Array.from({ length: 6000 }, (_, i) => (isBad(i) ? redis.call('incr') : redis.incr('n'))),
    )
    let count = 0
    expect(answers).toEqual(Array.from({ length: 6000 }, (_, i) => (isBad(i) ? 'ERR' : ++count)))
  })

  it('a read behind a batch that is sent again sees its writes', async () => {
    const redis = await stage.client(options)
    const answers = [redis.get('n'), redis.call('nosuchcommand'), redis.incr('n'), redis.get('n'), redis.lpush('n', 1)]
    const reads = Array.from({ length: 200 }, () => redis.get('n'))
    expect(await results(answers)).toEqual([null, 'ERR', 1, '1', 'WRONGTYPE'])
    expect(new Set(await Promise.all(reads))).toEqual(new Set(['1']))
  })

  it('binary values and large values stay whole', async () => {
    const redis = await stage.client(options)
    const [bytes, text] = [Buffer.from([0, 255, 13, 10]), 'é'.repeat(200_000)]
    const answers = [redis.set('a', bytes), redis.set('b', text), redis.getBuffer('a'), redis.get('b')]
    expect(await Promise.all(answers)).toEqual(['OK', 'OK', bytes, text])
  })

  it('transactions behave as without it', async () => {
    const [redis, other] = [await stage.client(options), await stage.client(options)]
    const aborted = result(redis.multi().incr('n').call('incr').exec())
    expect([await aborted, await piped(redis.multi().incr('n').get('n'))]).toEqual(['EXECABORT', [1, '1']])
    await redis.watch('n')
    await other.incr('n')
    expect(await Promise.all([redis.multi().incr('n').exec(), redis.incr('n')])).toEqual([null, 3])
    await redis.watch('n')
    await redis.set('unrelated', 1)
    await other.incr('n')
    expect(await redis.multi().incr('n').exec()).toBeNull()
    await redis.multi({ pipeline: false })
    expect([await redis.incr('n'), await redis.discard(), await redis.incr('n')]).toEqual(['QUEUED', 'OK', 5])
    expect(await piped(redis.multi().get('n').ttl('n'))).toEqual(['5', -1])
  })

  it.each([2, 3] as const)('a client subscribes between its writes on RESP%i', async (protocol) => {
    const [redis, publisher] = [await stage.client({ ...options, protocol }), await stage.client(options)]
    expect(await Promise.all([redis.incr('n'), redis.subscribe('a', 'b'), redis.psubscribe('c*')])).toEqual([1, 2, 3])
    const message = next(redis, 'message')
    expect([await publisher.publish('b', 'hello'), await message]).toEqual([1, 'b'])
    await Promise.all([redis.unsubscribe(), redis.punsubscribe()])
    expect(await redis.incr('n')).toBe(2)
  })

  it('a flush does not disturb the writes around it', async () => {
    const redis = await stage.client(options)
    const before = [redis.incr('n'), redis.flushall()]
    const after = Array.from({ length: 300 }, () => redis.incr('n'))
    expect(await Promise.all([...before, ...after])).toEqual([1, 'OK', ...after.map((_, i) => i + 1)])
    for (const marker of await stage.markers()) expect(await stage.ask('PTTL', marker)).toBeGreaterThan(0)
  })

  it('a full server refuses what it would refuse anyway, and still deletes', async () => {
    const redis = await stage.client(options)
    await redis.set('a', 1)
    await stage.ask('CONFIG', 'SET', 'maxmemory', 1)
    const answers = [redis.incr('n'), redis.get('a'), redis.multi().incr('n').exec(), redis.del('a')]
    expect(await results(answers)).toEqual(['OOM', '1', 'EXECABORT', 1])
    await stage.ask('CONFIG', 'SET', 'maxmemory', 0)
    expect(await redis.incr('n')).toBe(1)
  })

  it('writes wait while min-replicas-to-write is not met', async () => {
    const redis = await stage.client({ ...options, failover: { fenceTimeoutMs: 30_000 } })
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5)
    const before = await stage.calls('zscore')
    const answers = Promise.all([redis.incr('n'), redis.get('n'), piped(redis.multi().incr('n'))])
    await stage.until('some attempts', async () => (await stage.calls('zscore')) > before + 2)
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    expect(await answers).toEqual([1, '1', [2]])
  })

  it('a user without the marker key gets an error that names the pattern', async () => {
    await stage.ask('ACL', 'SETUSER', 'app', 'reset', 'on', '>secret', '~app:*', '&*', '+@all', '-@admin', '+role')
    const user = { ...options, username: 'app', password: 'secret' }
    const redis = stage.adopt(new Redis(stage.options({ ...user, lazyConnect: true })))
    const expected = { code: 'MARKER_NOT_PERMITTED', message: expect.stringContaining('~switchmaster:once:app/*') }
    const emitted = next(redis, 'error')
    await expect(redis.connect()).rejects.toMatchObject(expected)
    expect(await emitted).toMatchObject(expected)
    expect(await results([redis.incr('app:n'), redis.get('app:n')])).toEqual([
      'MARKER_NOT_PERMITTED not-executed',
      null,
    ])
    const allowed = await stage.client({ ...user, marker: { prefix: 'app:marker:' } })
    expect(await results([allowed.incr('app:n'), allowed.incr('foreign'), allowed.incr('app:n')])).toEqual([
      1,
      'NOPERM',
      2,
    ])
  })
})

describe('a write that the master keeps refusing', () => {
  it('is rejected as not executed, and a watched transaction releases its keys', async () => {
    const redis = await stage.client({ failover: { fenceTimeoutMs: 100 } })
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5)
    expect(await results([redis.incr('n'), redis.get('n')])).toEqual(['NOREPLICAS not-executed', null])
    await redis.watch('n')
    expect(await result(redis.multi().incr('n').exec())).toBe('NOREPLICAS not-executed')
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    await stage.ask('SET', 'n', 7)
    expect(await piped(redis.multi().incr('n'))).toEqual([8])
  })
})

describe('the marker', () => {
  it('is deleted by close(), quit() and disconnect(), after the last write', async () => {
    const clients = [await stage.client(), await stage.client(), await stage.client()] as const
    expect(await stage.markers()).toHaveLength(3)
    for (const redis of clients) redis.incr('n').catch(() => {})
    const ended = next(clients[2], 'end')
    clients[2].disconnect()
    await Promise.all([clients[0].close(), clients[1].quit(), ended])
    expect([await stage.ask('GET', 'n'), await stage.markers()]).toEqual(['3', []])
  })

  it('is kept alive by an idle client, and expires after one that vanishes', async () => {
    const redis = await stage.client({ marker: { ttlMs: 400 }, retryStrategy: () => null })
    const before = await stage.calls('pexpire')
    await stage.until('a renewal', async () => (await stage.calls('pexpire')) > before + 1)
    const ended = next(redis, 'end')
    stage.relay.cut()
    await ended
    await stage.until('the marker to expire', async () => (await stage.markers()).length === 0)
  })
})
