import { createPool, Redis } from '@switchmaster/client'
import { Redis as IORedis } from 'ioredis'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { holdFailover, PATIENT, ready } from '../delivery/staged.js'
import {
  codeOf,
  cutOff,
  errorsOf,
  failOver,
  next,
  nodeOf,
  optionsFor,
  placeOf,
  reached,
  rejection,
} from '../support.js'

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

type Page = [cursor: string | Buffer, elements: Array<string | Buffer>]

/** A scan loop as an application writes it, which a test can run a few pages at a time. */
class Loop {
  readonly names = new Set<string>()
  cursor = '0'
  pages = 0
  readonly #readPage: (cursor: string) => Promise<Page>

  constructor(readPage: (cursor: string) => Promise<Page>) {
    this.#readPage = readPage
  }

  async read(count: number): Promise<void> {
    for (let i = 0; i < count && (this.pages === 0 || this.cursor !== '0'); i++) {
      const [cursor, elements] = await this.#readPage(this.cursor)
      for (const name of elements.map(String)) if (name.startsWith('name:')) this.names.add(name)
      this.cursor = String(cursor)
      this.pages++
    }
  }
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
  await Promise.all(Array.from({ length: 10_100 }, (_, i) => redis.scan(0, 'MATCH', `other:${i}`)))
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
  // Earlier tests have left valid cursors of the next master open, so this scan needs a filter of its own.
  const scan = (cursor: string, count: number) => redis.sscan('set', cursor, 'MATCH', 'nam*', 'COUNT', count)
  /** With COUNT 1 a scan returns most of the cursors that there are. */
  const scanAll = async () => {
    const names = new Set<string>()
    let cursor = '0'
    do {
      const page = await scan(cursor, 1)
      for (const name of page[1]) names.add(name)
      cursor = page[0]
    } while (cursor !== '0')
    return names.size
  }
  const waiting = await Promise.all([5, 10, 20, 40, 80].map((count) => scan('0', count)))
  expect(await scanAll()).toBe(SIZE)
  await failOver(cluster, redis)
  expect(await scanAll()).toBe(SIZE)
  for (const [cursor] of waiting) expect(await rejection(scan(cursor, 10))).toMatchObject(INVALID)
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

it('with restartScans, every kind of loop gets through two failovers and misses nothing', async () => {
  await ready(cluster)
  const options = optionsFor(cluster, { failover: { ...PATIENT, restartScans: true } })
  await using redis = new Redis(options)
  await using durable = new Redis({ ...options, durable: true })
  await using reader = new Redis({ ...options, readFrom: 'replicaPreferred', keyPrefix: 's' })
  await using caching = new Redis({ ...options, cache: true })
  await using inMulti = new Redis(options)
  await using pool = createPool(options)
  const first = async (results: Promise<unknown>) => ((await results) as [[null, Page]])[0][1]
  const readers: Record<string, (cursor: string) => Promise<Page>> = {
    scan: (cursor) => redis.scan(cursor, 'COUNT', 50),
    number: (cursor) => redis.call('SCAN', Number(cursor), 'MATCH', 'n*', 'COUNT', 50) as Promise<Page>,
    buffer: (cursor) => redis.hscanBuffer('hash', Buffer.from(cursor), 'COUNT', 50),
    pipeline: (cursor) => first(redis.pipeline().zscan('zset', cursor, 'COUNT', 50).exec()),
    multi: (cursor) => first(redis.multi().scan(cursor, 'MATCH', 'na*', 'COUNT', 50).exec()),
    unpipelined: (cursor) => {
      void inMulti.multi({ pipeline: false })
      void inMulti.scan(cursor, 'MATCH', 'nam*', 'COUNT', 50)
      return first(inMulti.exec())
    },
    durable: (cursor) => durable.scan(cursor, 'MATCH', 'name*', 'COUNT', 50),
    reader: (cursor) => reader.sscan('et', cursor, 'COUNT', 50),
    caching: (cursor) => caching.hscan('hash', cursor, 'MATCH', 'n*', 'COUNT', 50),
    pool: (cursor) => pool.use((each) => each.scan(cursor, 'MATCH', '*:*', 'COUNT', 50)),
  }
  const loops = Object.entries(readers).map(([name, read]) => ({ name, loop: new Loop(read) }))
  const readPages = (count: number) => Promise.all(loops.map(({ loop }) => loop.read(count)))
  await readPages(15)
  await failOver(cluster, redis)
  await readPages(15)
  let held: Promise<unknown> | undefined
  await holdFailover(cluster, redis, () => {
    held = Promise.all([redis.set('held', 1), durable.set('held', 1), readPages(15)])
  })
  await until(() => nodeOf(cluster, redis) === cluster.master || undefined, { timeoutMs: 5000, what: 'the new master' })
  await Promise.all([held, ready(cluster)])
  await readPages(Number.POSITIVE_INFINITY)
  expect(loops.map(({ name, loop }) => [name, loop.names.size])).toEqual(loops.map(({ name }) => [name, SIZE]))
})

it('with restartScans, a loop is not taken for another that has the same cursor on the new master', async () => {
  await ready(cluster)
  await using redis = new Redis(optionsFor(cluster, { failover: { restartScans: true } }))
  const newLoop = () => new Loop((cursor) => redis.sscan('set', cursor, 'MATCH', '*', 'COUNT', 10))
  const waiting = Array.from({ length: 100 }, newLoop)
  await Promise.all(waiting.map((loop, i) => loop.read(i + 1)))
  await failOver(cluster, redis)
  const fresh = Array.from({ length: 100 }, newLoop)
  await Promise.all(fresh.map((loop, i) => loop.read(i + 1)))
  expect(fresh.some(({ cursor }) => Number(cursor) > 2 ** 40)).toBe(true)
  await Promise.all([...waiting, ...fresh].map((loop) => loop.read(Number.POSITIVE_INFINITY)))
  expect(new Set([...waiting, ...fresh].map(({ names }) => names.size))).toEqual(new Set([SIZE]))
  expect(new Set(fresh.map(({ pages }) => pages)).size).toBe(1)
})

it('a restart at the same address counts as another server, also for a scan that was in flight', async () => {
  await using single = await startLocal({ replicas: 0, sentinels: 1, downAfterMs: 30_000 })
  await using redis = new Redis(optionsFor(single))
  errorsOf(redis)
  await fill(redis)
  await redis.save()
  const rest = await halfway(redis.scanStream())
  const [cursor] = await redis.zscan('zset', 0)
  await using restarting = new Redis(optionsFor(single, { failover: { restartScans: true } }))
  errorsOf(restarting)
  const loop = new Loop((cursor) => restarting.sscan('set', cursor))
  await loop.read(50)
  await single.pause(single.master)
  const inFlight = redis.zscan('zset', cursor).catch(codeOf)
  const restarted = loop.read(Number.POSITIVE_INFINITY)
  const count = rest()
  const closed = next(redis, 'close')
  await single.kill(single.master)
  await closed
  await single.start(single.master)
  await reached(redis, 'ready')
  expect(await inFlight).toBe('CURSOR_INVALID')
  expect(await count).toBe(SIZE)
  await restarted
  expect(loop.names.size).toBe(SIZE)
})
