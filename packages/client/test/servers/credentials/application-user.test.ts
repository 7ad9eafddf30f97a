import { createPool, type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { deniedObjects } from '../../../../e2e/src/clusters/local/users.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor, reached, told } from '../support.js'
import { rulesOf } from './acl-page.js'

let cluster: LocalCluster
let isRedis6: boolean

beforeAll(async () => {
  cluster = await startLocal({ replicas: 2, sentinels: 1, config: { 'notify-keyspace-events': 'K$' } })
  isRedis6 = String(await cluster.command(cluster.master, 'INFO', 'server')).includes('redis_version:6.')
  // Redis 6.2 permits only the patterns that the rules name.
  const rules = rulesOf('program', isRedis6 ? 'redis program &news.* &__keyspace@1__:*' : '')
  for (const node of cluster.nodes) await cluster.command(node, 'ACL', 'SETUSER', 'program', ...rules)
  for (const sentinel of cluster.sentinels)
    await cluster.command(sentinel, 'ACL', 'SETUSER', 'listener', ...rulesOf('listener'))
})
afterAll(() => cluster?.close())

const optionsWith = (more: Options = {}): Options =>
  optionsFor(cluster, {
    username: 'program',
    password: 'secret',
    sentinelUsername: 'listener',
    sentinelPassword: 'secret',
    connectionName: 'shop',
    ...more,
  })

const refusals = async (): Promise<string[]> => {
  const logs = await Promise.all(
    [...cluster.nodes, ...cluster.sentinels].map((server) => cluster.command(server, 'ACL', 'LOG')),
  )
  // On Redis 6.2, `durable` asks ACL GETUSER whether the user is unrestricted.
  return logs.flatMap(deniedObjects).filter((object) => !(isRedis6 && object === 'acl'))
}

it('the shipped application users can use every feature, also through a failover', async () => {
  const warnings: Error[] = []
  process.on('warning', (warning) => warnings.push(warning))
  await using plain = new Redis(optionsWith({ db: 1, failover: { journal: true } }))
  await using durable = new Redis(optionsWith({ durable: true }))
  await using cached = new Redis(optionsWith({ cache: true }))
  await using subscriber = new Redis(optionsWith())
  await using matcher = new Redis(optionsWith())
  await using notified = new Redis(optionsWith())
  await using sharded = new Redis(optionsWith())
  await using pool = createPool(optionsWith())
  const clients = [plain, durable, cached, subscriber, matcher, notified, sharded]
  const errors = clients.map(errorsOf)
  await Promise.all(clients.map((redis) => reached(redis, 'ready')))
  await subscriber.subscribe('news')
  await matcher.psubscribe('news.*')
  await notified.psubscribe('__keyspace@1__:*')
  if (!isRedis6) await sharded.ssubscribe('shard')
  const sha = await plain.script('LOAD', "return redis.call('incr', KEYS[1])")
  const scripts = { peek: { numberOfKeys: 1, lua: "return redis.call('get', KEYS[1])", readOnly: true } }
  await using reader = new Redis(optionsWith({ readFrom: 'replicaPreferred', scripts })) as Redis & {
    peek(key: string): Promise<unknown>
  }

  /** Repeats the action until the client emits the event, because a subscriber may still be moving to the master. */
  const hears = async (redis: Redis, event: string, action: () => Promise<unknown>) => {
    let isHeard = false
    redis.once(event, () => {
      isHeard = true
    })
    await until(() => action().then(() => isHeard || undefined), { timeoutMs: 5000, what: `a ${event}` })
  }

  const useEverything = async (round: number) => {
    await hears(subscriber, 'message', () => plain.publish('news', 'a'))
    await hears(matcher, 'pmessage', () => plain.publish('news.sport', 'a'))
    await hears(notified, 'pmessage', () => plain.set('watched', round))
    if (!isRedis6) await hears(sharded, 'smessage', () => plain.spublish('shard', 'a'))
    expect(await durable.eval("return #redis.call('time')", 0)).toBe(2)
    expect(await plain.evalsha(String(sha), 1, 'script')).toBe(round)
    expect(await plain.durable({ replicas: 1, timeoutMs: 20_000 }).incr('method')).toBe(round)
    await durable.watch('n')
    expect(await durable.multi().incr('n').eval('return 7', 0).exec()).toEqual([
      [null, round],
      [null, 7],
    ])
    const [popped] = await Promise.all([durable.blpop('jobs', 5), pool.use((redis) => redis.rpush('jobs', 'a'))])
    expect(popped).toEqual(['jobs', 'a'])
    const { hits } = cached.stats().cache
    const isHit = async () =>
      ((await cached.get('n')) === String(round) && cached.stats().cache.hits > hits) || undefined
    await until(isHit, { timeoutMs: 5000, what: 'a hit' })
    const write = reader.set('read', round)
    expect(await reader.from('replicaPreferred', { after: write }).get('read')).toBe(String(round))
    await Promise.all([reader.from('replica').get('read'), reader.peek('read'), plain.scanStream().toArray()])
  }
  await useEverything(1)
  await cluster.waitHealthy({ hurry: true })
  const switched = told(plain, 'switched', 15_000)
  await cluster.failover()
  await switched
  await cluster.waitHealthy({ hurry: true })
  await useEverything(2)
  expect([errors.flat(), warnings, await refusals()]).toEqual([[], [], []])
})

it.each([
  'FLUSHALL',
  'FLUSHDB',
  'SWAPDB 0 1',
  'SCRIPT FLUSH',
  'FUNCTION FLUSH',
  'FUNCTION DELETE library',
  'CLIENT PAUSE 1',
  'CLIENT KILL TYPE replica',
  'MIGRATE 127.0.0.1 1 missing 0 1',
  'CONFIG RESETSTAT',
  'ACL SETUSER other',
  'REPLICAOF NO ONE',
  "EVAL return(redis.call('flushall')) 0",
])('it cannot run %s', async (line) => {
  await using redis = new Redis(optionsWith())
  const [name = '', ...args] = line.split(' ')
  await expect(redis.call(name, ...args)).rejects.toThrow(/NOPERM|unknown command|ACL failure|can't run this command/)
})

it('a declared user writes durably, and cannot read the replies of another user', async () => {
  const rules = rulesOf('billing', 'redis billing ~billing:*')
  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'billing', ...rules)
  await using billing = new Redis(
    optionsWith({ username: 'billing', durable: true, marker: { prefix: 'switchmaster:once:billing/' } }),
  )
  await using other = new Redis(optionsWith({ durable: true }))
  await Promise.all([billing.set('billing:code', 'a'), other.set('code', 'b')])
  const markers = (await cluster.command(cluster.master, 'KEYS', 'switchmaster:once:*')) as string[]
  const foreign = markers.filter((marker) => !marker.startsWith('switchmaster:once:billing/'))
  expect(await billing.getdel('billing:code')).toBe('a')
  expect(foreign).not.toEqual([])
  for (const marker of foreign) await expect(billing.zrange(marker, 0, -1)).rejects.toThrow(/NOPERM/)
})
