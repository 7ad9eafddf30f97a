import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { LocalNode } from '../../../../e2e/src/index.js'
import { errorsOf, within } from '../support.js'
import { piped, result, results, Stage } from './stage.js'

let stage: Stage
beforeAll(async () => {
  stage = await Stage.start(1)
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

const soon = (answer: Promise<unknown>): Promise<unknown> => within(10_000, 'a result', result(answer))

const INCREMENT = "return redis.call('INCR', KEYS[1])"
const scripts = { bump: { lua: INCREMENT, numberOfKeys: 1 } }
const bump = (redis: Redis, key = 'n'): Promise<unknown> => Reflect.get(redis, 'bump').call(redis, key)

it('a read that bypasses the cache keeps its reply, although a later write overwrites its key', async () => {
  const redis = await stage.client({ cache: true })
  await redis.set('k', 'old')
  const issue = () => Promise.all([result(redis.from('master').get('k')), result(redis.set('k', 'new'))])
  expect(await stage.loseReplies(issue)).toEqual(['old', 'OK'])
})

it('a client with a cache gets the reply to each of its commands', async () => {
  const redis = await stage.client({ cache: true })
  await redis.mset('a', 'A', 'b', 'B')
  const answers = [redis.get('a'), redis.incr('n'), redis.get('b'), redis.incr('n')]
  expect(await results(answers)).toEqual(['A', 1, 'B', 2])
})

it('socketTimeout leaves an idle connection alone after a slow reply', async () => {
  const redis = await stage.client({ socketTimeout: 500 })
  const errors = errorsOf(redis)
  await redis.blpop('list', 0.1)
  await sleep(800)
  expect(errors).toEqual([])
})

describe('after a flush', () => {
  it('a watched transaction whose keys are unchanged is executed', async () => {
    const redis = await stage.client()
    await redis.flushdb()
    await redis.watch('n')
    expect(await redis.multi().incr('n').exec()).toEqual([[null, 1]])
  })

  it('a transaction of single commands is executed', async () => {
    const redis = await stage.client()
    await redis.flushdb()
    await redis.multi({ pipeline: false })
    await redis.incr('n')
    expect(await result(redis.exec())).toEqual([[null, 1]])
  })
})

it('a read that loses its connection to a full server is answered', async () => {
  const redis = await stage.client()
  await redis.set('a', 1)
  await stage.ask('CONFIG', 'SET', 'maxmemory', 1)
  const before = await stage.calls('zscore')
  const answer = await stage.delayRequests(() => soon(redis.get('a')), 'get')
  expect([answer, (await stage.calls('zscore')) - before]).toEqual(['1', expect.toSatisfy((resets) => resets < 5)])
})

describe('while min-replicas-to-write is not met', () => {
  const refusing = async (more = {}) => {
    const redis = await stage.client({ failover: { fenceTimeoutMs: 300 }, ...more })
    await stage.ask('RPUSH', 'list', 'a')
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5)
    return redis
  }

  it('a blocking pop is rejected at its limit', async () => {
    const redis = await refusing()
    expect(await soon(redis.blpop('list', 1))).toBe('NOREPLICAS not-executed')
  })

  it('a write between WATCH and MULTI is rejected at its limit', async () => {
    const redis = await refusing()
    await redis.watch('key')
    expect(await soon(redis.incr('n'))).toBe('NOREPLICAS not-executed')
  })

  it.each(['safe', 'once'] as const)('a write that has timed out is not sent later with %s', async (resend) => {
    const redis = await refusing({ resend, commandTimeout: 200, failover: { fenceTimeoutMs: 10_000 } })
    const answer = await result(redis.incr('n'))
    // A retry that was in flight at the timeout could arrive after CONFIG SET, which has another connection.
    if (answer === 'COMMAND_TIMEOUT unknown') await stage.until('its refusal', () => redis.commandQueue.length === 0)
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    await redis.incr('other')
    expect(await redis.get('n')).toBeNull()
  })

  it.each(['safe', 'once'] as const)('an aborted write is withdrawn with %s', async (resend) => {
    const redis = await refusing({ resend, failover: { fenceTimeoutMs: 10_000 } })
    const first = redis.incr('other')
    await sleep(100)
    const answer = await result(redis.abortable(redis.incr('n'), AbortSignal.timeout(100)))
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    await first
    expect([answer, await redis.get('n')]).toEqual(['ABORTED not-executed', null])
  })
})

describe('a defined script', () => {
  it('keeps its place behind a first call that is not sent again', async () => {
    const redis = await stage.client({ scripts })
    const later: Array<Promise<unknown>> = []
    // A promoted replica has no scripts either.
    const meanwhile = async () => {
      await stage.ask('SCRIPT', 'FLUSH')
      redis.once('close', () => later.push(bump(redis), redis.set('n', 100)))
    }
    expect(await stage.loseReplies(() => result(bump(redis)), { meanwhile })).toBe(1)
    expect([...(await results(later)), await redis.get('n')]).toEqual([2, 'OK', '100'])
  })

  it('keeps its place behind a first call that was rejected', async () => {
    const redis = await stage.client({ scripts, failover: { fenceTimeoutMs: 100 } })
    await stage.ask('SCRIPT', 'FLUSH')
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5)
    expect(await result(bump(redis))).toBe('NOREPLICAS not-executed')
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    expect([...(await results([bump(redis), redis.set('n', 100)])), await redis.get('n')]).toEqual([1, 'OK', '100'])
  })
})

it('a delayed BLMOVE does not run after its retry', async () => {
  const redis = await stage.client()
  await redis.rpush('from', 'a', 'b')
  expect(await stage.delayRequests(() => redis.blmove('from', 'to', 'LEFT', 'RIGHT', 1), 'lmove')).toBe('a')
  expect(await redis.lrange('to', 0, -1)).toEqual(['a'])
})

