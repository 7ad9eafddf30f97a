import { createHash } from 'node:crypto'
import { createPool, type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { replicated } from '../delivery/staged.js'
import { measured, readsDuring } from '../reads/support.js'
import { codeOf, errorsOf, next, optionsFor, reached, rejection } from '../support.js'

const DURABLE = { replicas: 1, timeoutMs: 5000 }
/** Probes are frequent, and a silent node is noticed soon. */
const QUICK = { heartbeatIntervalMs: 100, roleTimeoutMs: 500 }

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 2, sentinels: 3, downAfterMs: 30_000 })
  await using redis = new Redis(optionsFor(cluster))
  for (const db of [3, 2, 1, 0]) await redis.pipeline().select(db).set('db', db).exec()
  await replicated(cluster)
})
afterAll(() => cluster?.close())

const connected = async (more: Options = {}): Promise<Redis> => {
  const redis = new Redis(optionsFor(cluster, more))
  errorsOf(redis)
  await reached(redis, 'ready')
  return redis
}

const frozen = async <T>(nodes: readonly LocalNode[], during: () => Promise<T>): Promise<T> => {
  for (const node of nodes) await cluster.pause(node)
  try {
    return await during()
  } finally {
    for (const node of nodes) await cluster.resume(node)
  }
}

/** Resolves when the client has noticed that its connection is gone. */
const killConnection = async (redis: Redis): Promise<void> => {
  const id = await redis.client('ID')
  const closed = next(redis, 'close')
  void cluster.command(cluster.master, 'CLIENT', 'KILL', 'ID', id)
  await closed
}

const ignore = () => {}

it.each<[string, Options]>([
  ['without a marker', { durable: false }],
  ['with one', { durable: true }],
])('SELECT during the handshake does not move an earlier command, %s', async (_, more) => {
  await using redis = new Redis(optionsFor(cluster, more))
  const first = redis.get('db')
  await next(redis, 'connect')
  const [, replies] = await Promise.all([redis.select(2), redis.multi().get('db').select(0).get('db').exec()])
  expect([await first, replies?.map(([, reply]) => reply)]).toEqual(['0', ['2', 'OK', '0']])
})

it('a replica read runs in the database that was selected when it was issued', async () => {
  await using redis = await connected()
  const read = () => redis.from('replica').get('db')
  const reads = [read()]
  const then = (issued: Promise<unknown>) => {
    issued.catch(ignore)
    reads.push(read())
  }
  then(redis.call('SeLeCt', '1'))
  then(redis.select(99))
  then(redis.pipeline().select(2).exec())
  then(redis.multi().select(3).select(99).exec())
  void redis.multi({ pipeline: false })
  void redis.select(1)
  then(redis.discard())
  expect(await Promise.all(reads)).toEqual(['0', '1', '1', '2', '3', '3'])
  await killConnection(redis)
  expect(await Promise.all([redis.get('db'), read()])).toEqual(['3', '3'])
})

it('the SELECTs with which ioredis replays its queue do not change the session', async () => {
  await using redis = await connected({ db: 1 })
  await killConnection(redis)
  const replies = [redis.get('db'), redis.select(2), redis.get('db'), redis.from('replica').get('db')]
  expect(await Promise.all(replies)).toEqual(['1', 'OK', '2', '2'])
  expect(await redis.from('replica').get('db')).toBe('2')
  await using copy = redis.duplicate()
  expect(await copy.get('db')).toBe('1')
})

it('durable writes keep their place among the other commands, also without an offline queue', async () => {
  await using redis = await connected({ enableOfflineQueue: false })
  const durable = redis.durable(DURABLE)
  const replies = [redis.select(5), redis.set('n', 1), durable.incr('n'), redis.incr('n'), redis.select(0)]
  expect(await Promise.all([...replies, durable.exists('n')])).toEqual(['OK', 'OK', 2, 3, 'OK', 0])
})

