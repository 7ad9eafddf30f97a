import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import type { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { piped, results, Stage } from './stage.js'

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
  const isOld = String(await stage.ask('INFO', 'server')).includes('redis_version:6.')
  ctx.skip(isOld, 'on Redis 6.2, the peak differs by a whole value from one run to the next')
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

it('a lone INCR replicates at most 220 bytes, and takes one script with three commands', async () => {
  const redis = await stage.client({ durable: true })
  const scripted = async () =>
    (await Promise.all(['evalsha', 'zadd', 'incr', 'zremrangebyscore'].map((name) => stage.calls(name)))).reduce(
      (a, b) => a + b,
    )
  await redis.incr('n')
  const [offset, calls] = [await info('master_repl_offset'), await scripted()]
  const waits = await stage.calls('wait')
  const renewals = await stage.calls('pexpire')
  for (let i = 0; i < 320; i++) await redis.incr('n')
  // On a busy machine, the client reminds the replica, with a renewal of the marker or a further WAIT.
  const reminders = 80 * ((await stage.calls('pexpire')) - renewals) + 37 * ((await stage.calls('wait')) - waits - 320)
  expect(((await info('master_repl_offset')) - offset - reminders) / 320).toBeLessThanOrEqual(220)
  expect(((await scripted()) - calls) / 320).toBeLessThan(4.1)
})

describe('concurrent calls share their batches', () => {
  it.each<[string, Request]>([
    ['transactions', (redis, i) => [redis.multi().incr('n').expire('n', 60).get(`k${i}`).exec()]],
    ['transactions of different lengths', (redis, i) => [redis.multi(times(1 + (i % 3), () => ['incr', 'n'])).exec()]],
    ['ZADD to one key', (redis, i) => [redis.zadd('z', i, i)]],
    ['ZADD to many keys', (redis, i) => [redis.zadd(`z${i}`, i, i)]],
    ['XADD', (redis, i) => [redis.xadd('x', '*', 'f', i)]],
  ])('%s', async (_, request) => {
    const redis = await stage.client()
    // Redis 6.2 has a transaction around each script.
    const scripts = async () => (await stage.calls('eval')) + (await stage.calls('evalsha'))
    const before = await scripts()
    await Promise.all(times(400, (i) => request(redis, i)).flat())
    expect((await scripts()) - before).toBeLessThanOrEqual(40)
  })

  it('and each transaction keeps its own replies through a lost connection', async () => {
    const redis = await stage.client()
    await redis.set('text', 'a')
    const issue = (i: number) => piped(i === 2 ? redis.multi().incr('text') : redis.multi().incr('n').get('n'))
    const replies = await stage.loseReplies(() => Promise.all(times(4, issue)))
    expect(replies).toEqual([[1, '1'], [2, '2'], ['ERR'], [3, '3']])
  })

  it('but stop between two transactions once their replies are large', async () => {
    const redis = await stage.client()
    const value = 'x'.repeat(700_000)
    await redis.mset(times(20, (i) => [`k${i}`, value]).flat())
    const replies = await stage.loseReplies(() =>
      Promise.all(times(20, (i) => piped(redis.multi().getdel(`k${i}`).incr('n')))),
    )
    expect(replies.map(([taken, count]) => [taken === value, count])).toEqual(times(20, (i) => [true, i + 1]))
  })

  it('and one that the user may not run fails alone', async () => {
    const redis = await stage.clientWithout(['-decr'])
    const issue = (i: number) => (i === 1 ? redis.multi().incr('n').decr('n') : redis.multi().incr('n')).exec()
    expect(await results(times(3, issue))).toEqual([[[null, 1]], 'EXECABORT', [[null, 2]]])
  })
})

describe('a large key is read outside Lua, and before the write that follows', () => {
  const fill = (call: string) => stage.ask('EVAL', `for i = 1, 30000 do redis.call(${call}) end`, 0)
  const text = () => stage.ask('SET', 'k', 'x'.repeat(3 << 20))
  it.each<[string, () => Promise<unknown>, number]>([
    ['hvals k', () => fill("'hset', 'k', i, 'value' .. i"), 30_000],
    ['lrange k 0 -1', () => fill("'rpush', 'k', 'long enough a value' .. i"), 30_000],
    ['sunion other k', () => fill("'sadd', 'k', 'value' .. i"), 30_000],
    ['get k', text, 3 << 20],
    ['getdel k', text, 3 << 20],
  ])('%s', async (line, setUp, length) => {
    const redis = await stage.client()
    await setUp()
    const [name = '', ...args] = line.split(' ')
    stage.relay.sent = ''
    const [, reply] = await Promise.all([redis.incr('n'), redis.call(name, ...args), redis.del('k'), redis.incr('n')])
    expect([reply.length, await redis.get('n')]).toEqual([length, '2'])
    expect(stage.relay.sent).toContain(`*${args.length + 1}\r\n$${name.length}\r\n${name}\r\n`)
  })
})

it('a large key is sorted outside Lua', async () => {
  const redis = await stage.client()
  await stage.ask('EVAL', "for i = 1, 30000 do redis.call('rpush', 'k', 'long enough a value' .. i) end", 0)
  stage.relay.sent = ''
  expect(await redis.sort('k', 'ALPHA')).toHaveLength(30_000)
  expect(stage.relay.sent).toContain('*3\r\n$4\r\nsort\r\n')
})

it('small ranges of a large key stop only one batch', async () => {
  const redis = await stage.client({ durable: true })
  await stage.ask('EVAL', "for i = 1, 20000 do redis.call('zadd', 'z', i, 'member' .. i) end", 0)
  const before = await stage.batches()
  const pair = (i: number) => [redis.zrangebyscore('z', i + 1, i + 1), redis.zremrangebyscore('z', i + 1, i + 1)]
  expect(await Promise.all(times(400, pair).flat())).toEqual(times(400, (i) => [[`member${i + 1}`], 1]).flat())
  expect((await stage.batches()) - before).toBeLessThan(60)
})

it('a user without MEMORY USAGE is denied it only once', async () => {
  await stage.ask('ACL', 'LOG', 'RESET')
  const redis = await stage.clientWithout(['-memory'])
  for (let i = 0; i < 5; i++) await Promise.all([redis.hgetall('h'), redis.get('k'), redis.del('h', 'k')])
  const log = (await stage.ask('ACL', 'LOG')) as unknown[][]
  expect(log.filter((entry) => /memory/.test(String(entry))).map((entry) => Number(entry[1]))).toEqual([1])
})

it('the trial of a script does not run it, even behind a transaction that was denied', async () => {
  const redis = await stage.clientWithout(['-decr'])
  const lua = "return redis.call('incr', 'tried')"
  const denied = results([redis.multi().decr('n').exec()])
  const calls = redis.multi(times(8, () => ['eval', lua, 0]))
  expect([await piped(calls), await denied]).toEqual([times(8, (i) => i + 1), ['EXECABORT']])
})

it('each call of a script has its own globals, and cannot create one', async () => {
  const redis = await stage.client()
  const calls = redis.multi(times(10, (i) => ['eval', "redis.call('incr', 'n') return _G.ARGV[1]", 0, i]))
  expect(await piped(calls)).toEqual(times(10, String))
  expect(await results([redis.eval("created = redis.call('incr', 'n')", 0)])).toEqual(['ERR'])
})

it('a transaction does not compile its script for each call', async () => {
  const redis = await stage.client()
  const lua = `${ADD_JOB} -- ${'long '.repeat(2000)}`
  redis.defineCommand('addJob', { numberOfKeys: 1, lua })
  stage.relay.sent = ''
  const calls = redis.multi()
  for (let i = 0; i < 500; i++) calls.addJob('id', i)
  expect(await piped(calls)).toEqual(times(500, (i) => i + 1))
  expect(stage.relay.sent.length).toBeLessThan(100_000)
  expect(stage.relay.sent).not.toContain('loadstring')
})

it('a script that does not compile fails at each of its calls in a transaction', async () => {
  const redis = await stage.client()
  const calls = redis.multi().incr('n')
  for (let i = 0; i < 20; i++) calls.eval("redis.call('incr', 'n') end", 0)
  expect(await piped(calls.incr('n'))).toEqual([1, ...times(20, () => 'ERR'), 2])
})

it('generated scripts take about as much memory as with ioredis', async () => {
  const redis = await stage.client()
  await stage.ask('SCRIPT', 'FLUSH')
  await Promise.all(times(1000, (i) => redis.eval(`return redis.call('incrby', 'n', ${i})`, 0)))
  expect(await info('used_memory_scripts')).toBeLessThan(200 * 1000)
})

it('a flush blocks only its caller where the server allows that, and has freed the memory by its reply', async (ctx) => {
  const version = /redis_version:(\d+\.\d+)/.exec(String(await stage.ask('INFO', 'server')))?.[1]
  ctx.skip(Number(version) < 7.4, 'only Redis 7.4 and later flush in the background')
  const redis = await stage.client()
  await stage.ask('EVAL', "for i = 1, 100000 do redis.call('set', i, i) end", 0)
  const before = await info('lazyfreed_objects')
  expect(await Promise.all([redis.flushdb(), redis.incr('n')])).toEqual(['OK', 1])
  expect((await info('lazyfreed_objects')) - before).toBeGreaterThanOrEqual(100_000)
})

it('the writes that a full master refuses do not wait for the replicas', async () => {
  const redis = await stage.client({ durable: true })
  await stage.ask('CONFIG', 'SET', 'maxmemory', 1)
  const before = await stage.calls('wait')
  expect(new Set(await results(times(100, (i) => redis.set(`k${i}`, 1))))).toEqual(new Set(['OOM']))
  expect((await stage.calls('wait')) - before).toBeLessThan(10)
})

it('a read of another key is answered while an earlier write awaits a distant replica', async () => {
  const own = await Stage.start(1, { network: 'proxied', downAfterMs: 60_000 })
  try {
    const redis = await own.client({ durable: true, natMap: undefined })
    await own.cluster.delay(own.cluster.master, own.cluster.replicas, 300)
    for (let i = 0; i < 3; i++) {
      const write = redis.incr('n').then(() => 'write')
      const [same, other] = [redis.get('n'), redis.get('other').then(() => 'read')]
      expect([await Promise.race([write, other]), await same]).toEqual(['read', `${i + 1}`])
    }
  } finally {
    await own.close()
  }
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
