import { createPool, type Options, Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, failOver, optionsFor } from '../support.js'
import { DEFAULT_MODE, piped, result, results, Stage, UNKNOWN } from './stage.js'

let stage: Stage
beforeAll(async () => {
  stage = await Stage.start(1, { downAfterMs: 30_000 })
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

const OWN_KEYS = 'resetkeys ~app:*'
const UNMARKED = { level: 'replicated', reason: 'marker-refused' }

let users = 0

// The process remembers a user's denials for a while, so each test has a user of its own.
const userWith = async (rules: string, more: Options = {}): Promise<Redis> => {
  const username = `app-${++users}`
  await stage.ask('ACL', 'SETUSER', username, 'on', '>secret', '~*', '&*', '+@all', ...rules.split(' '))
  return stage.newClient({ ...DEFAULT_MODE, username, password: 'secret', ...more })
}

const times = <T>(count: number, issue: (index: number) => T): T[] => Array.from({ length: count }, (_, i) => issue(i))

it.each([OWN_KEYS, '-@transaction', '-@sortedset', '-pexpire -del', '-@all +@read +@write +@connection +wait'])(
  'a user with %s writes in order, waits for the replica, and leaves no marker',
  async (rules) => {
    const redis = await userWith(rules)
    const errors = errorsOf(redis)
    const counts = await Promise.all(times(500, () => redis.incr('app:n')))
    expect(counts).toEqual(times(500, (i) => i + 1))
    expect(await stage.cluster.command(stage.cluster.replicas[0], 'GET', 'app:n')).toBe('500')
    expect([redis.stats().protection, errors, await stage.markers()]).toEqual([UNMARKED, [], []])
  },
)

it.each([
  ['-wait', { level: 'once', reason: 'wait-refused' }, 1],
  ['-wait -@transaction', { level: 'none', reason: 'wait-refused' }, 0],
])('a user with %s writes without a replica', async (rules, protection, markers) => {
  const redis = await userWith(rules)
  await stage.cluster.pause(stage.cluster.replicas[0])
  expect([await redis.incr('n'), await redis.incr('n')]).toEqual([1, 2])
  expect([redis.stats().protection, (await stage.markers()).length]).toEqual([protection, markers])
})

it('a pool emits the reduced protection of one of its connections', async () => {
  const { username, password } = (await userWith(OWN_KEYS)).options
  await using pool = createPool(stage.options({ ...DEFAULT_MODE, username, password }))
  const changed = new Promise((resolve) => pool.once('protection-changed', resolve))
  await pool.use((redis) => redis.incr('app:n'))
  expect(await changed).toMatchObject(UNMARKED)
})

it('a user who only reads or publishes is denied nothing again and again, and has nothing to report', async () => {
  await stage.ask('ACL', 'LOG', 'RESET')
  const redis = await userWith('-@write -@transaction')
  for (let i = 0; i < 20; i++) expect(await Promise.all([redis.get('k'), redis.publish('news', i)])).toEqual([null, 0])
  const log = (await stage.ask('ACL', 'LOG')) as unknown[][]
  expect(Math.max(...log.map((entry) => Number(entry[1])))).toBeLessThanOrEqual(2)
  expect(redis.stats().protection.reason).toBeNull()
})

it('a strict client sends the messages of such a user, and rejects its writes', async () => {
  const redis = await userWith(OWN_KEYS, { durable: true })
  const replies = await results([redis.publish('news', 1), redis.incr('app:n'), redis.publish('news', 2)])
  expect(replies).toEqual([0, 'MARKER_NOT_PERMITTED not-executed', 0])
})

describe('without the marker', () => {
  it('concurrent writes share their rounds', async () => {
    const redis = await userWith(OWN_KEYS)
    await redis.set('app:k', 0)
    const before = await stage.calls('wait')
    await Promise.all(
      times(400, (i) => [redis.get('app:k'), redis.set('app:k', i), redis.multi().incr('app:n').exec()]).flat(),
    )
    expect((await stage.calls('wait')) - before).toBeLessThanOrEqual(30)
  })

  it('transactions, scripts, pops and streams work, and a script is sent once', async () => {
    const lua = "return redis.call('incr', KEYS[1])"
    const redis = await userWith(OWN_KEYS, { scripts: { bump: { lua, numberOfKeys: 1 } } })
    const bump = () => Reflect.get(redis, 'bump').call(redis, 'app:n')
    expect(await piped(redis.multi().incr('app:n').lpush('app:n', 1))).toEqual([1, 'WRONGTYPE'])
    stage.relay.sent = ''
    expect([await bump(), await bump(), stage.relay.sent.split(lua).length - 1]).toEqual([2, 3, 1])
    const popped = redis.blpop('app:q', 0)
    await stage.blocked()
    await stage.ask('RPUSH', 'app:q', 'job')
    expect([await popped, await redis.blpop('app:q', 0.01)]).toEqual([['app:q', 'job'], null])
    await stage.ask('XADD', 'app:s', '1-1', 'f', 'v')
    expect(await redis.xrange('app:s', '-', '+')).toEqual([['1-1', ['f', 'v']]])
    await redis.watch('app:n')
    await stage.ask('INCR', 'app:n')
    expect(await redis.multi().incr('app:n').exec()).toBeNull()
  })

  it.each<Options>([{}, { maxRetriesPerRequest: null }])('only a harmless write is retried: %j', async (more) => {
    const redis = await userWith(OWN_KEYS, more)
    await redis.set('app:k', 0)
    stage.relay.deafen()
    const replies = results([redis.set('app:k', 1), redis.incr('app:n'), redis.get('app:k')])
    await stage.until('the writes to run', () => stage.ask('GET', 'app:n'))
    stage.relay.cut()
    stage.relay.hear()
    expect([await replies, await redis.get('app:n')]).toEqual([['OK', UNKNOWN, '1'], '1'])
  })

  it('a job that has been taken reaches its worker, although its connection is lost before the replica has the pop', async () => {
    const redis = await userWith(OWN_KEYS)
    await redis.rpush('app:q', 'first', 'second')
    await stage.cluster.pause(stage.cluster.replicas[0])
    const job = result(redis.lpop('app:q'))
    await stage.until('the pop to wait', () => redis.stats().waiting?.reason === 'replicas')
    stage.relay.cut()
    expect([await job, await stage.ask('LRANGE', 'app:q', 0, -1)]).toEqual(['first', ['second']])
  })

  const CATCHING = "redis.pcall('rpush', KEYS[1], 'x') return redis.call('llen', KEYS[1])"

  it.each([OWN_KEYS, `${OWN_KEYS} -eval`])(
    'a script that catches errors waits for a master that refuses writes: %s',
    async (rules) => {
      const redis = await userWith(rules)
      const sha = String(await stage.ask('SCRIPT', 'LOAD', CATCHING))
      await stage.cluster.pause(stage.cluster.replicas[0])
      await stage.ask('CONFIG', 'SET', 'min-replicas-max-lag', 1)
      await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 1)
      await stage.until('the replica to lag', async () =>
        /good_slaves:0/.test(String(await stage.ask('INFO', 'replication'))),
      )
      const length = result(redis.evalsha(sha, 1, 'app:l'))
      await stage.until('a refusal', () => redis.stats().refused)
      await stage.ask('CONFIG', 'SET', 'min-replicas-max-lag', 10)
      await stage.cluster.resume(stage.cluster.replicas[0])
      expect(await length).toBe(1)
    },
  )

  it('disconnect() ends the wait of a pop, which has then taken nothing', async () => {
    const redis = await userWith(OWN_KEYS)
    const job = result(redis.blpop('app:q', 0))
    await stage.blocked()
    redis.disconnect()
    expect(await job).toBe('Connection not-executed')
  })

  it.each<[string, (redis: Redis) => Promise<unknown>]>([
    ['alone', (redis) => redis.eval(CATCHING, 1, 'app:l')],
    ['in a transaction', (redis) => redis.multi().eval(CATCHING, 1, 'app:l').exec()],
  ])('such a script is not acknowledged if the refusal begins unnoticed: %s', async (_, call) => {
    const redis = await userWith(OWN_KEYS)
    await redis.set('app:k', 0)
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 2)
    expect(await result(call(redis))).toBe(UNKNOWN)
  })

  it('writes that the master refuses for a while run once, and in order', async () => {
    const redis = await userWith(OWN_KEYS)
    await redis.set('app:k', 0)
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 2)
    const push = (i: number) => (i % 5 ? redis.rpush('app:l', i) : piped(redis.multi().rpush('app:l', i)))
    const replies = Promise.all(times(20, push))
    await stage.until('a refusal', () => redis.stats().refused)
    await stage.ask('CONFIG', 'SET', 'min-replicas-to-write', 0)
    expect((await replies).flat()).toEqual(times(20, (i) => i + 1))
    expect(await redis.lrange('app:l', 0, -1)).toEqual(times(20, String))
  })

  it('a permission that is taken away costs no write, and a grant takes effect on the next connection', async () => {
    const redis = await userWith('allkeys')
    const user = String(redis.options.username)
    await redis.incr('app:n')
    await stage.ask('ACL', 'SETUSER', user, ...OWN_KEYS.split(' '))
    expect(await Promise.all(times(3, () => redis.incr('app:n')))).toEqual([2, 3, 4])
    expect(redis.stats().protection).toEqual(UNMARKED)
    await stage.ask('ACL', 'SETUSER', user, 'allkeys')
    stage.relay.cut()
    await stage.until('another connection', () => redis.stats().reconnects)
    expect([await redis.incr('app:n'), redis.stats().protection]).toEqual([5, { level: 'durable', reason: null }])
  })
})

