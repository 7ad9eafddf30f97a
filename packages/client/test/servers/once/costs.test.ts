import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import type { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { Stage } from './stage.js'

let stage: Stage
beforeAll(async () => {
  stage = await Stage.start(1)
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

const times = <T>(count: number, issue: (index: number) => T): T[] => Array.from({ length: count }, (_, i) => issue(i))

const info = async (field: string): Promise<number> =>
  Number(new RegExp(`\\b${field}:(\\d+)`).exec(String(await stage.ask('INFO', 'everything')))?.[1])

const ADD_JOB = "local id = redis.call('INCR', KEYS[1]) redis.call('HSET', 'job:' .. id, 'to', ARGV[1]) return id"
const ADD_JOB_SHA = createHash('sha1').update(ADD_JOB).digest('hex')
const GET_OR_LOCK = `local value = redis.call('GET', KEYS[1])
if value then return value end
redis.call('DEL', KEYS[2])
return redis.call('SET', KEYS[2], 1, 'NX')`
const READ_AND_RENEW = "redis.call('EXPIRE', KEYS[1], 3600) return redis.call('GET', KEYS[1])"

type Request = (redis: Redis, index: number) => unknown[]

describe('the rounds of a durable client do not grow with the concurrent requests', () => {
  it.each<[string, Request]>([
    ['HGETALL + EXPIRE', (redis, i) => [redis.hgetall(`s${i}`), redis.expire(`s${i}`, 3600)]],
    ['HGETALL + HSET of one key', (redis, i) => [redis.hgetall('h'), redis.hset('h', 'f', i)]],
    ['ZINCRBY + ZREVRANGE', (redis, i) => [redis.zincrby('z', 1, i), redis.zrevrange('z', 0, 9)]],
    ['LRANGE + LTRIM', (redis, i) => [redis.rpush('l', i), redis.lrange('l', 0, -1), redis.ltrim('l', 1, 0)]],
    ['GET + a script that builds keys', (redis, i) => [redis.get(`u${i}`), redis.eval(ADD_JOB, 1, 'id', i)]],
    ['GET + MULTI', (redis, i) => [redis.get('k'), redis.multi().set('k', i).incr('n').exec()]],
    ['a MULTI of reads + SET', (redis, i) => [redis.multi().get('k').ttl('k').exec(), redis.set('k', i)]],
    ['a script that reads + DEL', (redis) => [redis.eval("return redis.call('GET', KEYS[1])", 1, 'k'), redis.del('k')]],
    ['a read that no script can run + DEL', (redis) => [redis.memory('USAGE', 'k'), redis.del('k')]],
    ['TIME + INCR', (redis) => [redis.time(), redis.incr('n')]],
    ['XADD + XRANGE', (redis) => [redis.xadd('x', '*', 'f', 1), redis.xrevrange('x', '+', '-', 'COUNT', 1)]],
    ['RPUSH + BLPOP', (redis, i) => [redis.rpush('q', i), redis.blpop('q', 1)]],
    ['SCRIPT LOAD + EVALSHA', (redis, i) => [redis.script('LOAD', ADD_JOB), redis.evalsha(ADD_JOB_SHA, 1, 'id', i)]],
    ['a new script each', (redis, i) => [redis.eval(`return redis.call('INCRBY', KEYS[1], ${i})`, 1, 'n')]],
  ])('%s', async (_, request) => {
    const redis = await stage.client({ durable: true })
    await redis.set('k', 0)
    const before = await stage.calls('wait')
    await Promise.all(times(400, (i) => request(redis, i)).flat())
    expect((await stage.calls('wait')) - before).toBeLessThanOrEqual(20)
  })
})

describe('a value of 20 kB that is only read is not replicated', () => {
  const requests: Array<[string, Request]> = [
    ['GET + EXPIRE', (redis) => [redis.get('k'), redis.expire('k', 3600)]],
    ['GET + a short EXPIRE', (redis) => [redis.get('k'), redis.expire('k', 30)]],
    ['GETEX', (redis) => [redis.getex('k', 'EX', 3600)]],
    ['HGETALL + HSET', (redis, i) => [redis.hgetall('h'), redis.hset('h', 'seen', i)]],
    ['a transaction', (redis, i) => [redis.multi().hgetall('h').hset('h', 'seen', i).expire('h', 30).exec()]],
    ['a script that writes nothing', (redis) => [redis.eval(GET_OR_LOCK, 2, 'k', 'lock')]],
    ['the same in a transaction', (redis) => [redis.multi().eval(GET_OR_LOCK, 2, 'k', 'lock').exec()]],
    ['a script that renews it', (redis) => [redis.eval(READ_AND_RENEW, 1, 'k')]],
    ['a list that is rotated', (redis) => [redis.lmove('l', 'l', 'LEFT', 'RIGHT')]],
    ['SORT', (redis) => [redis.sort('l', 'ALPHA')]],
  ]
  it.each(requests)('%s', async (_, request) => {
    const redis = await stage.client({ durable: true, natMap: undefined })
    const value = 'x'.repeat(20_000)
    await Promise.all(
      [redis.set('k', value), redis.hset('h', 'f', value), redis.rpush('l', value), request(redis, 0)].flat(),
    )
    const before = await info('master_repl_offset')
    for (let i = 0; i < 40; i++) await Promise.all(request(redis, i))
    await Promise.all(times(40, (i) => request(redis, i)).flat())
    expect(((await info('master_repl_offset')) - before) / 80).toBeLessThan(1000)
  })
})

it('a script that wrote nothing leaves no reply in the marker', async () => {
  const redis = await stage.client()
  await redis.set('k', 'secret')
  expect(await redis.eval(GET_OR_LOCK, 2, 'k', 'lock')).toBe('secret')
  const [marker = ''] = await stage.markers()
  expect(String(await stage.ask('ZRANGE', marker, 0, -1))).not.toContain('secret')
})

it('a script that always writes is soon no longer checked', async () => {
  const redis = await stage.client({ failover: { reportLoss: false } })
  const addJobs = () => Promise.all(times(100, (i) => redis.eval(`${ADD_JOB} .. ''`, 1, 'id', i)))
  await addJobs()
  const before = await stage.calls('info')
  await addJobs()
  expect((await stage.calls('info')) - before).toBeLessThan(20)
})

it('a large value is not copied, and a large reply at most twice', async (ctx) => {
  ctx.skip(process.platform !== 'linux', "needs /proc for the server's peak memory")
  const value = Buffer.alloc(30 << 20)
  const peaksWith = async (options: object): Promise<number[]> => {
    const own = await Stage.start(1)
    const status = () => readFile(`/proc/${own.cluster.master.pid}/status`, 'utf8')
    const peakInValues = async () => (Number(/VmHWM:\s*(\d+)/.exec(await status())?.[1]) * 1024) / value.length
    try {
      const redis = await own.client({ ...options, natMap: undefined })
      await redis.rpush('l', value)
      await redis.multi().hset('h', 'f', value).expire('h', 60).exec()
      const written = await peakInValues()
      await redis.del('h')
      for (let i = 0; i < 3; i++) await Promise.all([redis.lpopBuffer('l'), redis.rpush('l', value)])
      return [written, await peakInValues()]
    } finally {
      await own.close()
    }
  }
  const [plain, once] = [await peaksWith({ resend: 'safe' }), await peaksWith({ resend: 'once' })]
  expect(once[0] - plain[0]).toBeLessThan(0.5)
  expect(once[1] - plain[1]).toBeLessThan(2.5)
})

it('a blocking pop that has to wait neither resets the marker nor records its first attempt', async () => {
  const redis = await stage.client()
  await redis.set('k', 1)
  const before = await stage.calls('zrangebyscore')
  for (let i = 0; i < 5; i++) expect(await redis.blpop('q', 0.01)).toBeNull()
  expect([await redis.incr('n'), (await stage.calls('zrangebyscore')) - before]).toEqual([1, 0])
})

it('a watched transaction takes one round', async () => {
  const redis = await stage.client({ durable: true })
  await redis.set('n', 1)
  const before = await stage.calls('wait')
  await redis.watch('n')
  await redis.get('n')
  await redis.multi().incr('n').exec()
  expect((await stage.calls('wait')) - before).toBe(1)
})
