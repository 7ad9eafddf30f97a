import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { until } from '../../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../../e2e/src/index.js'
import { Relay } from '../../relay.js'
import { deadPort, errorsOf, next, optionsFor, rejection } from '../../support.js'

setFlagsFromString('--expose-gc')
const gc = runInNewContext('gc')
const usedMb = () => {
  gc()
  const { heapUsed, external } = process.memoryUsage()
  return (heapUsed + external) / 1e6
}

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 60_000 })
})
afterAll(() => cluster?.close())

/** A connected client. `disconnect()` takes its master away, until `restore()`. */
const connected = async (options: Options) => {
  const nowhere = { host: '127.0.0.1', port: await deadPort() }
  const targets = [cluster.master as { host: string; port: number }]
  const door = await Relay.to(targets)
  const natMap = { [`${cluster.master.host}:${cluster.master.port}`]: door.place }
  const redis = new Redis(
    optionsFor(cluster, { natMap, retryStrategy: () => 50, maxRetriesPerRequest: null, ...options }),
  )
  errorsOf(redis)
  await next(redis, 'ready')
  return {
    redis,
    async disconnect() {
      targets[0] = nowhere
      door.cut()
      await next(redis, 'reconnecting')
    },
    restore() {
      targets[0] = cluster.master
    },
    async [Symbol.asyncDispose]() {
      redis.disconnect()
      await door[Symbol.asyncDispose]()
    },
  }
}

const direct = async (options: Options) => {
  const redis = new Redis(optionsFor(cluster, options))
  await next(redis, 'ready')
  await until(() => redis.set('warm', 1).catch(() => undefined), { timeoutMs: 5000, what: 'the first write' })
  return redis
}

const frozen = async () => {
  await cluster.pause(cluster.master)
  return { [Symbol.asyncDispose]: () => cluster.resume(cluster.master) }
}

const MODES: Array<[string, Options]> = [
  ['default', {}],
  ['caching', { cache: true }],
  ['durable', { durable: true }],
]

describe.each(MODES)('a %s client', (mode, options) => {
  const timedOut = (outcome: string) => ({ message: 'Command timed out', code: 'COMMAND_TIMEOUT', outcome })

  it('tells of a timeout whether the command can still run', async () => {
    await using client = await connected({ ...options, commandTimeout: 300 })
    const { redis } = client
    await until(() => redis.del(`n:${mode}`).catch(() => undefined), { timeoutMs: 5000, what: 'the first write' })
    {
      await using _ = await frozen()
      expect(await rejection(redis.incr(`sent:${mode}`))).toMatchObject(timedOut('unknown'))
    }
    await client.disconnect()
    const [single, pipelined] = await Promise.all([
      rejection(redis.incr(`n:${mode}`)),
      redis.pipeline().incr(`n:${mode}`).incr(`n:${mode}`).exec(),
    ])
    const errors = [single, ...(pipelined ?? []).map(([error]) => error)]
    expect(errors).toMatchObject(Array(3).fill(timedOut('not-executed')))
    client.restore()
    await next(redis, 'ready')
    expect(await redis.get(`n:${mode}`)).toBeNull()
  })

  /** Issues 100 MB of writes that all time out, and waits until less than a fifth of that is in use. */
  const expectFreed = async (redis: Redis) => {
    const before = usedMb()
    const value = () => Buffer.alloc(100_000, 97).toString()
    const writes = [
      (key: string) => redis.set(key, value()),
      (key: string) => redis.pipeline().set(key, value()).exec(),
      (key: string) => redis.multi().set(key, value()).exec(),
      (key: string) => redis.eval("return redis.call('SET', KEYS[1], ARGV[1])", 1, key, value()),
    ]
    const write = (i: number) => writes[i % writes.length]?.(`big:${i}`)
    await Promise.allSettled(Array.from({ length: 1000 }, (_, i) => write(i)))
    const kept = () => usedMb() - before
    await until(() => kept() < 20 || undefined, { timeoutMs: 5000, what: 'free memory', explain: () => `${kept()} MB` })
  }

  it('frees the writes that time out without a connection', async () => {
    await using client = await connected({ ...options, commandTimeout: 300, failover: { maxHeldBytes: 1e9 } })
    await client.disconnect()
    await expectFreed(client.redis)
  })

  it('frees the writes that time out on a frozen master, and matches the later replies', async () => {
    await using redis = await direct({ ...options, commandTimeout: 500 })
    {
      await using _ = await frozen()
      await expectFreed(redis)
    }
    expect(await until(() => redis.echo('mine').catch(() => undefined), { timeoutMs: 9000, what: 'a reply' })).toBe(
      'mine',
    )
    const lengths = await Promise.all(Array.from({ length: 1000 }, (_, i) => redis.strlen(`big:${i}`)))
    expect(lengths.filter((length) => length !== 0 && length !== 100_000)).toEqual([])
  })
})

it('the limits on held commands cover the offline queue, and a pipeline is queued whole or not at all', async () => {
  await using client = await connected({ failover: { maxHeldCommands: 3 } })
  const { redis } = client
  await client.disconnect()
  const accepted = [redis.rpush('list', 1), redis.rpush('list', 2)]
  const pipelined = await redis.pipeline().select(1).rpush('list', 'x').rpush('list', 'y').exec()
  accepted.push(redis.rpush('list', 3))
  const errors = [...(pipelined ?? []).map(([error]) => error), await rejection(redis.rpush('list', 'z'))]
  expect(errors).toMatchObject(Array(4).fill({ code: 'HELD_TOO_MUCH', outcome: 'not-executed' }))
  client.restore()
  expect(await Promise.all(accepted)).toEqual([1, 2, 3])
  expect(await redis.lrange('list', 0, -1)).toEqual(['1', '2', '3'])
})

it('a bulk load before the first connection has no limit', async () => {
  await using redis = new Redis(optionsFor(cluster, { failover: { maxHeldCommands: 3, maxHeldBytes: 10 } }))
  const replies = await Promise.all(Array.from({ length: 100 }, () => redis.incr('bulk')))
  expect(replies.at(-1)).toBe(100)
})

it('the check of a connection keeps no command that has its reply', async () => {
  await using redis = await direct({})
  const before = usedMb()
  await cluster.command(cluster.master, 'CLIENT', 'PAUSE', 1100, 'ALL')
  // The values must not be in this function's own frame.
  const write = async () => {
    const transaction = redis.multi()
    for (let i = 0; i < 300; i++) transaction.set('large', `${i}`.padEnd(100_000))
    await transaction.exec()
  }
  await write()
  await redis.del('large')
  expect(usedMb() - before).toBeLessThan(15)
})
