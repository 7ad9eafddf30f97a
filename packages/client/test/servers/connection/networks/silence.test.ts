import { once } from 'node:events'
import { type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { until } from '../../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../../e2e/src/index.js'
import { rulesOf } from '../../credentials/acl-page.js'
import { Relays } from '../../relay.js'
import { connectionsOf, errorsOf, next, optionsFor } from '../../support.js'

const timing = { heartbeatIntervalMs: 100, silenceTimeoutMs: 600 }
const USERS: Record<string, Options> = {
  'with CLIENT LIST': {},
  'without CLIENT LIST': { username: 'shop', password: 'secret' },
}

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 60_000 })
  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'shop', ...rulesOf('shop', 'redis shop ~* CHANNELS'))
})
afterAll(() => cluster?.close())

let count = 0
const behindProxy = async (options: Options, bytesPerMs = Number.POSITIVE_INFINITY) => {
  const relays = await Relays.before(cluster)
  const relay = Object.assign(relays.of(cluster.master), { bytesPerMs })
  const key = `key-${count++}`
  const redis = new Redis(optionsFor(cluster, { natMap: relays.natMap, timing, connectionName: key, ...options }))
  const seen = errorsOf(redis)
  await next(redis, 'ready')
  redis.on('close', () => seen.push('close'))
  const blocked = () =>
    until(async () => (await connectionsOf(cluster, cluster.master)).find((c) => c.name === key && c.flags === 'b'), {
      timeoutMs: 5000,
      what: 'the connection to block',
    })
  const dispose = async () => {
    redis.disconnect()
    await relays[Symbol.asyncDispose]()
  }
  return { redis, relay, key, seen, blocked, [Symbol.asyncDispose]: dispose }
}

type Stage = Awaited<ReturnType<typeof behindProxy>>

const WAITS: Record<string, [Options, (stage: Stage) => Promise<unknown>]> = {
  'an idle client': [{}, async () => {}],
  'an idle durable client': [{ durable: true }, ({ redis, key }) => redis.set(key, 1)],
  'a subscriber': [{}, ({ redis, key }) => redis.subscribe(key)],
  'a RESP2 subscriber': [{ protocol: 2 }, ({ redis, key }) => redis.subscribe(key)],
  'a client inside MULTI': [{}, ({ redis }) => redis.multi({ pipeline: false })],
  'a pop without a timeout': [{}, ({ redis, key, blocked }) => Promise.race([redis.blpop(key, 0), blocked()])],
}

describe.concurrent('a connection whose far side has gone is replaced', () => {
  const rows = Object.keys(USERS).flatMap((user) => Object.keys(WAITS).map((wait) => [wait, user] as const))

  it.each(rows)('%s, %s', async (wait, user) => {
    const [options, begin] = WAITS[wait] as (typeof WAITS)[string]
    await using stage = await behindProxy({ ...USERS[user], ...options })
    await begin(stage)
    await stage.relay.delay().release()
    await next(stage.redis, 'ready', 10_000)
    expect(stage.seen).toEqual(['close'])
  })

  it('a durable client whose writes keep timing out', async () => {
    await using stage = await behindProxy({ durable: true, commandTimeout: 50 })
    await stage.relay.delay().release()
    const writing = setInterval(() => stage.redis.set(stage.key, 1).catch(() => {}), 10)
    await next(stage.redis, 'close', 10_000).finally(() => clearInterval(writing))
    expect(stage.seen).toEqual(['close'])
  })

  it('a monitor', async () => {
    await using stage = await behindProxy({})
    const monitor = await stage.redis.monitor()
    await stage.relay.delay().release()
    await expect(next(monitor, 'monitoring', 10_000).finally(() => monitor.disconnect())).resolves.toBeUndefined()
  })

  it('a pop that the server still blocks', async () => {
    await using stage = await behindProxy({})
    stage.redis.blpop(stage.key, 0).catch(() => {})
    await stage.blocked()
    stage.relay.delay()
    await next(stage.redis, 'ready', 10_000)
    expect(stage.seen).toEqual(['close'])
  })
})

describe.each(Object.keys(USERS))('a connection that works is kept, %s', (user) => {
  const options = USERS[user] as Options

  it.concurrent('while it blocks, with one more connection for all its checks', async () => {
    await using stage = await behindProxy({ ...options, failover: { reportLoss: false } })
    expect(await stage.redis.blpop(stage.key, 2.5)).toBeNull()
    expect(await stage.redis.echo('next')).toBe('next')
    expect(stage.relay.sent.split('*0\r\n').length).toBeGreaterThan(2)
    expect({ seen: stage.seen, connections: stage.relay.passed }).toEqual({ seen: [], connections: 2 })
  })

  it.concurrent('while it is idle inside MULTI, without a trace in the transaction', async () => {
    await using stage = await behindProxy(options)
    await stage.redis.multi({ pipeline: false })
    await stage.redis.incr(stage.key)
    await until(() => stage.relay.sent.split('*0\r\n').length > 2 || undefined, { timeoutMs: 9000, what: 'two checks' })
    expect(await stage.redis.exec()).toEqual([[null, 1]])
    expect(stage.seen).toEqual([])
  })

  it.concurrent.each([false, true])('during a slow upload, durable: %s', async (durable) => {
    await using stage = await behindProxy({ ...options, durable }, 4000)
    expect(await stage.redis.multi().rpush(stage.key, Buffer.alloc(10e6, 97)).exec()).toEqual([[null, 1]])
    expect(stage.seen).toEqual([])
  })
})

it.each(['WRITE', 'ALL'])('a connection that works is kept during CLIENT PAUSE %s, for each user', async (mode) => {
  await using withList = await behindProxy(USERS['with CLIENT LIST'] as Options)
  await using withoutList = await behindProxy(USERS['without CLIENT LIST'] as Options)
  await cluster.command(cluster.master, 'CLIENT', 'PAUSE', 2000, mode)
  const replies = [withList, withoutList].map(({ redis, key }) => Promise.race([redis.incr(key), once(redis, 'close')]))
  expect(await Promise.all(replies)).toEqual([1, 1])
})