it('a planned failover on servers without PEXPIRE loses, repeats and rejects nothing', async () => {
  await using cluster = await startLocal({ replicas: 2, sentinels: 3, config: { 'rename-command': 'PEXPIRE ""' } })
  await using redis = new Redis(optionsFor(cluster, DEFAULT_MODE))
  let [isOver, count] = [false, 0]
  const writers = times(10, async () => {
    while (!isOver) await redis.rpush('ids', count++)
  })
  await failOver(cluster, redis)
  isOver = true
  await Promise.all(writers)
  expect(await redis.lrange('ids', 0, -1)).toEqual(times(count, String))
  expect(await cluster.command(cluster.master, 'DBSIZE')).toBe(1)
})

it('a planned failover without the marker delivers the pops whose confirmation is late', async () => {
  const config = { 'rename-command': 'PEXPIRE ""' }
  await using cluster = await startLocal({ replicas: 1, sentinels: 3, network: 'proxied', config })
  await using redis = new Redis(optionsFor(cluster, DEFAULT_MODE))
  await redis.rpush('jobs', 'first', 'second')
  // The replica gets the pops at once, and its answer comes after the failover has begun.
  await cluster.delay(cluster.replicas[0], cluster.master, 900)
  const jobs = results([redis.lpop('jobs'), redis.lpop('jobs')])
  await failOver(cluster, redis)
  expect(await jobs).toEqual(['first', 'second'])
})

it('a new master is not asked to kill a connection that the old one had', async () => {
  await using cluster = await startLocal({ replicas: 2, sentinels: 3, downAfterMs: 1500 })
  for (const node of cluster.nodes)
    await cluster.command(node, 'ACL', 'SETUSER', 'app', 'on', '>secret', '~*', '&*', '+@all', '-client|kill')
  await using redis = new Redis(optionsFor(cluster, { ...DEFAULT_MODE, username: 'app', password: 'secret' }))
  errorsOf(redis)
  await redis.set('k', 0)
  await cluster.pause(cluster.master)
  // A value of this size goes in a transaction, which the marker cannot always stop.
  expect(await result(redis.set('k', Buffer.alloc(2 ** 21)))).toBe('OK')
  const logs = await Promise.all(
    cluster.nodes.filter(({ state }) => state !== 'paused').map((node) => cluster.command(node, 'ACL', 'LOG')),
  )
  expect(logs).toEqual([[], []])
})