it('a delayed BLMOVE that has to wait does not run after its retry', async () => {
  const redis = await stage.client()
  const moved = redis.blmove('from', 'to', 'LEFT', 'RIGHT', 0)
  await stage.blocked()
  stage.relay.delay().abandon()
  await stage.until('the retry', () => redis.stats().resent === 1)
  await stage.blocked()
  await stage.ask('RPUSH', 'from', 'a', 'b')
  expect([await moved, await redis.lrange('to', 0, -1)]).toEqual(['a', ['a']])
})

it('a pop that has outlived its marker gets its element', async () => {
  const redis = await stage.client({ marker: { ttlMs: 400 } })
  const popped = result(redis.blpop('list', 0))
  await sleep(600)
  const meanwhile = () => stage.ask('RPUSH', 'list', 'a', 'b')
  await stage.loseReplies(() => undefined, { batches: 0, meanwhile })
  expect([await popped, await redis.llen('list')]).toEqual([['list', 'a'], 1])
})

it('a write next to SWAPDB is not repeated', async () => {
  const redis = await stage.client()
  await redis.select(1)
  await redis.set('a', 1)
  await stage.loseReplies(() => results([redis.incr('n'), redis.swapdb(0, 1)]))
  expect([await stage.ask('GET', 'n'), await redis.get('n')]).toEqual(['1', null])
})

it('a command that ends every connection does not fail the one ahead of it', async () => {
  const redis = await stage.client({ maxRetriesPerRequest: 2, retryStrategy: () => 1 })
  await stage.ask('CONFIG', 'SET', 'client-query-buffer-limit', '1mb')
  const [first] = await results([redis.incr('n'), redis.set('a', 'x'.repeat(3e6))])
  expect([first, await redis.get('n')]).toEqual([expect.anything(), '1'])
})

it('durable() beside the option durable is exactly-once while the connection is blocked', async () => {
  const redis = await stage.client({ resend: undefined, durable: { replicas: 1 } })
  const durable = redis.durable({ replicas: 1, timeoutMs: 5000 })
  const blocked = result(redis.blpop('list', 0))
  await durable.set('a', 1)
  const answer = await stage.delayRequests(() => result(durable.incr('n')), 'incr')
  await stage.ask('RPUSH', 'list', 'a')
  await blocked
  expect(answer).toBe(1)
})

it('blockingTimeout does not answer null for a pop that waits for replicas', async () => {
  const redis = await stage.client({ durable: { replicas: 1 }, blockingTimeout: 5000, blockingTimeoutGrace: 700 })
  await redis.rpush('list', 'a')
  const replica = stage.cluster.replicas[0] as LocalNode
  await stage.cluster.pause(replica)
  const popped = result(redis.blpop('list', 0.1))
  await sleep(1000)
  await stage.cluster.resume(replica)
  expect([await popped, await redis.llen('list')]).toEqual([['list', 'a'], 0])
})

it.each(['exec', 'watch', 'multi', 'zscore'])(
  'a user without %s gets MARKER_NOT_PERMITTED at connect',
  async (command) => {
    await stage.ask('ACL', 'SETUSER', 'app', 'reset', 'on', '>secret', '~*', '&*', '+@all', `-${command}`)
    const redis = stage.adopt(new Redis(stage.options({ username: 'app', password: 'secret', lazyConnect: true })))
    expect(await soon(redis.connect())).toBe('MARKER_NOT_PERMITTED not-executed')
  },
)

it.each(['zadd', 'pexpire'])('a user without %s gets MARKER_NOT_PERMITTED for each write', async (command) => {
  const redis = await stage.clientWithout([`-${command}`])
  expect(await results([redis.incr('n'), redis.get('n')])).toEqual(['MARKER_NOT_PERMITTED not-executed', null])
})

it.each(['command', 'info'])('a user without %s gets the reply to a read after a lost connection', async (command) => {
  const redis = await stage.clientWithout([`-${command}`])
  const pipeline = () => piped(redis.pipeline().incr('n').get('n'))
  expect(await stage.loseReplies(pipeline)).toEqual([1, '1'])
})

it('a subscriber on RESP3 receives its own messages between its writes', async () => {
  const redis = await stage.client({ protocol: 3 })
  const messages: string[] = []
  redis.on('message', (_, message) => messages.push(message))
  await redis.subscribe('channel')
  const answers = [redis.incr('n'), redis.publish('channel', 'a'), redis.incr('n'), redis.publish('channel', 'b')]
  expect([await results(answers), await redis.ping(), messages]).toEqual([[1, 1, 2, 1], 'PONG', ['a', 'b']])
})

it.each(['safe', 'once'] as const)('a command without its key is retried as it was with %s', async (resend) => {
  const redis = await stage.client({ resend })
  const answers = await stage.delayRequests(() => results([redis.call('get'), redis.get('n'), redis.incr('n')]), 'get')
  expect([answers[0], await soon(redis.ping())]).toEqual(['ERR', 'PONG'])
})

it('a long pipeline whose socket fails in the middle is completed after a failed attempt to connect', async () => {
  const redis = await stage.client()
  const { relay } = stage
  const pipeline = redis.pipeline(Array.from({ length: 1000 }, () => ['incr', 'n']))
  for (let i = 0; i < 20; i++) await redis.ping()
  const { passed } = relay
  relay.deafen()
  relay.cut()
  const answers = piped(pipeline)
  await stage.until('the next attempt', () => relay.passed > passed)
  relay.cut()
  relay.hear()
  expect([...new Set(await answers)].filter((answer) => typeof answer !== 'number')).toEqual([])
})
