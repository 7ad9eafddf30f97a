import { createHash } from 'node:crypto'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { LocalNode } from '../../../../e2e/src/index.js'
import { next } from '../support.js'
import { piped, result, results, Stage } from './stage.js'

let stage: Stage
beforeAll(async () => {
  stage = await Stage.start(1)
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

const times = <T>(count: number, issue: (index: number) => T): T[] => Array.from({ length: count }, (_, i) => issue(i))

describe.each([
  ['in scripts', []],
  ['in transactions', ['-zrangebyscore']],
])('batches %s', (_, rules) => {
  it('let a blocked client take what the next command removes', async () => {
    const [redis, consumer] = [await stage.clientWithout(rules), await stage.client({ resend: 'safe' })]
    const moved = consumer.blmove('from', 'to', 'LEFT', 'RIGHT', 0)
    await stage.blocked()
    const answers = [redis.rpush('from', 'a'), redis.rpush('from', 'b'), redis.llen('to'), redis.del('from')]
    expect([await moved, await Promise.all(answers)]).toEqual(['a', [1, 1, 1, 1]])
  })

  it('do not stop the clock for a script', async () => {
    const redis = await stage.clientWithout(rules)
    const now = "redis.call('incr', 'n') return table.concat(redis.call('time'), ' ')"
    expect(new Set(await Promise.all(times(100, () => redis.eval(now, 0)))).size).toBe(100)
  })

  it('send an invalid command no more than a few times', async () => {
    const redis = await stage.clientWithout(rules)
    const received = async () =>
      Number(/total_net_input_bytes:(\d+)/.exec(String(await stage.ask('INFO', 'stats')))?.[1])
    const cost = async (count: number) => {
      const before = await received()
      await results(times(count, (i) => (i % 2 ? redis.incr('n') : redis.call('nothing'))))
      return (await received()) - before
    }
    const small = await cost(100)
    expect(await cost(800)).toBeLessThan(12 * small)
  })

  it('leave a script callable by its hash', async () => {
    const [redis, other] = [await stage.clientWithout(rules), await stage.client({ resend: 'safe' })]
    const lua = `return redis.call('incr', 'n') -- ${rules}`
    const sha = createHash('sha1').update(lua).digest('hex')
    expect(await results([redis.evalsha(sha, 0), redis.eval(lua, 0), redis.evalsha(sha, 0)])).toEqual([
      'NOSCRIPT',
      1,
      2,
    ])
    expect(await stage.ask('SCRIPT', 'EXISTS', sha)).toEqual([1])
    expect(await results([other.evalsha(sha, 0)])).toEqual([3])
    expect(await results([redis.script('FLUSH'), redis.evalsha(sha, 0)])).toEqual(['OK', 'NOSCRIPT'])
  })
})

describe.each([
  ['refuses writes', {}],
  ['has too few replicas that acknowledge', { durable: true }],
] as const)('while the master %s', (_, options) => {
  const replica = () => stage.cluster.replicas[0] as LocalNode
  const isDurable = 'durable' in options

  /** Returns a client whose first write waits until `resume()`. */
  const stalled = async (more = {}) => {
    const redis = await stage.client({ ...options, ...more, failover: { fenceTimeoutMs: 30_000, maxHeldCommands: 10 } })
    await redis.set('k', 'v')
    await (isDurable ? stage.cluster.pause(replica()) : stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5))
    const resume = () =>
      isDurable ? stage.cluster.resume(replica()) : stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    return { redis, resume }
  }

  const noticed = (redis) => (isDurable ? stage.overdue(redis) : redis.get('k'))

  it('a read passes the writes that it does not depend on', async () => {
    const { redis, resume } = await stalled()
    const waiting = [redis.incr('n'), redis.get('n')]
    expect(await results([redis.get('k'), redis.ping()])).toEqual(['v', 'PONG'])
    waiting.push(redis.set('k', 'w') as Promise<never>, redis.get('k'))
    expect(await result(redis.get('nothing'))).toBeNull()
    await resume()
    expect(await results(waiting)).toEqual([1, '1', 'OK', 'w'])
  })

  it('a read waits for a transaction whose commands were queued one by one', async () => {
    const { redis, resume } = await stalled()
    await Promise.all([redis.multi({ pipeline: false }), redis.set('k', 'w')])
    const [executed, read] = [redis.exec(), redis.get('k')]
    expect(await Promise.race([read, redis.get('other')])).toBeNull()
    await resume()
    expect(await results([executed, read])).toEqual([[[null, 'OK']], 'w'])
  })

  it('neither a query of the server nor a write that was given up holds a read back', async () => {
    const { redis, resume } = await stalled()
    const first = redis.incr('first')
    await redis.get('other')
    const query = redis.config('GET', 'nothing')
    expect(await result(redis.abortable(redis.set('k', 'w'), AbortSignal.abort()))).toBe('ABORTED not-executed')
    expect(await result(redis.get('k'))).toBe('v')
    await resume()
    expect(await results([first, query])).toEqual([1, []])
  })

  it('messages and scripts that only read are served', async () => {
    const { redis, resume } = await stalled()
    const answers = [
      redis.publish('a', 'b'),
      redis.eval("return redis.call('get', 'k')", 0),
      piped(redis.multi().get('k').publish('a', 'b')),
    ]
    expect(await results(answers)).toEqual([0, 'v', ['v', 0]])
    await resume()
  })

  it('no more than maxHeldCommands wait, and a pipeline waits whole or not at all', async () => {
    const { redis, resume } = await stalled()
    const first = redis.incr('first')
    await noticed(redis)
    const pipeline = piped(redis.pipeline(times(11, () => ['incr', 'piped'])))
    const writes = results(times(20, () => redis.incr('n')))
    expect(new Set(await pipeline)).toEqual(new Set(['HELD_TOO_MUCH not-executed']))
    await resume()
    expect(await writes).toEqual(times(20, (i) => (i < 10 ? i + 1 : 'HELD_TOO_MUCH not-executed')))
    expect([await first, await redis.get('piped')]).toEqual([1, null])
  })

  it('transactions beyond the limits are rejected at once, and are not kept', async () => {
    const { redis, resume } = await stalled()
    const first = redis.incr('first')
    await noticed(redis)
    const held = times(3, () => piped(redis.multi().incr('n')))
    const rejected = await results(times(50, () => redis.multi().incr('n').exec()))
    expect(new Set(rejected)).toEqual(new Set(['HELD_TOO_MUCH not-executed']))
    expect(Reflect.get(redis, 'commandQueue').length).toBeLessThan(20)
    await resume()
    expect([await first, await Promise.all(held), await redis.incr('n')]).toEqual([1, [[1], [2], [3]], 4])
  })

  it('a transaction or an administrative command that has timed out is not sent later', async () => {
    const { redis, resume } = await stalled({ commandTimeout: 600 })
    const first = result(redis.incr('first'))
    await noticed(redis)
    await results([first, redis.multi().incr('n').exec(), redis.config('SET', 'slowlog-max-len', '7')])
    await resume()
    await stage.until('a write to pass', async () => (await result(redis.set('k', 1))) === 'OK')
    expect(await redis.get('n')).toBeNull()
    expect(String(await stage.ask('CONFIG', 'GET', 'slowlog-max-len'))).toBe('slowlog-max-len,128')
  })
})

describe('a script on a master that refuses writes', () => {
  it('runs if it happens not to write', async () => {
    const redis = await stage.client()
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5)
    const lua = "if ARGV[1] == 'write' then redis.call('incr', 'n') end return 7"
    expect(
      await results([redis.eval(lua, 0, 'read'), redis.eval("return redis.call('publish', 'a', 'b')", 0)]),
    ).toEqual([7, 0])
  })

  it('runs or waits by what it does, if the client does not know its source', async () => {
    const redis = await stage.client({ failover: { fenceTimeoutMs: 30_000 } })
    const lua = "if ARGV[1] then return redis.call('incr', KEYS[1]) end return 7 -- foreign"
    const sha = String(await stage.ask('SCRIPT', 'LOAD', lua))
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5)
    expect(await result(redis.evalsha(sha, 1, 'n'))).toBe(7)
    const answer = result(redis.evalsha(sha, 1, 'n', 'write'))
    await redis.ping()
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    expect(await answer).toBe(1)
  })

  it('publishes once if it also writes', async () => {
    const [redis, subscriber] = [await stage.client({ failover: { fenceTimeoutMs: 30_000 } }), await stage.client()]
    const messages: unknown[] = []
    subscriber.on('message', (_, message) => messages.push(message))
    await subscriber.subscribe('news')
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5)
    const answer = redis.eval("redis.call('publish', 'news', 'x') return redis.call('incr', KEYS[1])", 1, 'n')
    await redis.get('other')
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    expect([await answer, await subscriber.ping(), messages]).toEqual([1, 'PONG', ['x']])
  })
})

