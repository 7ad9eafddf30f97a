import { createHash } from 'node:crypto'
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import type { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { LocalNode } from '../../../../e2e/src/index.js'
import { errorsOf, next } from '../support.js'
import { reading } from './reading.js'
import { EXECUTED, piped, result, results, Stage } from './stage.js'

let stage: Stage
beforeAll(async () => {
  stage = await Stage.start(1)
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

const times = <T>(count: number, issue: (index: number) => T): T[] => Array.from({ length: count }, (_, i) => issue(i))

const LARGE = 'x'.repeat(20_000)
const OVERWRITTEN = 'REPLY_LOST unknown'
const GET_OR_LOCK = "return redis.call('GET', KEYS[1]) or redis.call('SET', KEYS[2], 1, 'NX')"

/** The master executes everything up to the write of `last`, and the connection is lost before any reply. */
const lose = (redis: Redis, issue: () => Array<Promise<unknown>>, meanwhile?: () => Promise<unknown>) => {
  const executed = async () => {
    await stage.until('the last write', () => stage.ask('GET', 'last'))
    await meanwhile?.()
  }
  const all = () => results([...issue(), redis.incr('last')]).then((replies) => replies.slice(0, -1))
  return stage.loseReplies(all, { batches: 0, meanwhile: executed })
}

/** Leaves in the master's marker what the replica has, as a failover would. */
const keepReplicated = async (): Promise<void> => {
  const [marker = ''] = await stage.markers()
  const replica = stage.cluster.replicas[0] as LocalNode
  await stage.until('the replica', () => stage.cluster.command(replica, 'GET', 'last'))
  const digests = `local found = {}
for _, member in ipairs(redis.call('ZRANGE', ARGV[1], 0, -1)) do found[#found + 1] = redis.sha1hex(member) end
return table.concat(found, ' ')`
  const replicated = String(await stage.cluster.command(replica, 'EVAL', digests, 0, marker))
  const prune = `for _, member in ipairs(redis.call('ZRANGE', ARGV[1], 0, -1)) do
  if not ARGV[2]:find(redis.sha1hex(member)) then redis.call('ZREM', ARGV[1], member) end
end`
  await stage.ask('EVAL', prune, 0, marker, replicated)
}

describe('a read whose reply is lost', () => {
  type Issue = (redis: Redis) => Array<Promise<unknown>>
  const destroyed: Array<[string, Issue]> = [
    ['DEL', (redis) => [redis.get('k'), redis.del('k')]],
    ['SET', (redis) => [redis.get('k'), redis.set('k', 'new')]],
    ['EXPIRE 0', (redis) => [redis.get('k'), redis.expire('k', 0)]],
    ['a transaction', (redis) => [redis.get('k'), redis.multi().del('k').exec()]],
    ['a script that does not declare it', (redis) => [redis.get('k'), redis.eval("redis.call('DEL', 'k')", 1, 'a')]],
    ['DEL, far behind it', (redis) => [redis.get('k'), ...times(100, (i) => redis.zadd('z', i, i)), redis.del('k')]],
    ['DEL, in a script', (redis) => [redis.eval("return redis.call('GET', KEYS[1])", 1, 'k'), redis.del('k')]],
    [
      'DEL, in a script that does not declare it',
      (redis) => [redis.eval("return redis.call('GET', 'k')", 1, 'a'), redis.del('k')],
    ],
    ['DEL, in a script that can write', (redis) => [redis.eval(GET_OR_LOCK, 2, 'k', 'lock'), redis.del('k')]],
    ['DEL, in a transaction', (redis) => [piped(redis.multi().get('k')).then(([value]) => value), redis.del('k')]],
    ['DEL, by GETEX', (redis) => [redis.getex('k', 'EX', 3600), redis.del('k')]],
  ]

  it.each(destroyed)('keeps its value before %s', async (_, issue) => {
    const redis = await stage.client()
    for (const [value, afterFailover] of [
      ['small', 'small'],
      [LARGE, expect.stringMatching(/^REPLY_LOST/)],
    ]) {
      for (const meanwhile of [undefined, keepReplicated]) {
        await Promise.all([redis.set('k', value), redis.del('last')])
        await redis.wait(1, 5000)
        expect((await lose(redis, () => issue(redis), meanwhile))[0]).toEqual(meanwhile ? afterFailover : value)
      }
    }
  })

  it('is sent again behind writes that destroy nothing', async () => {
    const redis = await stage.client()
    await Promise.all([redis.set('k', LARGE), redis.rpush('l', 'a')])
    const issue = () => [
      redis.get('k'),
      redis.expire('k', 3600),
      redis.getex('k', 'EX', 7200),
      redis.persist('k'),
      redis.lrange('l', 0, -1),
      redis.rpush('l', 'b'),
    ]
    expect(await lose(redis, issue, keepReplicated)).toEqual([LARGE, 1, LARGE, 1, ['a', 'b'], 2])
    expect(await redis.ttl('k')).toBe(-1)
  })

  it('is rejected if its reply could not be stored, and only if the write has run', async () => {
    const redis = await stage.clientWithout(['-@scripting'])
    await redis.set('k', 'v')
    expect(await lose(redis, () => [redis.get('k'), redis.get('other'), redis.del('k')])).toEqual([
      OVERWRITTEN,
      null,
      EXECUTED,
    ])
    await redis.set('k', 'v')
    expect(await stage.delayRequests(() => results([redis.get('k'), redis.del('k')]))).toEqual(['v', 1])
  })

  it('is sent again behind any write if it is a SCAN, whereas an HSCAN is rejected', async () => {
    const redis = await stage.clientWithout(['-@scripting'])
    await Promise.all([redis.set('k', 'old'), redis.hset('h', 'field', 'old')])
    const issue = () => [
      redis.scan(0, 'MATCH', 'k', 'COUNT', 1000),
      redis.hscan('h', 0),
      redis.set('k', 'new'),
      redis.del('h'),
    ]
    expect(await lose(redis, issue)).toEqual([['0', ['k']], OVERWRITTEN, 'OK', EXECUTED])
  })

  it('holds back a write that is issued while it is overdue', async () => {
    const redis = await stage.client()
    await redis.set('k', LARGE)
    const before = await stage.calls('get')
    // The client compares with the time of its last read, which lies within this measurement.
    const start = performance.now()
    await redis.exists('k')
    const usualMs = performance.now() - start
    stage.relay.deafen()
    const read = result(redis.get('k'))
    await stage.until('the read', async () => (await stage.calls('get')) > before)
    await sleep(3 * usualMs + 5)
    const deleted = redis.del('k')
    // A process that has stalled decides on the write only after it has read its sockets.
    await nextTurn()
    await new Promise<void>((resolve) => reading.whenRecent(resolve))
    expect(await stage.ask('EXISTS', 'k')).toBe(1)
    stage.relay.cut()
    stage.relay.hear()
    expect([await read, await deleted]).toEqual([LARGE, 1])
  })

  it('is not taken for empty if its own short TTL has passed', async () => {
    const redis = await stage.client()
    await redis.mset('short', LARGE, 'over', LARGE)
    const issue = () => [redis.getex('short', 'EX', 50), redis.getex('over', 'PXAT', 1)]
    expect(await lose(redis, issue, keepReplicated)).toEqual([LARGE, EXECUTED])
  })
})

describe('after a failover', () => {
  it('what a write has removed is recovered', async () => {
    const redis = await stage.client()
    await Promise.all([
      redis.rpush(
        'l',
        times(4, () => LARGE),
      ),
      redis.set('k', LARGE),
    ])
    const issue = () => [
      redis.lpop('l'),
      redis.lmove('l', 'to', 'LEFT', 'LEFT'),
      redis.eval("return redis.call('LPOP', KEYS[1])", 1, 'l'),
      piped(redis.multi().lrange('l', 0, -1).del('l')),
      redis.getset('k', 1),
    ]
    expect(await lose(redis, issue, keepReplicated)).toEqual([LARGE, LARGE, LARGE, [[LARGE], 1], LARGE])
  })

  it('a large reply does not cost the small ones of its batch their place', async () => {
    const redis = await stage.client()
    await redis.mset('large', 'x'.repeat(5000), 'small', 'x'.repeat(100))
    const read = (key: string) =>
      redis.eval("redis.call('INCR', KEYS[2]) return redis.call('GET', KEYS[1])", 2, key, 'n')
    const replies = await lose(redis, () => [read('large'), ...times(9, () => read('small'))], keepReplicated)
    expect(replies).toEqual([EXECUTED, ...times(9, () => 'x'.repeat(100))])
  })

  it('a transaction does not run again because its last script wrote nothing', async () => {
    const redis = await stage.client()
    await redis.set('k', LARGE)
    const issue = () => [redis.multi().eval(GET_OR_LOCK, 2, 'k', 'lock').exec()]
    expect(await lose(redis, issue, keepReplicated)).toEqual([EXECUTED])
  })

  it('a script that wrote nothing runs again, and the writes around it do not', async () => {
    const redis = await stage.client()
    await redis.set('k', LARGE)
    const issue = () => [redis.incr('n'), redis.eval(GET_OR_LOCK, 2, 'k', 'lock'), redis.incr('n')]
    expect(await lose(redis, issue, keepReplicated)).toEqual([1, LARGE, 2])
    expect(await stage.loseReplies(() => redis.incr('n'))).toBe(3)
  })
})

describe('pops that share a batch', () => {
  it.each([
    [100, 20_000],
    [30, 900_000],
  ])('%i of %i bytes each get their elements through a lost connection', async (count, size) => {
    const redis = await stage.client()
    const jobs = times(count, (i) => String(i).padEnd(size, '.'))
    for (const job of jobs) await redis.rpush('q', job)
    const popped = await stage.loseReplies(() => results([...jobs.map(() => redis.lpop('q')), redis.llen('q')]))
    expect(popped.map((job) => String(job).slice(0, 10))).toEqual([...jobs, 0].map((job) => String(job).slice(0, 10)))
  })

  it('keep their order around one that has to wait', async () => {
    const redis = await stage.client({ durable: true })
    await redis.rpush('q', 'a', 'b')
    const answers = results([...times(4, () => redis.blpop('q', 0)), redis.llen('q'), redis.incr('n')])
    await stage.until('the third pop to wait', async () => (await stage.ask('EXISTS', 'q')) === 0)
    await stage.blocked()
    expect(await stage.ask('GET', 'n')).toBeNull()
    await stage.ask('RPUSH', 'q', 'c', 'd', 'e')
    expect(await answers).toEqual([...['a', 'b', 'c', 'd'].map((job) => ['q', job]), 1, 1])
  })
})

describe('a durable stream read', () => {
  it.each<[string, (redis: Redis) => Promise<unknown>]>([
    ['XREAD', (redis) => redis.xread('STREAMS', 'x', '0')],
    ['XREAD BLOCK', (redis) => redis.xread('BLOCK', 0, 'STREAMS', 'x', '0')],
    ['XRANGE', (redis) => redis.xrange('x', '-', '+')],
    ['a script', (redis) => redis.eval("return redis.call('XRANGE', KEYS[1], '-', '+')", 1, 'x')],
    ['a transaction', (redis) => redis.multi().xrevrange('x', '+', '-').exec()],
  ])('by %s returns only entries that the replica has', async (_, read) => {
    const redis = await stage.client({ durable: { timeoutMs: 300 } })
    const replica = stage.cluster.replicas[0] as LocalNode
    await redis.set('k', 1)
    await stage.cluster.pause(replica)
    await stage.ask('XADD', 'x', '1-1', 'f', 'v')
    expect(await result(redis.xread('STREAMS', 'x', '1-1'))).toBeNull()
    expect(await result(read(redis))).toBe('DURABILITY_NOT_REACHED unknown')
    await stage.cluster.resume(replica)
    await stage.until('the replica', () => stage.cluster.command(replica, 'EXISTS', 'x'))
    expect(String(await read(redis))).toContain('1-1')
  })
})

it.each([
  ['maxmemory', 1],
  ['min-replicas-to-write', 5],
])('a durable stream read is served by a master that refuses writes for its %s', async (name, value) => {
  await stage.ask('XADD', 'x', '1-1', 'f', 'v')
  await stage.ask('CONFIG', 'SET', name, value)
  const redis = await stage.client({ durable: true })
  expect(await results([redis.xrange('x', '-', '+'), redis.get('k')])).toEqual([[['1-1', ['f', 'v']]], null])
})

it('an EVALSHA that is sent again does not find a script that was loaded behind it', async () => {
  const redis = await stage.client()
  const lua = `return ${Date.now()}`
  const sha = createHash('sha1').update(lua).digest('hex')
  const answers = results([
    redis.call('nosuch'),
    redis.evalsha(sha, 0),
    redis.script('LOAD', lua),
    redis.evalsha(sha, 0),
  ])
  expect(await answers).toEqual(['ERR', 'NOSCRIPT', sha, Number(lua.slice(7))])
})

it('a script that a recovered transaction has evaluated keeps its reply in the next one', async () => {
  const redis = await stage.client({ durable: true })
  const lua = `return redis.call('INCR', KEYS[1]) -- ${Date.now()}`
  const sha = createHash('sha1').update(lua).digest('hex')
  await redis.set('first', 0)
  const [first] = await stage.loseReplies(() => [result(redis.multi().eval(lua, 1, 'first').exec())])
  await next(redis, 'close')
  // This is sent before the first reply is delivered, so only the connection can know the script.
  stage.relay.deafenAt(/second-counter/)
  const second = result(redis.multi().evalsha(sha, 1, 'second-counter').exec())
  await stage.until('the second transaction', () => stage.ask('GET', 'second-counter'))
  stage.relay.cut()
  stage.relay.hear()
  expect([await first, await second]).toEqual([[[null, 1]], [[null, 1]]])
})

it('a pop with an invalid timeout gets its own error from a master that has refused writes', async () => {
  const redis = await stage.client({ failover: { fenceTimeoutMs: 30_000 } })
  await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5)
  const answer = result(redis.blpop('q', -1))
  await redis.get('other')
  await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
  expect(await answer).toBe('ERR')
})

describe.each([
  ['alone', (multi) => multi, ['ERR']],
  ['beside a PING', (multi) => multi.ping(), ['ERR', 'PONG']],
  ['beside a read', (multi) => multi.exists('q'), ['ERR', 0]],
])('a transaction whose pop has an invalid timeout, %s,', (_, addRest, expected) => {
  const transaction = (redis) => piped(addRest(redis.multi().blpop('q', -1)))

  it('waits for a master that refuses writes, with a write behind it', async () => {
    const redis = await stage.client({ failover: { fenceTimeoutMs: 30_000 } })
    await stage.ask('CONFIG', 'RESETSTAT')
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5)
    const answers = results([transaction(redis), redis.rpush('q', 'a')])
    await stage.until('the refusal', async () => String(await stage.ask('INFO', 'errorstats')).includes('NOREPLICAS'))
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    expect(await answers).toEqual([expected, 1])
  })

  it('keeps its replies when the connection is lost', async () => {
    const redis = await stage.client()
    expect(await stage.loseReplies(() => transaction(redis))).toEqual(expected)
    expect(await redis.incr('n')).toBe(1)
  })
})

it('a read that a script would put in order is sent as it is', async () => {
  const redis = await stage.client()
  await redis.sadd('s', 'z', 'm', 'a')
  const read = () => result(redis.call('sort_ro', 's', 'BY', 'nosort'))
  expect(await read()).toEqual((await Promise.all([read(), redis.del('s')]))[0])
})

it.each([{}, { durable: true }])('nothing is written after QUIT with %j', async (options) => {
  const redis = await stage.client(options)
  const [errors, ended] = [errorsOf(redis), next(redis, 'end')]
  const late = redis.incr('n').then(() => redis.incr('n').catch((error) => error))
  const [quit, behind] = [redis.quit(), redis.ping().catch((error) => error)]
  await quit
  redis.disconnect()
  const closed = { message: 'Connection is closed.' }
  expect([await late, await behind]).toMatchObject([closed, closed])
  await ended
  expect([errors, await stage.ask('GET', 'n')]).toEqual([[], '1'])
})

it('an unknown subcommand behind a watched transaction has the error of the server', async () => {
  const redis = await stage.client({ durable: true })
  await redis.watch('w')
  const [, error] = await Promise.all([
    redis.multi().set('a', 1).exec(),
    redis.call('xgroup', 'NOSUCH', 's').catch(String),
  ])
  expect(error).toMatch(/unknown subcommand/i)
})

it('reads between the writes of a client with a cache are invalidated', async () => {
  const redis = await stage.client({ cache: true })
  await redis.mset('a', 'old', 'b', 'old')
  await redis.get('warm')
  await Promise.all([redis.incr('n'), redis.get('a'), redis.incr('n'), redis.get('b'), redis.incr('n')])
  await stage.ask('MSET', 'a', 'new', 'b', 'new')
  await stage.until('the new values', async () => String(await redis.mget('a', 'b')) === 'new,new')
})

it.each([
  ['NX', ['new', null]],
  ['XX', OVERWRITTEN],
])('an MGET that shares a rejected request is judged by its own keys, before SET %s', async (condition, expected) => {
  const redis = await stage.client({ cache: true })
  await redis.set('a', 'x'.repeat(2 ** 21))
  await redis.get('warm')
  const answers = await lose(redis, () => [
    redis.mget('a', 'b'),
    redis.set('a', 'new'),
    redis.mget('a', 'b'),
    redis.call('set', 'a', 'later', condition),
  ])
  expect([answers[0], answers[2]]).toEqual([OVERWRITTEN, expected])
})

const MAX_HELD = 20

it.each([
  ['too many wait', {}, 0, 0],
  ['their time is up', { durable: { timeoutMs: 1000 } }, 1000, MAX_HELD],
])(
  'a client that has fallen behind rejects new commands if %s, and executes the others',
  async (_, options, holdMs, expired) => {
    const redis = await stage.client({ ...options, failover: { maxHeldCommands: MAX_HELD }, natMap: undefined })
    const id = await redis.client('ID')
    // LINSERT ends a batch, so the client decides on each one separately.
    await redis.rpush('list', 'pivot')
    const increment = () => result(redis.linsert('list', 'AFTER', 'pivot', 'x').then((length) => length - 1))
    // Nothing is sent behind WAIT until it is unblocked.
    const old = results([redis.wait(9, 60_000), ...times(30, () => redis.incr('n')), increment()])
    await stage.until('WAIT to block', async () =>
      / flags=b /.test(String(await stage.ask('CLIENT', 'LIST', 'ID', id))),
    )
    // A client is behind after a second.
    await sleep(1000)
    const answers: Array<Promise<unknown>> = []
    let accepted: number | undefined
    await stage.until('a rejection', () => {
      if (accepted !== undefined) return true
      const index = answers.push(increment()) - 1
      void answers[index]?.then(() => (accepted ??= index), String)
      return false
    })
    await sleep(holdMs + 5)
    await stage.ask('CLIENT', 'UNBLOCK', id)
    expect(await old).toEqual([1, ...times(30, (i) => i + 1), 1])
    const executed = Number(accepted) - expired
    expect(accepted).toBeGreaterThanOrEqual(MAX_HELD)
    expect(await Promise.all(answers)).toEqual(
      answers.map((_, i) => (i < executed ? i + 2 : 'HELD_TOO_MUCH not-executed')),
    )
    expect(await increment()).toBe(executed + 2)
  },
)
