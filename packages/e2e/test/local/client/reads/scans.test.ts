import { Redis } from '@switchmaster/client'
import { Redis as IORedis } from 'ioredis'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../src/index.js'
import { holdFailover, PATIENT, ready } from '../delivery/staged.js'
import { codeOf, cutOff, errorsOf, failOver, next, optionsFor, placeOf, reached, rejection } from '../support.js'

const SIZE = 2000
const NAMES = Array.from({ length: SIZE }, (_, i) => `name:${i}`)
const INVALID = { code: 'CURSOR_INVALID', retryable: false, outcome: 'not-executed' }

const fill = (redis: Redis) =>
  Promise.all([
    redis.mset(NAMES.flatMap((name) => [name, 1])),
    redis.sadd('set', NAMES),
    redis.hset('hash', ...NAMES.flatMap((name) => [name, 1])),
    redis.zadd('zset', ...NAMES.flatMap((name) => [1, name])),
  ])

/** Reads a stream until it has half of the names. The returned function reads the rest, and counts the distinct names. */
const halfway = async (stream: AsyncIterable<unknown[]>): Promise<() => Promise<number>> => {
  const pages = stream[Symbol.asyncIterator]()
  const names = new Set<string>()
  const readUntil = async (size: number) => {
    while (names.size < size) {
      const { done, value } = await pages.next()
      if (done) break
      for (const name of value.map(String)) if (name.startsWith('name:')) names.add(name)
    }
    return names.size
  }
  await readUntil(SIZE / 2)
  return () => readUntil(Number.POSITIVE_INFINITY)
}

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1 })
  await using redis = new Redis(optionsFor(cluster))
  await fill(redis)
  await ready(cluster)
})
afterAll(() => cluster?.close())

it('a reconnect to the same server keeps cursors valid, and a stream goes on without repeats', async () => {
  await using redis = new Redis(optionsFor(cluster))
  const [cursor] = await redis.scan(0)
  const page = await redis.sscan('set', (await redis.sscan('set', 0))[0])
  const members: string[] = []
  for await (const some of redis.sscanStream('set')) {
    if (members.length === 0) await cutOff(cluster, redis)
    members.push(...some)
  }
  expect(members.toSorted()).toEqual(NAMES.toSorted())
  expect((await redis.scan(cursor))[1]).not.toEqual([])
  expect((await redis.sscan('set', page[0]))[1]).not.toEqual([])
})

it('after a failover, every stream is complete and every old cursor is rejected', async () => {
  await using redis = new Redis(optionsFor(cluster, { readFrom: 'replicaPreferred', failover: PATIENT }))
  const streams = [
    ...[redis.scanStream(), redis.scanStream(), redis.scanBufferStream({ match: 'name:*' })],
    ...[redis.sscanStream('set'), redis.hscanStream('hash'), redis.zscanStream('zset')],
    ...[redis.sscanBufferStream('set'), redis.hscanBufferStream('hash'), redis.zscanBufferStream('zset')],
  ]
  const rests = await Promise.all(streams.map(halfway))
  const forgotten = await halfway(redis.scanStream({ match: 'n*' }))
  await Promise.all(Array.from({ length: 1100 }, (_, i) => redis.scan(0, 'MATCH', `other:${i}`)))
  const [cursor] = await redis.scan(0, 'MATCH', '*e:*')
  const [ofSet] = await redis.sscanBuffer('set', 0, 'MATCH', '*e:*')
  const [[, [inMulti]]] = (await redis.multi().hscan('hash', 0, 'MATCH', '*e:*').exec()) as [[null, [string]]]
  const args = [cursor, 'MATCH', '*e:*'] as const

  let held: Promise<unknown[]> = Promise.resolve([])
  await holdFailover(cluster, redis, () => {
    // A scan does not overtake a held write.
    held = Promise.all([
      redis.set('held', 1),
      redis.scan(...args).catch(codeOf),
      redis
        .pipeline()
        .scan(...args)
        .get('name:1')
        .exec(),
      redis
        .multi()
        .scan(...args)
        .incr('held')
        .exec(),
    ])
  })
  expect(await held).toMatchObject(['OK', 'CURSOR_INVALID', [[INVALID], [null, '1']], [[INVALID], [null, 2]]])
  for (const scan of [
    () => redis.call('SCAN', Number(cursor), 'COUNT', 5, 'match', '*e:*'),
    () => redis.from('replica').scan(...args),
    () => redis.with({ resend: 'all' }).scan(...args),
    () => redis.sscanBuffer('set', String(ofSet), 'MATCH', '*e:*'),
    () => redis.hscan('hash', inMulti, 'MATCH', '*e:*'),
  ])
    expect(await rejection(scan())).toMatchObject(INVALID)
  expect(await Promise.all([...rests, forgotten].map((rest) => rest()))).toEqual(Array(streams.length + 1).fill(SIZE))

  await using other = new Redis(optionsFor(cluster))
  const [unseen] = await other.scan(0, 'MATCH', 'name*')
  expect(await redis.scan(unseen, 'MATCH', 'name*')).toEqual(await other.scan(unseen, 'MATCH', 'name*'))
})

