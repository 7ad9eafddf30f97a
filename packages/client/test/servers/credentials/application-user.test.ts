import { createPool, type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, next, optionsFor, reached, told } from '../support.js'
import { page, rulesOf } from './acl-page.js'

let cluster: LocalCluster
let isRedis6: boolean

beforeAll(async () => {
  cluster = await startLocal({ replicas: 2, sentinels: 1 })
  isRedis6 = String(await cluster.command(cluster.master, 'INFO', 'server')).includes('redis_version:6.')
  for (const node of cluster.nodes)
    await cluster.command(node, 'ACL', 'SETUSER', 'program', ...rulesOf(isRedis6 ? 'program-6.2' : 'program'))
})
afterAll(() => cluster?.close())

const optionsWith = (more: Options = {}): Options =>
  optionsFor(cluster, { username: 'program', password: 'secret', connectionName: 'shop', ...more })

const refusals = async (): Promise<string[]> => {
  const logs = await Promise.all(cluster.nodes.map((node) => cluster.command(node, 'ACL', 'LOG')))
  const objects = (logs as string[][][]).flat().map((entry) => entry[entry.indexOf('object') + 1] as string)
  // Redis 6.2 counts ioredis' CLIENT SETINFO as refused. There, `durable` also asks ACL GETUSER whether the user is unrestricted.
  return objects.filter((object) => !(isRedis6 && ['client', 'acl'].includes(object)))
}

it('the documented application user can use every feature, also through a failover', async () => {
  const warnings: Error[] = []
  process.on('warning', (warning) => warnings.push(warning))
  await using plain = new Redis(optionsWith({ db: 1, failover: { journal: true } }))
  await using durable = new Redis(optionsWith({ durable: true }))
  await using cached = new Redis(optionsWith({ cache: true }))
  await using subscriber = new Redis(optionsWith())
  await using pool = createPool(optionsWith())
  const clients = [plain, durable, cached, subscriber]
  const errors = clients.map(errorsOf)
  await Promise.all(clients.map((redis) => reached(redis, 'ready')))
  await subscriber.subscribe('news')
  const sha = await plain.script('LOAD', "return redis.call('incr', KEYS[1])")
  const scripts = { peek: { numberOfKeys: 1, lua: "return redis.call('get', KEYS[1])", readOnly: true } }
  await using reader = new Redis(optionsWith({ readFrom: 'replicaPreferred', scripts })) as Redis & {
    peek(key: string): Promise<unknown>
  }

  const useEverything = async (round: number) => {
    const heard = next(subscriber, 'message')
    await until(async () => (await plain.publish('news', 'a')) > 0 || undefined, {
      timeoutMs: 5000,
      what: 'a subscriber',
    })
    await heard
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
  'CLIENT UNBLOCK 1',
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

it('a user with a marker prefix of its own keeps its replies from other users', async () => {
  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'billing', ...rulesOf('billing'))
  await using billing = new Redis(
    optionsWith({ username: 'billing', durable: true, marker: { prefix: 'billing:once:' } }),
  )
  await using other = new Redis(optionsWith({ durable: true }))
  await Promise.all([billing.set('billing:code', 'a'), other.set('code', 'b')])
  const [marker = ''] = (await cluster.command(cluster.master, 'KEYS', 'switchmaster:once:*')) as string[]
  expect(await billing.getdel('billing:code')).toBe('a')
  await expect(billing.zrange(marker, 0, -1)).rejects.toThrow(/NOPERM/)
})

it('the line for redis.conf defines the same user', () => {
  expect(/^user shop on #HASH (.*)$/m.exec(page)?.[1]?.split(' ')).toEqual(rulesOf('program').slice(2))
})