it('SCRIPT KILL ends a script that has not written, even if it may publish', async () => {
  const redis = await stage.client()
  await stage.ask('CONFIG', 'SET', 'lua-time-limit', 10)
  const lua = "for i = 1, 1e9 do end return redis.call('publish', 'a', redis.call('incr', 'n'))"
  const answer = redis.eval(lua, 0).catch(({ message }) => message)
  await stage.until('the script to be killed', () => stage.ask('SCRIPT', 'KILL').catch(() => false))
  expect([await answer, await redis.incr('n')]).toEqual([expect.stringContaining('killed'), 1])
  await stage.ask('CONFIG', 'SET', 'lua-time-limit', 5000)
})

it('reads and writes of one key take no round trip each', async () => {
  const redis = await stage.client()
  const reads = async () => Number(/total_reads_processed:(\d+)/.exec(String(await stage.ask('INFO', 'stats')))?.[1])
  const before = await reads()
  const replies = await Promise.all(times(100, (i) => [redis.zadd('z', i, i), redis.zcard('z')]).flat())
  expect(replies).toEqual(times(100, (i) => [1, i + 1]).flat())
  expect((await reads()) - before).toBeLessThan(50)
})

it('a script can be defined with a Buffer', async () => {
  const redis = await stage.client()
  redis.defineCommand('bump', { numberOfKeys: 1, lua: Buffer.from("return redis.call('incr', KEYS[1]) -- é") as never })
  expect(await stage.loseReplies(() => result(Reflect.get(redis, 'bump').call(redis, 'n')))).toBe(1)
})

it('an error about durability carries the reply', async () => {
  const redis = await stage.client({ durable: { replicas: 1, timeoutMs: 200 } })
  await redis.rpush('list', 'a')
  const replica = stage.cluster.replicas[0] as LocalNode
  await stage.cluster.pause(replica)
  const error = await redis.lpop('list').catch((error) => error)
  await stage.cluster.resume(replica)
  expect(error).toMatchObject({ code: 'DURABILITY_NOT_REACHED', reply: 'a' })
})

it.each(['close', 'disconnect'] as const)('%s() removes the marker from every database', async (method) => {
  const redis = await stage.client()
  const ended = next(redis, 'end')
  await Promise.all([redis.incr('n'), redis.select(1), redis.incr('n'), redis.select(2), redis.incr('n')])
  await Promise.all([redis[method](), ended])
  expect(String(await stage.ask('INFO', 'keyspace')).match(/keys=\d+/g)).toEqual(['keys=1', 'keys=1', 'keys=1'])
})
