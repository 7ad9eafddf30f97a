import type { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { EXECUTED, MANY_VALUES, piped, results, Stage, UNKNOWN } from './stage.js'

let stage: Stage
beforeAll(async () => {
  stage = await Stage.start(1)
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

const largeTransaction = (redis: Redis, key: string) => piped(redis.multi().rpush(key, ...MANY_VALUES))

const passUntilLastMulti = async (delay: ReturnType<Stage['relay']['delay']>, minReplicas: number) => {
  await stage.until('both batches to be sent', () => /behind.*exec/s.test(delay.held()))
  await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', minReplicas)
  delay.passUntil('*1\r\n$5\r\nmulti')
  // The flag x would mean that this ZADD is inside a transaction.
  await stage.until('the check of the link', async () =>
    /flags=[^x ]+ .*cmd=zadd/.test(String(await stage.ask('CLIENT', 'LIST'))),
  )
  await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
}

/** Sends `first` and a transaction behind it, and loses both replies. The master has this setting until the last MULTI. */
const loseBothReplies = async (redis: Redis, first: () => Promise<unknown>, minReplicas: number) => {
  const { relay } = stage
  const delay = relay.delay()
  relay.deafen()
  const answers = results([first(), largeTransaction(redis, 'behind')])
  await passUntilLastMulti(delay, minReplicas)
  await delay.release()
  relay.hear()
  delay.abandon()
  return answers
}

const WRITES = [
  { name: 'SET', issue: (redis: Redis) => redis.set('k', 1), stored: 'OK', unstored: 'OK' },
  { name: 'INCR', issue: (redis: Redis) => redis.incr('k'), stored: 1, unstored: EXECUTED },
  {
    name: 'a transaction',
    issue: (redis: Redis) => largeTransaction(redis, 'k'),
    stored: EXECUTED,
    unstored: EXECUTED,
  },
]

describe.each([
  { hasScripts: true, protocol: 2, durable: true },
  { hasScripts: true, protocol: 3, durable: false },
  { hasScripts: false, protocol: 2, durable: false },
  { hasScripts: false, protocol: 3, durable: true },
] as const)('a write before an executed transaction, with both replies lost: %o', ({ hasScripts, ...options }) => {
  const client = async () => {
    const redis = await stage.clientWithout(hasScripts ? [] : ['-@scripting', '-zremrangebyscore'], options)
    // This leaves a receipt whose name the next transaction reuses.
    await largeTransaction(redis, 'earlier')
    return redis
  }

  it.each(WRITES)('$name does not count as executed if the master has refused it', async ({ issue }) => {
    const redis = await client()
    expect(await loseBothReplies(redis, () => issue(redis), 9)).toEqual([UNKNOWN, EXECUTED])
    expect([await redis.exists('k'), await redis.llen('behind')]).toEqual([0, 7000])
  })

  it.each(WRITES)('$name counts as executed if it has run', async ({ issue, stored, unstored }) => {
    const redis = await client()
    expect(await loseBothReplies(redis, () => issue(redis), 0)).toEqual([hasScripts ? stored : unstored, EXECUTED])
    expect([await redis.exists('k'), await redis.llen('behind')]).toEqual([1, 7000])
  })
})

describe('the receipts of transactions', () => {
  const members = async () => Number(await stage.ask('ZCARD', ...(await stage.markers())))

  it.each(['+@scripting', '-@scripting'])('are dropped after their delivery, with %s', async (rule) => {
    const redis = await stage.clientWithout([rule])
    await Promise.all(['a', 'b', 'c'].map((key) => largeTransaction(redis, key)))
    await expect.poll(members, { timeout: 10_000 }).toBe(2)
  })

  it('do not pile up for a user who cannot drop them, and are not read while nothing fails', async () => {
    const redis = await stage.clientWithout(['-@scripting', '-zremrangebyscore'])
    await redis.incr('n')
    for (let count = 0; count < 10; count++) {
      await redis.watch('n')
      await stage.ask('INCR', 'n')
      expect(await redis.multi().incr('n').exec()).toBeNull()
    }
    await redis.incr('n')
    const reads = await stage.calls('zscore')
    for (let count = 0; count < 100; count++) await redis.incr('n')
    expect([await members(), await stage.calls('zscore')]).toEqual([3, reads])
  })
})

it('no command of an overtaken transaction runs by itself', async () => {
  const redis = await stage.client()
  await redis.incr('n')
  await redis.multi({ pipeline: false })
  const delay = stage.relay.delay()
  const answers = results([redis.incr('k'), redis.exec(), largeTransaction(redis, 'behind')])
  await passUntilLastMulti(delay, 9)
  const passing = setInterval(() => delay.passUntil(''), 2)
  const [, exec] = await answers.finally(() => clearInterval(passing))
  delay.abandon()
  expect([exec, await stage.ask('GET', 'k')]).toEqual(['NOREPLICAS not-executed', null])
})

it('a lost connection is ended before its transaction is retried, because a refused check would let that run late', async () => {
  const redis = await stage.client()
  const id = await redis.client('ID')
  await redis.incr('k')
  const delay = stage.relay.delay()
  const answer = largeTransaction(redis, 'list')
  await stage.until('the transaction to be sent', () => /list.*exec/s.test(delay.held()))
  delay.abandon()
  expect(await answer).toEqual([MANY_VALUES.length])
  expect(await stage.ask('CLIENT', 'LIST', 'ID', id)).toBe('')
})

it('a write that is aborted while it may follow an overtaking transaction has an unknown outcome', async () => {
  const redis = await stage.client()
  await redis.incr('n')
  const [delay, abort] = [stage.relay.delay(), new AbortController()]
  const earlier = results([redis.set('n', 1), largeTransaction(redis, 'behind')])
  const answer = results([redis.abortable(redis.incr('aborted'), abort.signal)])
  await stage.until('the write to be sent', () => delay.held().includes('aborted'))
  const { bytesRead } = redis.stream
  await passUntilLastMulti(delay, 9)
  await stage.until('the refusal to be read', () => redis.stream.bytesRead > bytesRead)
  abort.abort()
  await answer
  await delay.release()
  delay.abandon()
  await earlier
  expect([await answer, await stage.ask('GET', 'aborted')]).toEqual([['ABORTED unknown'], '1'])
})
