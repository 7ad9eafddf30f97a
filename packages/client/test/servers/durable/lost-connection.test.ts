import { createHash } from 'node:crypto'
import { createPool, type Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { EXECUTED, MANY_VALUES, piped, result, results, Stage, UNKNOWN } from './stage.js'

let stage: Stage
beforeAll(async () => {
  stage = await Stage.start(1)
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

const INCREMENT = "return redis.call('INCR', KEYS[1])"

const shaOf = (lua: string) => createHash('sha1').update(lua).digest('hex')

const largeTransaction = (redis: Redis) =>
  redis
    .multi()
    .incr('n')
    .rpush('list', ...MANY_VALUES)

/** The client reads that the first batch has failed, and the connection is lost before the other replies. */
const loseAfterFailedBatch = async (issue: () => Array<Promise<unknown>>): Promise<unknown[]> => {
  const { relay } = stage
  await stage.ask('SCRIPT', 'FLUSH')
  relay.sent = ''
  relay.deafenAfter(/-NOSCRIPT .*\r\n/)
  const answers = results(issue())
  await stage.until('the client to reset its marker', () => relay.sent.includes('zscore'))
  relay.cut()
  relay.hear()
  return answers
}

describe.each([2, 3] as const)("resend: 'once' on RESP%i", (protocol) => {
  it('does not repeat what was executed, and has its replies', async () => {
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
    expect(answers).toEqual(['OK', 'OK', 'OK', 'OK', 1, 1, 1, '1'])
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
  it('an executed write whose reply cannot be stored is not retryable', async () => {
    const redis = await stage.client()
    const error = await stage.loseReplies(() => redis.rpush('list', ...MANY_VALUES).catch((error) => error))
    expect(error).toMatchObject({ code: 'REPLY_LOST', outcome: 'executed', retryable: false })
  })

  it('each command of a pipeline has its own result', async () => {
    const redis = await stage.client()
    const pipeline = () => piped(redis.pipeline().set('a', 1).incr('n').get('n'))
    expect(await stage.loseReplies(pipeline)).toEqual(['OK', 1, '1'])
    expect(await stage.delayRequests(pipeline)).toEqual(['OK', 2, '2'])
    expect(await redis.get('n')).toBe('2')
  })

  it('a transaction has run once', async () => {
    const redis = await stage.client()
    const transaction = () => redis.multi().incr('n').incr('n')
    expect(await stage.loseReplies(() => piped(transaction()))).toEqual([1, 2])
    expect(await stage.delayRequests(() => piped(transaction()))).toEqual([3, 4])
    expect(await redis.get('n')).toBe('4')
  })

  it('a transaction of single commands has run once', async () => {
    const redis = await stage.client()
    const begin = async () => [await redis.multi({ pipeline: false }), await redis.incr('n')]
    expect(await begin()).toEqual(['OK', 'QUEUED'])
    expect(await stage.loseReplies(() => result(redis.exec()))).toEqual([[null, 1]])
    await begin()
    expect(await stage.delayRequests(() => redis.exec())).toEqual([[null, 2]])
    expect(await redis.get('n')).toBe('2')
  })

  it('a watched transaction has run once, or replies null', async () => {
    const redis = await stage.client()
    await redis.watch('n')
    await redis.get('n')
    expect(await stage.loseReplies(() => piped(redis.multi().incr('n')))).toEqual([1])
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

  it('a delayed reset of the marker does not abort a later transaction', async () => {
    const redis = await stage.client()
    await redis.select(0)
    const watched = async () => [await redis.incr('n'), await redis.watch('n'), await redis.get('n')]
    await stage.delayRequests(watched, 'zscore')
    expect(await piped(redis.multi().incr('n'))).toEqual([2])
  })

  it('a defined script has run once, also where the server has lost its source', async () => {
    const redis = await stage.client({ scripts: { bump: { lua: INCREMENT, numberOfKeys: 1 } } })
    const bump = () => result(Reflect.get(redis, 'bump').call(redis, 'n'))
    expect(await stage.loseReplies(bump)).toBe(1)
    expect(await stage.delayRequests(bump)).toBe(2)
    await stage.ask('SCRIPT', 'FLUSH')
    expect(await bump()).toBe(3)
  })

  it.each([{}, { durable: true }])(
    'the writes around a transaction behind a failed batch run once with %j',
    async (options) => {
      const redis = await stage.client(options)
      await redis.incr('n')
      const answers = await loseAfterFailedBatch(() => [
        redis.incr('n'),
        piped(largeTransaction(redis)),
        redis.incr('n'),
      ])
      expect(answers).toEqual([2, [3, 7000], 4])
    },
  )

  it('a read behind a failed batch does not move the marker past the writes behind it', async () => {
    const redis = await stage.client()
    await redis.incr('n')
    const [marker = ''] = await stage.markers()
    const position = async () => Number(await stage.ask('ZSCORE', marker, 'd'))
    const before = await position()
    const answers = await loseAfterFailedBatch(() => [
      redis.incr('n'),
      redis.get('k'),
      redis.set('k', 'v'),
      piped(largeTransaction(redis)),
    ])
    expect(answers).toEqual([2, null, 'OK', [3, 7000]])
    await redis.incr('n')
    // Each of the six commands has taken one position. At another loss, a read with a new one would hide the writes.
    expect(await position()).toBe(before + 6)
  })

  it('a write has run once in the selected database, under keyPrefix', async () => {
    const redis = await stage.client({ keyPrefix: 'app:', db: 1 })
    await redis.select(2)
    await redis.set('other', 1)
    expect(await stage.loseReplies(() => result(redis.incr('n')))).toBe(1)
    expect(await stage.delayRequests(() => redis.incr('n'))).toBe(2)
    expect((await redis.keys('*')).sort()).toEqual(['app:n', 'app:other'])
  })

  it('the database that an executed transaction has selected stays selected', async () => {
    const redis = await stage.client()
    const answers = await stage.loseReplies(() => results([redis.multi().incr('n').select(3).exec(), redis.incr('n')]))
    expect(answers).toEqual([EXECUTED, 1])
    expect(await redis.client('INFO')).toContain('db=3')
    expect(await stage.ask('GET', 'n')).toBe('1')
  })

  it('a blocking pop goes on waiting, or gets the element that it was served', async () => {
    const redis = await stage.client()
    const popped = redis.blpop('list', 0)
    await stage.blocked()
    stage.relay.cut()
    await stage.until('the retry', () => redis.stats().resent === 1)
    await stage.blocked()
    await stage.ask('RPUSH', 'list', 'a')
    expect(await popped).toEqual(['list', 'a'])
    const lost = result(redis.blpop('list', 0))
    await stage.blocked()
    await stage.loseReplies(() => undefined, { batches: 0, meanwhile: () => stage.ask('RPUSH', 'list', 'b', 'c') })
    expect([await lost, await redis.lrange('list', 0, -1)]).toEqual([['list', 'b'], ['c']])
  })

  it('a blocking pop that has found nothing yet goes on to wait', async () => {
    const redis = await stage.client()
    const { popped } = await stage.loseReplies(() => ({ popped: redis.blpop('list', 0) }))
    await stage.blocked()
    await stage.ask('RPUSH', 'list', 'a')
    expect(await popped).toEqual(['list', 'a'])
  })

  it('a write between WATCH and MULTI has run once', async () => {
    const redis = await stage.client()
    await redis.watch('key')
    await redis.get('key')
    const written = () => stage.until('the write', () => stage.ask('GET', 'n'))
    const answer = await stage.loseReplies(() => result(redis.incr('n')), { batches: 0, meanwhile: written })
    const isOld = String(await stage.ask('INFO', 'server')).includes('redis_version:6.')
    expect([answer, await redis.get('n')]).toEqual([isOld ? UNKNOWN : 1, '1'])
  })

  it('a transaction without its EXEC starts over', async () => {
    const redis = await stage.client()
    await Promise.all([redis.multi({ pipeline: false }), redis.incr('n')])
    stage.relay.cut()
    expect(await results([redis.incr('n'), redis.exec()])).toEqual([
      'QUEUED',
      [
        [null, 1],
        [null, 2],
      ],
    ])
  })

  it('commands that change no data are sent again, also from the middle of a pipeline', async () => {
    const redis = await stage.client()
    expect(await stage.delayRequests(() => redis.watch('k'), 'watch')).toBe('OK')
    await redis.unwatch()
    expect(await stage.delayRequests(() => result(redis.blpop('list', -1)), 'blpop')).toBe('ERR')
    const pipeline = () => piped(redis.pipeline().call('config', 'get', 'nothing').script('LOAD', INCREMENT))
    expect(await stage.delayRequests(pipeline, 'config')).toEqual([[], expect.stringMatching(/^\w{40}$/)])
  })

  it('a blocking pop that has timed out replies null', async () => {
    const redis = await stage.client()
    const popped = result(redis.blpop('list', 0.3))
    await stage.blocked()
    await stage.loseReplies(() => undefined, { batches: 1 })
    expect(await popped).toBeNull()
  })

  it('the marker does not count the writes behind a script that was refused on its own', async () => {
    const redis = await stage.client()
    // Each call returns the position of the one before it.
    const lua = "redis.call('INCR', KEYS[2]) return redis.call('ZSCORE', KEYS[1], 'd')"
    const [marker = ''] = await stage.markers()
    const call = () => redis.eval(lua, 2, marker, 'script')
    await call()
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5)
    const answers = results([call(), call(), call()])
    await redis.get('other')
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    const seen = (await answers).map(Number)
    expect(seen).toEqual([...new Set(seen)].sort((a, b) => a - b))
  })

  it('a read does not see a later script that writes a key which it has not declared', async () => {
    const redis = await stage.client()
    const write = (value: string) => redis.eval("return redis.call('set', KEYS[1] .. ':1', ARGV[1])", 1, 'job', value)
    await write('old')
    const { relay } = stage
    relay.deafen()
    const before = await stage.calls('get')
    const answers = results([redis.get('job:1'), write('new')])
    await stage.until('the read', async () => (await stage.calls('get')) > before)
    relay.cut()
    relay.hear()
    expect(await answers).toEqual(['old', 'OK'])
  })

  it.each([
    'set k',
    'incr k 1',
    'get k k',
    'eval return(1) 2 k',
    'eval return(1) -1 k',
    "eval return(redis.call('incr',KEYS[1])) 2 k",
    'fcall f 2 k',
  ])('the malformed %s keeps its error although a later write removes its key', async (line) => {
    const redis = await stage.client()
    await redis.set('k', 1)
    const [name, ...args] = line.split(' ') as [string, ...string[]]
    const { relay } = stage
    relay.deafen()
    const answers = results([redis.call(name, ...args), redis.del('k')])
    await stage.until('the removal', async () => (await stage.ask('EXISTS', 'k')) === 0)
    relay.cut()
    relay.hear()
    expect(await answers).toEqual(['ERR', 1])
  })

  it('a transaction keeps its replies beside commands that a script cannot run', async () => {
    const redis = await stage.client()
    const lua = `${INCREMENT} -- loaded`
    const sha = shaOf(lua)
    const transaction = () =>
      piped(redis.multi().script('LOAD', lua).evalsha(sha, 1, 'n').eval('return 1', 2, 'k').blpop('k', -1))
    expect(await stage.loseReplies(transaction)).toEqual([sha, 1, 'ERR', 'ERR'])
  })

  it('a transaction that names the connection and changes no data runs again', async () => {
    const redis = await stage.client()
    const transaction = () => piped(redis.multi().config('GET', 'nothing').client('SETNAME', 'renamed'))
    expect(await stage.loseReplies(transaction)).toEqual([[], 'OK'])
    stage.relay.cut()
    expect(await redis.client('GETNAME')).toBe('renamed')
  })

  it('a transaction of reads runs again', async () => {
    const redis = await stage.client()
    await redis.set('k', 'v')
    expect(await stage.loseReplies(() => piped(redis.multi().get('k').ttl('k')))).toEqual(['v', -1])
    expect(redis.stats().uncertain).toBe(0)
  })

  it('a read does not see a later write', async () => {
    const redis = await stage.client()
    await redis.hset('h', 'a', 1)
    const issue = () => results([redis.incr('n'), redis.get('n'), redis.incr('n'), redis.hgetall('h'), redis.del('h')])
    expect(await stage.loseReplies(issue)).toEqual([1, '1', 2, { a: '1' }, 1])
  })

  it('a read keeps its reply while the master refuses the marker', async () => {
    const redis = await stage.client({ failover: { fenceTimeoutMs: 30_000 } })
    const refuse = () => stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5)
    const before = await stage.calls('zscore')
    const issue = () => ({ answers: results([redis.get('n'), redis.incr('n')]) })
    const { answers } = await stage.loseReplies(issue, { meanwhile: refuse })
    await stage.until('some attempts', async () => (await stage.calls('zscore')) > before + 3)
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    expect(await answers).toEqual([null, 1])
  })

  it('a durable read of a stream does not see a later entry while the master refuses the marker', async () => {
    const redis = await stage.client({ durable: true })
    const [replica] = stage.cluster.replicas
    await redis.xadd('stream', '1-1', 'field', 'value')
    await stage.cluster.pause(replica)
    const answers = results([redis.xrange('stream', '-', '+'), redis.xadd('stream', '2-1', 'field', 'value')])
    await stage.until('the second entry', async () => (await stage.ask('XLEN', 'stream')) === 2)
    await stage.blocked()
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5)
    const before = await stage.calls('zscore')
    stage.relay.cut()
    await stage.cluster.resume(replica)
    await stage.until('some attempts', async () => (await stage.calls('zscore')) > before + 3)
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    expect(await answers).toEqual([[['1-1', ['field', 'value']]], '2-1'])
  })

  it('a durable read of a stream without a later write does not wait for the marker', async () => {
    const redis = await stage.client({ durable: true })
    const [replica] = stage.cluster.replicas
    await redis.xadd('stream', '1-1', 'field', 'value')
    await stage.cluster.pause(replica)
    await stage.ask('SET', 'unconfirmed', 1)
    const answer = result(redis.xrange('stream', '-', '+'))
    await stage.blocked()
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 5)
    stage.relay.cut()
    await stage.cluster.resume(replica)
    expect(await answer).toEqual([['1-1', ['field', 'value']]])
  })

  it('a script that the server lacks is not called executed', async () => {
    const redis = await stage.client({ scripts: { bump: { lua: INCREMENT, numberOfKeys: 1 } } })
    const bump = () => result(Reflect.get(redis, 'bump').call(redis, 'n'))
    await bump()
    await stage.ask('SCRIPT', 'FLUSH')
    expect(await stage.loseReplies(bump)).toBe(2)
    expect(await stage.loseReplies(() => result(redis.evalsha('0'.repeat(40), 0)))).toBe(UNKNOWN)
  })

  describe.each([
    ['EVAL', (redis, lua) => result(redis.eval(lua, 1, 'other'))],
    ['EVAL in a transaction', (redis, lua) => piped(redis.multi().eval(lua, 1, 'other'))],
    [
      'EVAL behind EVALSHA in a transaction',
      (redis, lua) => piped(redis.multi().evalsha(shaOf(INCREMENT), 1, 'known').eval(lua, 1, 'other')),
    ],
    ['SCRIPT LOAD in a transaction', (redis, lua) => piped(redis.multi().script('LOAD', lua).incr('other'))],
    ['SCRIPT LOAD before a write', (redis, lua) => results([redis.script('LOAD', lua), redis.incr('other')])],
  ] as Array<[string, (redis: Redis, lua: string) => Promise<unknown>]>)(
    'the next master has the script of %s',
    (name, load) => {
      // A new master has an empty script cache.
      const flush = () => stage.ask('SCRIPT', 'FLUSH')
      const callByHash = (redis: Redis, lua: string) => {
        const sha = shaOf(lua)
        return piped(
          redis
            .multi()
            .evalsha(sha, 1, 'n')
            .rpush('list', ...MANY_VALUES),
        )
      }

      it('whose reply was lost', async () => {
        const redis = await stage.client()
        const lua = `${INCREMENT} -- lost ${name}`
        await redis.script('LOAD', INCREMENT)
        await stage.loseReplies(() => load(redis, lua), { meanwhile: flush })
        expect(await callByHash(redis, lua)).toEqual([1, MANY_VALUES.length])
      })

      it('whose reply was waiting for a replica', async () => {
        const redis = await stage.client({ durable: true })
        const lua = `${INCREMENT} -- waiting ${name}`
        await redis.script('LOAD', INCREMENT)
        const [replica] = stage.cluster.replicas
        await redis.set('first', 1)
        await stage.cluster.pause(replica)
        const loaded = Promise.all([redis.incr('first'), load(redis, lua)])
        await stage.until('the write to run', () => stage.ask('GET', 'other'))
        await stage.blocked()
        await flush()
        stage.relay.cut()
        await stage.cluster.resume(replica)
        await loaded
        expect(await callByHash(redis, lua)).toEqual([1, MANY_VALUES.length])
      })
    },
  )

  it('a reply that is too large to store is lost alone', async () => {
    const redis = await stage.client()
    await redis.set('large', 'x'.repeat(2 ** 20))
    expect(await stage.loseReplies(() => results([redis.getdel('large'), redis.incr('n')]))).toEqual([EXECUTED, 1])
  })

  it('a user who may not run scripts gets one warning, and the replies that can be derived', async () => {
    const codes: unknown[] = []
    const collect = (warning: Error & { code?: string }) => codes.push(warning.code)
    process.on('warning', collect)
    const redis = await stage.clientWithout(['-@scripting'])
    const issue = () => results([redis.set('a', 1), redis.incr('n'), redis.get('n')])
    expect(await stage.loseReplies(issue)).toEqual(['OK', EXECUTED, '1'])
    expect(await stage.delayRequests(issue)).toEqual(['OK', 2, '2'])
    process.off('warning', collect)
    expect(codes).toEqual(['SWITCHMASTER_REPLIES_NOT_KEPT'])
  })

  it('a duplicate and a connection of the pool have markers of their own', async () => {
    const redis = await stage.client()
    const duplicate = stage.adopt(redis.duplicate())
    await using pool = createPool({ ...stage.options(), pool: { max: 1 } })
    await Promise.all([duplicate.set('a', 1), pool.use((client) => client.set('a', 1))])
    expect(await stage.markers()).toHaveLength(3)
    const issue = () => results([redis.incr('n'), duplicate.incr('n'), pool.use((client) => client.incr('n'))])
    expect((await stage.loseReplies(issue, { batches: 3 })).sort()).toEqual([1, 2, 3])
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

it('a write that has timed out in one database does not run behind a later write in another', async () => {
  const redis = await stage.client({ commandTimeout: 1000 })
  await redis.incr('n')
  const delay = stage.relay.delay()
  await results([redis.incr('n'), redis.select(1)])
  const reconnected = new Promise((resolve) => redis.once('ready', resolve))
  delay.abandon()
  await reconnected
  await redis.incr('later')
  await delay.release()
  expect(await stage.ask('GET', 'n')).toBe('1')
})

it('a late write does not undo a later one on a full master, which refuses the reset of the marker', async () => {
  const redis = await stage.client()
  await redis.set('k', 'first')
  const delay = stage.relay.delay()
  const late = result(redis.set('k', 'late'))
  await stage.until('the write to be sent', () => delay.held().includes('late'))
  await stage.ask('CONFIG', 'SET', 'maxmemory', 1)
  delay.abandon()
  expect([await late, await redis.del('k')]).toEqual(['OOM unknown', 1])
  await stage.ask('CONFIG', 'SET', 'maxmemory', 0)
  await delay.release()
  expect(await stage.ask('GET', 'k')).toBeNull()
})

it('a SELECT that times out between two connections is not called unexecuted, because it still applies', async () => {
  const redis = await stage.client({ commandTimeout: 200, retryStrategy: () => 600 })
  await redis.set('k', 0)
  const reconnected = new Promise((resolve) => redis.once('ready', resolve))
  const closed = new Promise((resolve) => redis.once('reconnecting', resolve))
  stage.relay.cut()
  await closed
  const { outcome } = await redis.select(1).catch((error) => error)
  await reconnected
  expect([outcome, await redis.get('k')]).toEqual(['unknown', null])
})
