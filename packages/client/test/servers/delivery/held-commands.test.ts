import { type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor } from '../support.js'
import { holdFailover, PATIENT, ready } from './staged.js'

const READ_DERIVED = "return redis.call('get', KEYS[1] .. ':1')"
const WRITE_DERIVED = "return redis.call('set', KEYS[1] .. ':1', 'new')"

let cluster: LocalCluster
let hasReadOnlyVariants: boolean
beforeAll(async () => {
  cluster = await startLocal({ replicas: 2, sentinels: 3 })
  const [info] = (await cluster.command(cluster.master, 'COMMAND', 'INFO', 'eval_ro')) as unknown[]
  hasReadOnlyVariants = info !== null
})
afterAll(() => cluster?.close())

type Hold = (redis: Redis, meanwhile: () => Promise<void>) => Promise<void>

const failover: Hold = (redis, meanwhile) => holdFailover(cluster, redis, meanwhile)

const refusal: Hold = async (redis, meanwhile) => {
  await cluster.command(cluster.master, 'CONFIG', 'SET', 'min-replicas-to-write', 3)
  const refused = redis.incr('refused')
  await redis.get('other')
  await meanwhile()
  await cluster.command(cluster.master, 'CONFIG', 'SET', 'min-replicas-to-write', 0)
  await refused
}

describe.each<[string, Hold, Options]>([
  ['a refusal', refusal, {}],
  ['a refusal with durable', refusal, { durable: true }],
  ['a failover', failover, {}],
])('during %s', (name, hold, options) => {
  const client = async (): Promise<Redis> => {
    await ready(cluster)
    const redis = new Redis(optionsFor(cluster, { failover: PATIENT, keyPrefix: name, ...options }))
    errorsOf(redis)
    await redis.ping()
    return redis
  }

  it('a read sees the writes before it, even if one of the two does not name the key', async (ctx) => {
    if (!hasReadOnlyVariants) ctx.skip('needs Redis 7')
    await using redis = await client()
    await redis.rpush('users', 1)
    const writes: Array<Promise<unknown>> = []
    const reads: Array<Promise<unknown>> = []
    await hold(redis, async () => {
      writes.push(redis.set('users:1', 'new'))
      reads.push(redis.sort_ro('users', 'GET', 'users:*'), redis.eval_ro(READ_DERIVED, 1, 'users'))
      const independent = redis.eval_ro("return redis.call('llen', KEYS[1])", 1, 'users')
      writes.push(redis.eval(WRITE_DERIVED, 1, 'orders'))
      reads.push(redis.get('orders:1'))
      expect(await independent).toBe(1)
    })
    await Promise.all(writes)
    expect(await Promise.all(reads)).toEqual([['new'], 'new', 'new'])
  })

  it('a pipeline that is executed again sends its new commands', async () => {
    await using redis = await client()
    const pipeline = redis.pipeline().set('first', 'text').incr('first')
    await pipeline.exec()
    await hold(redis, async () => void pipeline.incr('second').exec())
    expect(await redis.get('second')).toBe('1')
  })
})

it('a pipeline that is executed again and refused is retried with its new commands', async () => {
  await ready(cluster)
  await using redis = new Redis(optionsFor(cluster, { failover: PATIENT }))
  const pipeline = redis.pipeline().set('first', 'text')
  await pipeline.exec()
  await cluster.command(cluster.master, 'CONFIG', 'SET', 'min-replicas-to-write', 3)
  void pipeline.incr('second').exec()
  await refusal(redis, async () => {})
  expect(await redis.get('second')).toBe('1')
})

it('durable() keeps the arguments of the call while the main connection is blocked', async () => {
  await ready(cluster)
  await using redis = new Redis(optionsFor(cluster))
  await redis.ping()
  const popped = redis.blpop('wake', 0)
  const durable = redis.durable({ replicas: 1, timeoutMs: 10_000 })
  const fields = { bytes: Buffer.alloc(1), text: '' }
  const writes = ['a', 'b'].map((letter) => {
    fields.bytes.fill(letter)
    fields.text = letter
    return durable.hset(letter, fields)
  })
  await Promise.all([...writes, durable.rpush('wake', 1), popped])
  expect(await redis.hgetall('a')).toEqual({ bytes: 'a', text: 'a' })
})