it('a durable write neither waits behind a blocking command nor joins an open MULTI', async () => {
  await using redis = await connected({ db: 2 })
  redis.defineCommand('push', { lua: "return redis.call('RPUSH', KEYS[1], 'job')", numberOfKeys: 1 })
  const durable = redis.durable(DURABLE)
  const job = redis.blpop('jobs', 0)
  expect(await (durable as unknown as { push(key: string): Promise<number> }).push('jobs')).toBe(1)
  expect(await job).toEqual(['jobs', 'job'])
  await redis.multi({ pipeline: false })
  expect(await durable.get('db')).toBe('2')
  expect(await redis.exec()).toEqual([])
})

it.each(['quit', 'close'] as const)('%s() answers all that was issued before it, and nothing after', async (way) => {
  const redis = await connected()
  const write = redis.durable(DURABLE).set(way, 'written')
  const before = [write, redis.from('replica').get('db'), redis.from('masterPreferred', { after: write }).get(way)]
  const answered: unknown[] = []
  for (const [i, reply] of before.entries()) void reply.then((value) => Object.assign(answered, { [i]: value }))
  const ended = redis[way]()
  const late = [rejection(redis.from('replica').get('db')), rejection(redis.durable(DURABLE).set(way, 'late'))]
  await ended
  expect(answered).toEqual(['OK', '0', 'written'])
  expect(await Promise.all(late)).toMatchObject(Array(2).fill({ message: 'Connection is closed.' }))
})

it("from('master') stays with the master through a reconnect of a client that reads from replicas", async () => {
  await using redis = await connected({ readFrom: 'replica' })
  await measured(cluster, redis)
  const counts = await readsDuring(cluster, async () => {
    await killConnection(redis)
    await redis.from('master').get('db')
  })
  expect(counts).toEqual({ [cluster.master.name]: 1 })
})

it("after waits for a pool's write, whoever answers, and as the first command of a client", async () => {
  await using pool = createPool(optionsFor(cluster))
  for (const from of ['master', 'masterPreferred', 'replica', 'replicaPreferred', 'nearest'] as const) {
    await using redis = new Redis(optionsFor(cluster, { lazyConnect: true }))
    for (const value of [`${from} 1`, `${from} 2`]) {
      const after = pool.use(async (other) => other.blpop('nothing', 0.01).then(() => other.set('after', value)))
      expect(await redis.from(from, { after }).get('after')).toBe(value)
    }
  }
})

it('AUTH and CLIENT SETNAME hold for the next connection and for replicas, and not for a duplicate', async () => {
  for (const node of cluster.nodes) await cluster.command(node, 'ACL', 'SETUSER', 'app', 'on', '>pw', '~db', '+@all')
  await using redis = await connected()
  await Promise.all([redis.auth('app', 'pw'), redis.client('SETNAME', 'mine')])
  await killConnection(redis)
  expect(await Promise.all([redis.acl('WHOAMI'), redis.client('GETNAME')])).toEqual(['app', 'mine'])
  await expect(redis.from('replica').get('other')).rejects.toThrow('NOPERM')
  // This user has no channels, which durable() needs on later servers only.
  expect(await redis.durable(DURABLE).set('db', '0')).toBe('OK')
  await using copy = redis.duplicate()
  expect(await Promise.all([copy.acl('WHOAMI'), copy.client('GETNAME')])).toEqual(['default', null])
})

it('a replica that refuses the user is reported once, and the provider is not asked for each attempt', async () => {
  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'lonely', 'on', '>pw', '~*', '+@all')
  let asked = 0
  const credentials = () => ({ password: ++asked ? 'pw' : '' })
  await using redis = await connected({ username: 'lonely', credentials, readFrom: 'replicaPreferred', timing: QUICK })
  expect(await redis.acl('WHOAMI')).toBe('lonely')
  const errors = errorsOf(redis)
  expect(await redis.get('db')).toBe('0')
  await until(() => errors.length === 2 || undefined, { timeoutMs: 5000, what: 'both replicas to be reported' })
  expect(errors.map(codeOf)).toEqual(['MASTER_AUTH_FAILED', 'MASTER_AUTH_FAILED'])
  expect(asked).toBeLessThanOrEqual(3)
})

