import { type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { until } from '../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../e2e/src/index.js'
import { Relays } from './relay.js'
import { connectionsOf, errorsOf, optionsFor, within } from './support.js'

/** The copy that the client builds on. */
const IORedis = Object.getPrototypeOf(Object.getPrototypeOf(Redis))

type Legacy = Options & { replyMapping?: 'legacy' }

const DURABLE = { replicas: 1, timeoutMs: 5000 }

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 30_000 })
})
afterAll(() => cluster?.close())

const deep = <T extends object>(target: T): T =>
  new Proxy(target, {
    get: (object, name, receiver) => {
      const value = Reflect.get(object, name, receiver)
      return value?.constructor === Object ? deep(value) : value
    },
  })

describe.each<[string, (redis: Redis) => Redis]>([
  ['a transparent Proxy', (redis) => new Proxy(redis, {})],
  ['a lazy singleton', (redis) => new Proxy({} as Redis, { get: (_, name) => Reflect.get(redis, name) })],
  ['a reactive Proxy', deep],
])('behind %s', (_, wrap) => {
  it.each<Options>([{}, { cache: {}, durable: { replicas: 1 }, readFrom: 'masterPreferred' }])(
    'every method works with %j',
    async (options) => {
      const redis = wrap(new Redis(optionsFor(cluster, { ...options, lazyConnect: true })))
      await redis.connect()
      expect(await redis.set('proxied', '1')).toBe('OK')
      expect(await redis.multi().incr('proxied').exec()).toEqual([[null, 2]])
      expect(await redis.pipeline().get('proxied').exec()).toEqual([[null, '2']])
      expect(await redis.with({ resend: 'none' }).get('proxied')).toBe('2')
      expect(await redis.durable(DURABLE).incr('proxied')).toBe(3)
      expect(await redis.from('replica').get('proxied')).toBe('3')
      expect(await redis.abortable(redis.get('proxied'), new AbortController().signal)).toBe('3')
      expect((await redis.scanStream({ match: 'proxied' }).toArray()).flat()).toEqual(['proxied'])
      expect([redis.topology.masterName, redis.stats().held, redis.autoPipelineQueueSize]).toEqual(['mymaster', 0, 0])
      await using duplicate = redis.duplicate()
      expect(await duplicate.get('proxied')).toBe('3')
      await redis.close()
      expect(redis.status).toBe('end')
    },
  )
})

describe('the duplicate of a subclass', () => {
  const databaseOf = async (redis: Redis) => /db=(\d+)/.exec(String(await redis.client('INFO')))?.[1]

  it('keeps the class and its fields, and gets the override although the constructor ignores it', async () => {
    class Fixed extends Redis {
      readonly label = 'fixed'
      constructor() {
        super(optionsFor(cluster) as Legacy)
      }
    }
    await using redis = new Fixed()
    await using duplicate = redis.duplicate({ db: 3 })
    expect(duplicate).toBeInstanceOf(Fixed)
    expect([(duplicate as Fixed).label, await databaseOf(duplicate)]).toEqual(['fixed', '3'])
  })

  it('does not get the changes of the constructor a second time', async () => {
    class Prefixed extends Redis {
      constructor(options: Legacy) {
        super({ ...options, keyPrefix: `${options.keyPrefix ?? ''}app:` })
      }
    }
    await using redis = new Prefixed(optionsFor(cluster) as Legacy)
    await using duplicate = redis.duplicate()
    expect([duplicate.constructor, duplicate.options.keyPrefix]).toEqual([Prefixed, 'app:'])
  })

  it.each(['before', 'after'])('is a plain client if the constructor throws %s super()', async (when) => {
    class Injected extends Redis {
      constructor(settings: { get(): Legacy }) {
        super(when === 'before' ? settings.get() : (optionsFor(cluster, { connectionName: when }) as Legacy))
        settings.get()
      }
    }
    await using redis = new Injected({ get: () => optionsFor(cluster, { connectionName: when }) as Legacy })
    await using duplicate = redis.duplicate({ db: 2 })
    expect([duplicate.constructor, await databaseOf(duplicate), await redis.ping()]).toEqual([Redis, '2', 'PONG'])
    expect((await connectionsOf(cluster, cluster.master)).filter(({ name }) => name === when)).toHaveLength(2)
    expect(await redis.durable(DURABLE).set('subclass', when)).toBe('OK')
  })

  it('can be made in the constructor itself', async () => {
    class Pair extends Redis {
      readonly subscriber: Redis = this.duplicate()
    }
    await using redis = new Pair(optionsFor(cluster, { connectionName: 'pair' }) as Legacy)
    await using subscriber = redis.subscriber
    await Promise.all([redis.ping(), subscriber.ping()])
    expect((await connectionsOf(cluster, cluster.master)).filter(({ name }) => name === 'pair')).toHaveLength(2)
  })
})

