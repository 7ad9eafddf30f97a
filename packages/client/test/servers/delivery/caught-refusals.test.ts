import { createPool, type Options, Redis } from '@switchmaster/client'
import { Redis as IORedis } from 'ioredis'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { atNight } from '../../../../e2e/test/rounds.js'
import { deadPort, errorsOf, optionsFor } from '../support.js'
import { holdFailover, PATIENT, ready } from './staged.js'

const CARELESS = "redis.pcall('incr', KEYS[1]) return 'done'"
const scripts = { careless: { numberOfKeys: 1, lua: CARELESS } }
type WithScript = { careless(key: string): Promise<unknown> }

let cluster: LocalCluster
let isRedis7: boolean
const ask = (name: string, ...args: Array<string | number>) => cluster.command(cluster.master, name, ...args)
const requireReplicas = (count: number) => ask('CONFIG', 'SET', 'min-replicas-to-write', count)
const eventually = (what: string, holds: () => unknown) =>
  until(async () => (await holds()) || undefined, { timeoutMs: 10_000, what, everyMs: 2 })
const waiting = (redis: Redis) => eventually('a wait for replicas', () => redis.stats().waiting?.reason === 'replicas')

const client = (more: Options = {}, servers = cluster): Redis => {
  const redis = new Redis(optionsFor(servers, { failover: PATIENT, scripts, ...more }))
  errorsOf(redis)
  return redis
}

beforeAll(async () => {
  cluster = await startLocal({ replicas: 0, sentinels: 1, downAfterMs: 60_000 })
  isRedis7 = !/redis_version:6/.test(`${await ask('INFO', 'server')}`)
  await ask('ACL', 'SETUSER', 'blind', 'on', '>secret', '~*', '+@all', '-@dangerous')
})
afterAll(() => cluster?.close())
beforeEach(async () => {
  await requireReplicas(0)
  await ask('DEL', 'n')
})

const BLIND = { username: 'blind', password: 'secret', enableReadyCheck: false }

const FORMS: Record<string, (redis: Redis) => Promise<unknown>> = {
  EVAL: (redis) => redis.eval(CARELESS, 1, 'n'),
  'a foreign EVALSHA': async (redis) =>
    redis.evalsha(`${await ask('SCRIPT', 'LOAD', `${CARELESS} -- foreign`)}`, 1, 'n'),
  defineCommand: (redis) => (redis as Redis & WithScript).careless('n'),
  FCALL: (redis) => redis.fcall('careless', 1, 'n'),
  'a pipeline': (redis) => redis.pipeline().get('n').eval(CARELESS, 1, 'n').exec(),
  MULTI: (redis) => redis.multi().get('n').eval(CARELESS, 1, 'n').exec(),
  'MULTI as single commands': async (redis) => {
    await redis.multi({ pipeline: false })
    return Promise.all([redis.eval(CARELESS, 1, 'n'), redis.exec(), redis.ping()])
  },
  'defineCommand in an open MULTI': async (redis) => {
    await redis.multi({ pipeline: false })
    return Promise.all([(redis as Redis & WithScript).careless('n'), redis.exec()])
  },
}

describe('on a master without replicas, a script that catches errors', () => {
  beforeEach(async ({ skip }) => {
    skip(!isRedis7, 'Redis 6.2 lets scripts write without replicas')
    const library = `#!lua name=l\nredis.register_function('careless', function(KEYS) ${CARELESS} end)`
    await ask('FUNCTION', 'LOAD', 'REPLACE', library)
    await requireReplicas(1)
  })

  const expectOneRun = async (redis: Redis, result: Promise<unknown>): Promise<void> => {
    await Promise.race([waiting(redis), result])
    await requireReplicas(0)
    expect(JSON.stringify(await result)).toContain('done')
    expect(await ask('GET', 'n')).toBe('1')
  }

  it.each(Object.entries(FORMS))('waits and runs once: %s', async (_, call) => {
    await using redis = client()
    await expectOneRun(redis, call(redis))
  })

  it('waits on a pool connection of a user without INFO, and lets reads pass', async () => {
    await using pool = createPool(optionsFor(cluster, { failover: PATIENT, ...BLIND }))
    await pool.use(async (redis) => {
      const result = redis.eval(CARELESS, 1, 'n')
      expect(await Promise.all([redis.get('other'), redis.ping()])).toEqual([null, 'PONG'])
      await expectOneRun(redis, result)
    })
  })

  it('rejects at the limit, while scripts that may only read get their replies', async () => {
    await using redis = client({ failover: { fenceTimeoutMs: 50 } })
    expect(await redis.eval("redis.pcall('get', KEYS[1]) return 1", 1, 'n')).toBe(1)
    expect(redis.stats().held).toBe(0)
    const uncertain = { code: 'UNCERTAIN_WRITE' }
    await expect(redis.eval(CARELESS, 1, 'n')).rejects.toMatchObject(uncertain)
    await expect(redis.multi().eval(CARELESS, 1, 'n').exec()).rejects.toMatchObject(uncertain)
    const mixed = await redis.pipeline().incr('n').eval(CARELESS, 1, 'n').exec()
    expect(mixed?.map(([error]) => error)).toMatchObject([{ outcome: 'not-executed' }, uncertain])
    expect(await redis.evalsha(`${await ask('SCRIPT', 'LOAD', 'return 7')}`, 0)).toBe(7)
  })
})

