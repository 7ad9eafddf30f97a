import { createPool } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { EXECUTED, piped, result, results, Stage, UNKNOWN } from './stage.js'

let stage: Stage
beforeAll(async () => {
  stage = await Stage.start(1)
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

const INCREMENT = "return redis.call('INCR', KEYS[1])"

describe.each([2, 3] as const)("resend: 'once' on RESP%i", (protocol) => {
  it('does not repeat what was executed, and derives the replies that it can', async () => {
    const redis = await stage.client({ protocol })
    const answers = await stage.loseReplies(() =>
      results([
        redis.set('a', 1),
        redis.set('b', 1, 'EX', 100),
        redis.mset('c', 1, 'd', 2),
        redis.set('e', 1, 'NX'),
        redis.incr('n'),
        redis.lpush('list', 'x'),
        redis.eval(INCREMENT, 1, 'script'),
        redis.get('n'),
      ]),
    )
    expect(answers).toEqual(['OK', 'OK', 'OK', EXECUTED, EXECUTED, EXECUTED, EXECUTED, '1'])
    expect([await redis.mget('n', 'script'), await redis.llen('list')]).toEqual([['1', '1'], 1])
  })

  it('retries what was not executed, and keeps the delayed original from running', async () => {
    const redis = await stage.client({ protocol })
    const answers = await stage.delayRequests(() => results(Array.from({ length: 300 }, () => redis.incr('n'))))
    expect(answers).toEqual(Array.from({ length: 300 }, (_, i) => i + 1))
    expect(await redis.incr('n')).toBe(301)
    expect(redis.stats().resent).toBeGreaterThanOrEqual(128)
  })
})

describe('after a lost connection', () => {
  it('an executed write is not retryable', async () => {
    const redis = await stage.client()
    const error = await stage.loseReplies(() => redis.incr('n').catch((error) => error))
    expect(error).toMatchObject({ code: 'REPLY_LOST', outcome: 'executed', retryable: false })
  })

  it('each command of a pipeline has its own result', async () => {
    const redis = await stage.client()
    const pipeline = () => piped(redis.pipeline().set('a', 1).incr('n').get('n'))
    expect(await stage.loseReplies(pipeline)).toEqual(['OK', EXECUTED, '1'])
    expect(await stage.delayRequests(pipeline)).toEqual(['OK', 2, '2'])
    expect(await redis.get('n')).toBe('2')
  })

  it('a transaction has run once', async () => {
    const redis = await stage.client()
    const transaction = () => redis.multi().incr('n').incr('n')
    expect(await stage.loseReplies(() => result(transaction().exec()))).toBe(EXECUTED)
    expect(await stage.delayRequests(() => piped(transaction()))).toEqual([3, 4])
    expect(await redis.get('n')).toBe('4')
  })

  it('a transaction of single commands has run once', async () => {
    const redis = await stage.client()
    const begin = async () => [await redis.multi({ pipeline: false }), await redis.incr('n')]
    expect(await begin()).toEqual(['OK', 'QUEUED'])
    expect(await stage.loseReplies(() => result(redis.exec()))).toBe(EXECUTED)
    await begin()
    expect(await stage.delayRequests(() => redis.exec())).toEqual([[null, 2]])
    expect(await redis.get('n')).toBe('2')
  })

  it('a watched transaction has run once, or replies null', async () => {
    const redis = await stage.client()
    await redis.watch('n')
    await redis.get('n')
    expect(await stage.loseReplies(() => result(redis.multi().incr('n').exec()))).toBe(EXECUTED)
    await redis.watch('n')
    await redis.get('n')
    expect(await stage.delayRequests(() => redis.multi().incr('n').exec())).toBeNull()
    expect(await redis.incr('n')).toBe(2)
  })

  it('a delayed reset of the marker lets no write run', async () => {
    const redis = await stage.client()
    await redis.select(0)
    expect(await stage.delayRequests(() => redis.incr('n'), 'zscore')).toBe(1)
    expect(await redis.incr('n')).toBe(2)
  })

  it('a defined script has run once, also where the server has lost its source', async () => {
    const redis = await stage.client({ scripts: { bump: { lua: INCREMENT, numberOfKeys: 1 } } })
    const bump = () => result(Reflect.get(redis, 'bump').call(redis, 'n'))
    expect(await stage.loseReplies(bump)).toBe(EXECUTED)
    expect(await stage.delayRequests(bump)).toBe(2)
    await stage.ask('SCRIPT', 'FLUSH')
    expect(await bump()).toBe(3)
  })

  it('a write has run once in the selected database, under keyPrefix', async () => {
    const redis = await stage.client({ keyPrefix: 'app:', db: 1 })
    await redis.select(2)
    await redis.set('other', 1)
    expect(await stage.loseReplies(() => result(redis.incr('n')))).toBe(EXECUTED)
    expect(await stage.delayRequests(() => redis.incr('n'))).toBe(2)
    expect((await redis.keys('*')).sort()).toEqual([
      'app:n',
      'app:other',
      expect.stringMatching(/^app:switchmaster:once:/),
    ])
  })

  it('the database that an executed transaction has selected stays selected', async () => {
    const redis = await stage.client()
    const answers = await stage.loseReplies(() => results([redis.multi().incr('n').select(3).exec(), redis.incr('n')]))
    expect(answers).toEqual([EXECUTED, 1])
    expect(await redis.client('INFO')).toContain('db=3')
    expect(await stage.ask('GET', 'n')).toBe('1')
  })

  it('a blocking pop goes on waiting, or says that it has taken an element', async () => {
    const redis = await stage.client()
    const blocked = () =>
      stage.until('the pop to block', async () => /blocked_clients:1/.test(String(await stage.ask('INFO', 'clients'))))
    const popped = redis.blpop('list', 0)
    await blocked()
    stage.relay.cut()
    await stage.until('the retry', () => redis.stats().resent === 1)
    await stage.ask('RPUSH', 'list', 'a', 'b', 'c')
    expect(await popped).toEqual(['list', 'a'])
    const taken = () => stage.until('the pop', async () => (await stage.ask('LLEN', 'list')) === 1)
    expect(await stage.loseReplies(() => result(redis.blpop('list', 0)), { batches: 0, meanwhile: taken })).toBe(
      EXECUTED,
    )
    expect(await redis.lrange('list', 0, -1)).toEqual(['c'])
  })

  it('a write between WATCH and MULTI is uncertain, and is not repeated', async () => {
    const redis = await stage.client()
    await redis.watch('key')
    await redis.get('key')
    const written = () => stage.until('the write', () => stage.ask('GET', 'n'))
    expect(await stage.loseReplies(() => result(redis.incr('n')), { batches: 0, meanwhile: written })).toBe(UNKNOWN)
    expect(await redis.get('n')).toBe('1')
  })

  it('a duplicate and a connection of the pool have markers of their own', async () => {
    const redis = await stage.client()
    const duplicate = stage.adopt(redis.duplicate())
    await using pool = createPool({ ...stage.options(), pool: { max: 1 } })
    await Promise.all([duplicate.set('a', 1), pool.use((client) => client.set('a', 1))])
    expect(await stage.markers()).toHaveLength(3)
    const issue = () => results([redis.incr('n'), duplicate.incr('n'), pool.use((client) => client.incr('n'))])
    expect(await stage.loseReplies(issue, { batches: 3 })).toEqual([EXECUTED, EXECUTED, EXECUTED])
    expect(await redis.get('n')).toBe('3')
  })

  it('a missing marker leaves the outcome unknown, whether or not the write has run', async () => {
    const redis = await stage.client()
    const evict = async () => stage.ask('DEL', ...(await stage.markers()))
    const issue = () => results([redis.incr('n'), redis.set('a', 1)])
    expect(await stage.loseReplies(issue, { meanwhile: evict })).toEqual([UNKNOWN, UNKNOWN])
    await evict()
    expect(await stage.delayRequests(issue)).toEqual([UNKNOWN, UNKNOWN])
    expect(await redis.incr('n')).toBe(2)
  })

  it('a command that ends every connection is given up', async () => {
    const redis = await stage.client({ maxRetriesPerRequest: 2, retryStrategy: () => 1 })
    await stage.ask('CONFIG', 'SET', 'client-query-buffer-limit', '1mb')
    expect(await result(redis.set('a', 'x'.repeat(3e6)))).toBe(UNKNOWN)
    expect(await redis.incr('n')).toBe(1)
  })
})