it("a tracer that wraps sendCommand() sees only the application's commands", async () => {
  const timing = { heartbeatIntervalMs: 20 }
  await using redis = new Redis(optionsFor(cluster, { cache: {}, timing }))
  await redis.set('traced', '0')
  using tracer = vi.spyOn(IORedis.prototype, 'sendCommand')
  const pings = async () =>
    /cmdstat_ping:calls=(\d+)/.exec(String(await cluster.command(cluster.master, 'INFO', 'all')))?.[1]
  await redis.durable(DURABLE).incr('traced')
  await redis.from('replica').strlen('traced')
  await redis.get('traced')
  await redis.xread('BLOCK', 1, 'STREAMS', 'no-stream', '$')
  const before = Number(await pings())
  await until(async () => Number(await pings()) > before + 3 || undefined, { timeoutMs: 5000, what: 'heartbeats' })
  const ours = tracer.mock.calls.filter((_, i) => isOurs(tracer.mock.contexts[i]))
  expect(new Set(ours.map(([command]) => (command as { name: string }).name))).toEqual(
    new Set(['incr', 'strlen', 'get', 'xread']),
  )
})

it("a tracer on the client's class does not see the connection that durable() opens", async () => {
  await using redis = new Redis(optionsFor(cluster))
  await redis.ping()
  using tracer = vi.spyOn(Object.getPrototypeOf(Redis.prototype), 'sendCommand')
  await redis.durable(DURABLE).incr('traced')
  expect(tracer.mock.calls.map(([command]) => (command as { name: string }).name)).toEqual(['incr'])
})

/** The harness talks to the servers through plain clients of the same ioredis. */
const isOurs = (client: unknown): boolean => Object.getPrototypeOf(client) !== IORedis.prototype

it.each<Options>([{}, { enableAutoPipelining: true }, { cache: {}, durable: { replicas: 1 } }])(
  'fake timers do not hold up a client with %j',
  async (options) => {
    const realImmediate = setImmediate
    await using redis = new Redis(optionsFor(cluster, options))
    await redis.ping()
    vi.useFakeTimers()
    const work = (async () => {
      for (let turns = 0; turns < 8; turns++) {
        await using duplicate = redis.duplicate()
        const written = duplicate.set('faked', turns)
        for (let turn = 0; turn < turns; turn++) await new Promise(realImmediate)
        vi.advanceTimersByTime(5000)
        await written
        await Promise.all(Array.from({ length: 200 }, () => redis.get('faked')))
      }
      return redis.incr('faked')
    })().finally(() => vi.useRealTimers())
    expect(await work).toBe(8)
  },
  20_000,
)

describe.each<Options>([{}, { resend: 'once' }])('on a silent connection with %j', (options) => {
  it.each([
    [['blpop', 'no-list', 0.2], null],
    [['xread', 'BLOCK', 200, 'STREAMS', 'no-stream', '0'], null],
    [['wait', 5, 200], 'REPLY_LOST'],
  ] as const)('%j is settled', async ([name, ...args], result) => {
    await using relays = await Relays.before(cluster)
    const timing = { heartbeatIntervalMs: 50, silenceTimeoutMs: 300 }
    await using redis = new Redis(optionsFor(cluster, { ...options, natMap: relays.natMap, timing }))
    errorsOf(redis)
    await redis.set('warm', '1')
    relays.of(cluster.master).delay()
    const settled = redis.call(name, ...args).catch((error) => error.code)
    expect(await within(10_000, 'the result', settled)).toBe(result)
  })
})

it('a blocking command keeps its connection while its timeout runs', async () => {
  await using redis = new Redis(optionsFor(cluster, { timing: { heartbeatIntervalMs: 20, silenceTimeoutMs: 200 } }))
  expect(await redis.blpop('no-list', 1)).toBeNull()
  expect(redis.stats().reconnects).toBe(0)
})

it('autoPipelineQueueSize counts as in ioredis', async () => {
  const sizesOf = async (redis: Redis) => {
    const sizes: number[] = []
    const issue = (reply: Promise<unknown>) => sizes.push(redis.autoPipelineQueueSize) && reply
    await Promise.all([issue(redis.set('a', '1')), issue(redis.get('a'))])
    sizes.push(redis.autoPipelineQueueSize)
    const pipeline = redis.pipeline().get('a').get('b')
    const excluded = [issue(redis.info()), issue(redis.strlen('a')), issue(pipeline.exec())]
    await Promise.all([...excluded, ...Array.from({ length: 200 }, () => issue(redis.get('a')))])
    redis.disconnect()
    return [...sizes, redis.autoPipelineQueueSize]
  }
  const options = optionsFor(cluster, { enableAutoPipelining: true, autoPipeliningIgnoredCommands: ['strlen'] })
  expect(await sizesOf(new Redis(options))).toEqual(await sizesOf(new IORedis(options)))
})
