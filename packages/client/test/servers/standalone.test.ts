import { createPool, type Options, Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { until } from '../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../e2e/src/index.js'
import { Relay } from './relay.js'
import { codeOf, connectionsOf, cutOff, errorsOf, next, optionsFor, placeOf } from './support.js'

let cluster: LocalCluster
/** Its master has no replica, and no client is told of its sentinel. */
let single: LocalCluster
let prefixes = 0

beforeAll(async () => {
  ;[cluster, single] = await Promise.all([
    startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 }),
    startLocal({ replicas: 0, sentinels: 1 }),
  ])
})
afterEach(() => void vi.unstubAllEnvs())
afterAll(() => Promise.all([cluster?.close(), single?.close()]))

const standalone = (options: Options = {}): Redis =>
  new Redis({ ...placeOf(single.master), standalone: true, ...options })
const ALL = { replicas: 'all', timeoutMs: 20_000 } as const

/** Calls every method that issues commands, and returns the replies and errors. */
const repliesOf = async (redis: Redis): Promise<unknown[]> => {
  await using copy = redis.duplicate()
  redis.defineCommand('add', { numberOfKeys: 1, lua: "return redis.call('INCRBY', KEYS[1], ARGV[1])" })
  const durable = redis.durable(ALL)
  const steps: Array<() => unknown> = [
    () => Promise.all([redis.incr('n'), durable.incr('n'), redis.with({ resend: 'none' }).incr('n')]),
    () => copy.durable({ ...ALL, replicas: 'majority' }).hset('h', { a: 1 }),
    () => Promise.all([redis.hgetall('h'), durable.hgetallBuffer('h'), redis.get('n'), redis.get('n')]),
    () => Reflect.get(durable, 'add')('n', 2),
    () => new Promise((resolve) => durable.incr('n', (...result) => resolve(result))),
    () => durable.incr('h'),
    () => durable.call('blpop', 'list', 0),
    () => redis.pipeline().incr('n').zadd('z', 1.5, 'a').zscore('z', 'a').exec(),
    () => redis.multi().incr('n').get('n').exec(),
    () => redis.from('replica', { after: redis.set('s', 'new') }).get('s'),
    () => redis.abortable(redis.incr('n'), new AbortController().signal),
    async () => [
      await redis.multi({ pipeline: false }),
      await durable.incr('n'),
      await redis.incr('n'),
      await redis.exec(),
    ],
    () => Object.keys(redis.stats()),
  ]
  const replies: unknown[] = []
  for (const step of steps) replies.push(await Promise.resolve(step()).catch(String))
  return replies
}

it.each<Options>([
  {},
  { durable: { replicas: 'all' }, stringNumbers: true, db: 2 },
  { resend: 'once', marker: { prefix: 'm:' }, protocol: 2 },
  { durable: true, cache: true, enableAutoPipelining: true, lazyConnect: true },
  { readFrom: 'replica', reads: { maxLagMs: 5000 }, replyMapping: 'resp3' },
  { failover: { isolation: 'fence', journal: true }, timing: { pollIntervalMs: 1000 }, joinWrites: false },
])('gives the replies of a client with sentinels, with %j', async (given) => {
  const options = { ...given, keyPrefix: `${prefixes++}:` }
  await using production = new Redis(optionsFor(cluster, options))
  await using laptop = standalone(options)
  const expected = await repliesOf(production)
  expect(expected.filter((reply) => /Error/.test(String(reply)))).toHaveLength(2)
  expect(await repliesOf(laptop)).toEqual(expected)
  expect(await laptop.info('commandstats')).not.toContain('cmdstat_wait')
})

it.each([
  ['the option', '', '', { standalone: true }],
  ['the URL', '?standalone=true', '', {}],
  ['the variable', '', 'true', {}],
])('%s reaches pools and duplicates', async (key, query, variable, given) => {
  const url = `redis://${single.master.host}:${single.master.port}${query}`
  vi.stubEnv('REDIS_SENTINELS', '').stubEnv('REDIS_SENTINEL_SERVICE_HOST', '')
  vi.stubEnv('REDIS_URL', url).stubEnv('SWITCHMASTER_STANDALONE', variable)
  const options = { ...given, durable: true }
  await using byArgument = createPool(url, options)
  await using byEnvironment = createPool(options)
  const write = async (redis: Redis): Promise<number> => {
    await using copy = redis.duplicate()
    await redis.incr(key)
    return await copy.durable(ALL).incr(key)
  }
  expect([await byArgument.use(write), await byEnvironment.use(write)]).toEqual([2, 4])
})