it('the next borrower finds nothing of what the last one did not await', async () => {
  await using pool = createPool({ ...optionsFor(cluster, { protocol: 2 }), pool: { max: 1 } })
  const leftovers: Array<(redis: Redis) => unknown> = [
    (redis) => redis.disconnect(),
    (redis) => void redis.quit(),
    (redis) => void redis.subscribe('news'),
    (redis) => Promise.all([redis.unwatch(), redis.watch('watched')]),
    (redis) => Promise.all([redis.watch('watched'), redis.exec().catch(ignore)]),
    (redis) => redis.pipeline().call('MULTI').exec(),
  ]
  for (const leave of leftovers) {
    await pool.use(leave)
    const replies = await pool.use(async (redis) => {
      await cluster.command(cluster.master, 'INCR', 'watched')
      return redis.multi().get('db').exec()
    })
    expect(replies, String(leave)).toEqual([[null, '0']])
  }
})

it("'masterPreferred' moves the reads that wait for a frozen master", async () => {
  await using redis = await connected({ readFrom: 'masterPreferred', timing: QUICK })
  await measured(cluster, redis)
  expect(await frozen([cluster.master], () => redis.get('db'))).toBe('0')
})

it('a silent replica keeps a read that may be the cause, and loses the others', async () => {
  await using redis = await connected({ readFrom: 'replicaPreferred', timing: QUICK })
  await measured(cluster, redis)
  await cluster.command(cluster.master, 'CONFIG', 'RESETSTAT')
  const { slow } = await frozen(cluster.replicas, async () => {
    const slow = redis.keys('db')
    expect(await Promise.all([redis.get('db'), redis.get('db')])).toEqual(['0', '0'])
    return { slow }
  })
  expect(await slow).toEqual(['db'])
  expect(await cluster.command(cluster.master, 'INFO', 'commandstats')).not.toContain('cmdstat_keys')
})

it('durable writes, scripts that EVAL has run and a client of replicas go through a switchover', async () => {
  await using redis = await connected()
  await using reader = await connected({ role: 'slave' })
  const sha = (source: string) => createHash('sha1').update(source).digest('hex')
  await redis.call('EVAL', 'return 7', 0)
  await Promise.all([redis.multi({ pipeline: false }), redis.eval('return 8', 0), redis.discard()])
  const durable = redis.durable(DURABLE)
  let isOver = false
  const writers = Array.from({ length: 5 }, async () => {
    let writes = 0
    for (; !isOver; writes++) await durable.incr('counted')
    return writes
  })
  const switched = redis.switchover().finally(() => {
    isOver = true
  })
  const [, ...writes] = await Promise.all([switched, ...writers])
  expect(Number(await durable.get('counted'))).toBe(writes.reduce((sum, each) => sum + each))
  expect(await redis.evalsha(sha('return 7'), 0)).toBe(7)
  await expect(redis.evalsha(sha('return 8'), 0)).rejects.toThrow('NOSCRIPT')
  expect(await reader.get('db')).toBe('0')
})

// The last test: it leaves the cluster without a master.
it('a replica that has never synchronized is not read, whoever asks', async () => {
  await cluster.waitHealthy({ hurry: true })
  await replicated(cluster)
  await using redis = await connected()
  const [empty] = cluster.replicas as [LocalNode]
  await cluster.kill(cluster.master)
  await cluster.kill(empty)
  await cluster.start(empty)
  expect(await cluster.command(empty, 'INFO', 'replication')).toContain('master_link_down_since_seconds:-1')
  await using reader = await connected({ role: 'slave', preferredSlaves: { ip: empty.host, port: String(empty.port) } })
  const counts = await readsDuring(cluster, async () => {
    for (let i = 0; i < 50; i++) await Promise.all([redis.from('replica').get('db'), reader.get('db')])
  })
  expect(Object.values(counts)).toEqual([100])
  expect(counts).not.toHaveProperty(empty.name)
})