it('a new scan may pass the number of an old cursor, which stays invalid', async () => {
  await ready(cluster)
  await using redis = new Redis(optionsFor(cluster))
  /** With COUNT 1 a scan returns most of the cursors that there are. */
  const scanAll = async () => {
    const names = new Set<string>()
    let cursor = '0'
    do {
      const page = await redis.sscan('set', cursor, 'COUNT', 1)
      for (const name of page[1]) names.add(name)
      cursor = page[0]
    } while (cursor !== '0')
    return names.size
  }
  const waiting = await Promise.all([5, 10, 20, 40, 80].map((count) => redis.sscan('set', 0, 'COUNT', count)))
  expect(await scanAll()).toBe(SIZE)
  await failOver(cluster, redis)
  expect(await scanAll()).toBe(SIZE)
  for (const [cursor] of waiting) expect(await rejection(redis.sscan('set', cursor))).toMatchObject(INVALID)
})

it.each(['client', 'process'])(
  "accepts the new master's cursors in a scan that it shares with another %s",
  async (kind) => {
    await ready(cluster)
    await using redis = new Redis(optionsFor(cluster))
    /** With COUNT 1, most cursors of the new master equal one that the old master has issued. */
    const list = async () => {
      const other = kind === 'client' ? redis.duplicate() : new IORedis(placeOf(cluster.master))
      const names = new Set<string>()
      for (let [page, cursor] = [0, '0']; page === 0 || cursor !== '0'; page++) {
        const reply = await (page % 2 ? other : redis).sscan('set', cursor, 'MATCH', 'name:*', 'COUNT', 1)
        for (const name of reply[1]) names.add(name)
        cursor = reply[0]
      }
      other.disconnect()
      return names.size
    }
    expect(await list()).toBe(SIZE)
    await failOver(cluster, redis)
    expect(await list()).toBe(SIZE)
  },
)

it('a restart at the same address counts as another server, also for a scan that was in flight', async () => {
  await using single = await startLocal({ replicas: 0, sentinels: 1, downAfterMs: 30_000 })
  await using redis = new Redis(optionsFor(single))
  errorsOf(redis)
  await fill(redis)
  await redis.save()
  const rest = await halfway(redis.scanStream())
  const [cursor] = await redis.zscan('zset', 0)
  await single.pause(single.master)
  const inFlight = redis.zscan('zset', cursor).catch(codeOf)
  const count = rest()
  const closed = next(redis, 'close')
  await single.kill(single.master)
  await closed
  await single.start(single.master)
  await reached(redis, 'ready')
  expect(await inFlight).toBe('CURSOR_INVALID')
  expect(await count).toBe(SIZE)
})