it('opens a second connection for durable() only if the first is occupied', async () => {
  await using redis = standalone({ connectionName: 'occupied' })
  await redis.durable(ALL).del('jobs')
  expect((await connectionsOf(single, single.master)).filter(({ name }) => name === 'occupied')).toHaveLength(1)
  expect(await Promise.all([redis.blpop('jobs', 0), redis.durable(ALL).rpush('jobs', 'a')])).toEqual([['jobs', 'a'], 1])
})

it.each<[Options, unknown[]]>([
  [{}, [0, 'OK', 'UNCERTAIN_WRITE', '1']],
  [{ durable: true, replyMapping: 'resp3' }, [0, 'OK', 'UNCERTAIN_WRITE', '1']],
  [{ resend: 'none' }, ['REPLY_LOST', 'UNCERTAIN_WRITE', 'UNCERTAIN_WRITE', '1']],
  [{ resend: 'all' }, [0, 'OK', 2, '2']],
])('follows the retry policy of %j after a lost connection', async (options, expected) => {
  const key = `lost:${prefixes++}`
  await using relay = await Relay.to(placeOf(single.master))
  await using redis = standalone({ ...options, ...relay.place })
  errorsOf(redis)
  await redis.ping()
  relay.deafen()
  const replies = [redis.llen('none'), redis.set('s', 1), redis.incr(key)].map((reply) => reply.catch(codeOf))
  const isExecuted = async () => (await single.command(single.master, 'GET', key)) ?? undefined
  await until(isExecuted, { timeoutMs: 10_000, what: 'the INCR' })
  relay.cut()
  relay.hear()
  expect([...(await Promise.all(replies)), await redis.get(key)]).toEqual(expected)
})

it('is named by the errors of durable() without it', async () => {
  await using redis = standalone({ standalone: false })
  expect(() => redis.durable(ALL)).toThrow('SWITCHMASTER_STANDALONE')
  await expect(redis.durable({ replicas: 1, timeoutMs: 50 }).incr('n')).rejects.toThrow('SWITCHMASTER_STANDALONE')
})

it.each<Options>([{ durable: true }, { protocol: 2 }, { enableReadyCheck: false }])(
  'refuses a server that has replicas, with %j',
  async (options) => {
    const key = `refused:${prefixes++}`
    const redis = standalone({ ...placeOf(cluster.master), ...options })
    onTestFinished(() => redis.disconnect())
    const errors = errorsOf(redis)
    for (const _ of [1, 2]) await expect(redis.incr(key)).rejects.toThrow('This server has replicas')
    expect(errors.map(codeOf)).toContain('CONFIG_INVALID')
    if (options.enableReadyCheck !== false) expect(await cluster.command(cluster.master, 'GET', key)).toBe(null)
  },
)

it('still requires the replicas on a client with sentinels', async () => {
  const demand = { replicas: 2, timeoutMs: 200 }
  await using redis = new Redis(optionsFor(cluster, { standalone: true }))
  await using durable = redis.duplicate({ durable: demand })
  for (const commands of [redis.durable(demand), durable])
    expect(await commands.incr('n').catch(codeOf)).toMatch(/NOT_ENOUGH_REPLICAS|DURABILITY_NOT_REACHED/)
})

describe('credentials', () => {
  const addUser = async (username: string, password: string) => {
    await single.command(single.master, 'ACL', 'SETUSER', username, 'reset', 'on', `>${password}`, '~*', '+@all')
    return { username, password }
  }

  it('are awaited, and requested again after a failure or a refusal', async () => {
    const credentials = vi
      .fn()
      .mockRejectedValueOnce(new Error('sealed'))
      .mockResolvedValue(await addUser('ada', 'one'))
    await using redis = standalone({ credentials })
    const errors = errorsOf(redis)
    await next(redis, 'ready')
    expect([await redis.acl('WHOAMI'), ...errors.map(codeOf)]).toEqual(['ada', 'CONFIG_INVALID'])
    credentials.mockResolvedValue(await addUser('ada', 'two'))
    await cutOff(single, redis)
    await next(redis, 'ready')
    await using copy = redis.duplicate()
    await next(copy, 'ready')
    expect(await copy.acl('WHOAMI')).toBe('ada')
  })

  it('are renewed on an open connection', async () => {
    let user = await addUser('first', 'one')
    await using redis = standalone({ credentials: () => user, timing: { secretsIntervalMs: 50 } })
    expect(await redis.acl('WHOAMI')).toBe('first')
    user = await addUser('second', 'two')
    await until(async () => (await redis.acl('WHOAMI')) === 'second' || undefined, { timeoutMs: 10_000, what: 'AUTH' })
  })

  it('that never come are reported, and do not keep the client from ending', async () => {
    const redis = standalone({ credentials: () => new Promise(() => {}), connectTimeout: 100 })
    expect(String(await next(redis, 'error'))).toContain('credentials did not return within 100 ms')
    await next(redis, 'connecting')
    redis.disconnect()
    await next(redis, 'end')
  })
})