it.each([
  { user: 'with INFO', options: {}, questions: 0 },
  { user: 'without INFO', options: BLIND, questions: 1 },
])('a healthy master gets $questions extra commands from a user $user', async ({ options, questions }) => {
  await using redis = client(options)
  await ask('CONFIG', 'RESETSTAT')
  for (let i = 0; i < 5; i++) await redis.eval(CARELESS, 1, 'n')
  expect(await ask('INFO', 'commandstats')).toContain(`cmdstat_eval:calls=${5 + questions},`)
  expect(redis.stats().held).toBe(0)
})

it('a defined script takes the same place after SCRIPT FLUSH as with ioredis', async () => {
  const run = async (redis: IORedis): Promise<unknown> => {
    const careless = () => (redis as IORedis & WithScript).careless('n')
    await careless()
    await ask('SCRIPT', 'FLUSH')
    await Promise.all([careless(), redis.set('n', 10)]).finally(() => redis.disconnect())
    return ask('GET', 'n')
  }
  const { host, port } = cluster.master
  expect([await run(new IORedis({ host, port, scripts })), await run(client())]).toEqual(['11', '11'])
})

it('before the sentinels miss the last replica, a durable() script rejects and the next script waits', async (ctx) => {
  ctx.skip(!isRedis7, 'Redis 6.2 lets scripts write without replicas')
  await using servers = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 60_000 })
  await ready(servers)
  const [master, replica] = [servers.master, ...servers.replicas]
  await servers.command(master, 'CONFIG', 'SET', 'min-replicas-to-write', 1)
  await using redis = client({}, servers)
  const durable = redis.durable({ replicas: 1, timeoutMs: 20_000 })
  expect(await durable.eval(CARELESS, 1, 'n')).toBe('done')
  await servers.pause(replica)
  const cut = redis.client('KILL', 'TYPE', 'replica')
  const refused = durable.eval(CARELESS, 1, 'n').catch(({ code }) => code)
  await cut
  const probes: Promise<unknown>[] = []
  // The client learns of it from the next sample of the master's offsets.
  await eventually('a held script', () => probes.push(redis.eval(CARELESS, 1, 'later')) && redis.stats().held > 0)
  await servers.resume(replica)
  await Promise.all(probes)
  expect([await refused, await redis.get('n')]).toEqual(['UNCERTAIN_WRITE', '1'])
  expect(await redis.exists('later')).toBe(1)
})

describe('in a failover', () => {
  const start = () => startLocal({ replicas: 1, sentinels: 1, downAfterMs: 60_000 })

  it('a new master gets no write before it accepts them', async () => {
    await using servers = await start()
    await ready(servers)
    await using redis = client({}, servers)
    await redis.ping()
    await using interrupted = client({}, servers)
    await interrupted.multi({ pipeline: false })
    await interrupted.eval(CARELESS, 1, 'queued')
    const [next] = servers.replicas
    await servers.command(next, 'CONFIG', 'SET', 'min-replicas-to-write', 9)
    let results: unknown
    await holdFailover(servers, redis, () => {
      results = Promise.all([redis.incr('n'), redis.eval(CARELESS, 1, 'n'), redis.incr('n'), interrupted.exec()])
    })
    await Promise.all([redis, interrupted].map(waiting))
    await servers.command(next, 'CONFIG', 'SET', 'min-replicas-to-write', 0)
    expect(await results).toEqual([1, 'done', 3, [[null, 'done']]])
    expect(await redis.get('queued')).toBe('1')
    expect(redis.stats().refused).toBe(0)
  })

  it('a paused script that then runs on the demoted master does not succeed', async () => {
    await using servers = await start()
    await ready(servers)
    await using redis = client({ failover: { ...PATIENT, promote: 'confirmed' } }, servers)
    await redis.ping()
    const [old, next] = [servers.master, ...servers.replicas]
    await servers.command(old, 'CLIENT', 'PAUSE', 60_000, 'WRITE')
    const result = redis.eval(CARELESS, 1, 'n').catch(({ code }) => code)
    await servers.failover()
    await eventually('the promotion', async () => `${await servers.command(next, 'ROLE')}`.startsWith('master'))
    await servers.command(old, 'REPLICAOF', next.host, next.port)
    await servers.command(old, 'CLIENT', 'UNPAUSE')
    // On a slow machine, the client has left the old master before the script could start.
    expect(await result).toBe((await redis.get('n')) === null ? 'UNCERTAIN_WRITE' : 'done')
  })

  it('a script behind a paused message runs on the next master of a switchover', async () => {
    await using servers = await start()
    await ready(servers)
    await using redis = client({}, servers)
    let results: unknown
    await redis.switchover({
      onProgress: ({ type }) => {
        if (type === 'paused') results = Promise.all([redis.publish('news', 'x'), redis.eval(CARELESS, 1, 'n')])
      },
    })
    expect([await results, await redis.get('n')]).toEqual([[0, 'done'], '1'])
  })

  it.each(atNight('off'))("a script waits for the next master with fence: '%s'", async (fence) => {
    await using servers = await start()
    await using redis = client({ failover: { ...PATIENT, fence } }, servers)
    await redis.ping()
    const old = servers.master
    let result: unknown
    await holdFailover(servers, redis, async () => {
      await servers.command(old, 'REPLICAOF', '127.0.0.1', await deadPort())
      result = redis.eval(CARELESS, 1, 'n')
    })
    expect([await result, await redis.get('n')]).toEqual(['done', '1'])
  })
})
