import { mkdtemp, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createPool, type Options, type Pool, Redis } from '@switchmaster/client'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { codeOf, connectionsOf, errorsOf, next, optionsFor, reached, rejection } from '../support.js'
import { underLoad } from './load.js'

let cluster: LocalCluster
beforeEach(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1, password: 'of the servers' })
})
afterEach(async () => {
  vi.unstubAllEnvs()
  await cluster?.close()
})

const timing = { secretsIntervalMs: 100 }

/** A user who may do everything, on all nodes. Deleting one ends its connections. */
const create = async (name: string): Promise<void> => {
  for (const node of cluster.nodes)
    await cluster.command(node, 'ACL', 'SETUSER', name, 'on', `>${name}`, '~*', '&*', '+@all')
}
const remove = async (name: string): Promise<void> => {
  for (const node of cluster.nodes) await cluster.command(node, 'ACL', 'DELUSER', name)
}

/** Nobody is connected as this user any more. */
const hasLeft = (name: string) =>
  until(
    async () => {
      const lists = await Promise.all(cluster.nodes.map((node) => connectionsOf(cluster, node)))
      return lists.flat().every(({ user }) => user !== name) || undefined
    },
    { timeoutMs: 5000, what: `${name} to have no connection` },
  )

const workOf = (clients: readonly Redis[], pool: Pool) =>
  clients.flatMap((redis) => [
    () => redis.incr('counter'),
    () => redis.from('replicaPreferred').get('counter'),
    () => redis.durable({ replicas: 1, timeoutMs: 5000 }).incr('counter'),
    () => redis.multi().incr('counter').get('counter').exec(),
    () => pool.use((borrowed) => borrowed.incr('counter')),
  ])

/** Each user is replaced by the next and then deleted, while two clients work. */
const rotate = async (options: Options, use: (name: string) => Promise<void> | void): Promise<void> => {
  await create('first')
  await use('first')
  await using redis = new Redis(options)
  await using copy = redis.duplicate()
  const reported = [errorsOf(redis), errorsOf(copy)]
  await using pool = createPool(options)
  const load = underLoad(workOf([redis, copy], pool))
  await load.more()
  for (const [before, name] of [
    ['first', 'second'],
    ['second', 'third'],
  ] as const) {
    await create(name)
    await use(name)
    await hasLeft(before)
    await remove(before)
    await load.more()
  }
  expect(await load.stop()).toEqual([])
  expect(reported).toEqual([[], []])
  expect(redis.stats().reconnects + copy.stats().reconnects + pool.stats.destroyed).toBe(0)
  expect(await redis.acl('WHOAMI')).toBe('third')
}

it('users that come and go by a provider cost no command and no connection', async () => {
  let name = ''
  await rotate(
    optionsFor(cluster, { timing, credentials: async () => ({ username: name, password: name }) }),
    (next) => {
      name = next
    },
  )
})

it('users that come and go by files cost none either', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'credentials-'))
  vi.stubEnv('REDIS_SENTINELS', cluster.sentinelList)
  // One file, replaced at once, as a mounted Secret is.
  const file = join(folder, 'user')
  vi.stubEnv('REDIS_USERNAME_FILE', file)
  vi.stubEnv('REDIS_PASSWORD_FILE', file)
  await rotate({ timing }, async (name) => {
    await writeFile(`${file}.new`, name)
    await rename(`${file}.new`, file)
  })
  await rm(folder, { recursive: true })
})

it('who waits for ever, or listens, misses nothing while users come and go', async () => {
  let name = 'first'
  await create(name)
  const options = optionsFor(cluster, { timing, credentials: () => ({ username: name, password: name }) })
  await using worker = new Redis(options)
  await using listener = new Redis(options)
  const errors = [errorsOf(worker), errorsOf(listener)]
  const heard: string[] = []
  listener.on('message', (_channel, message) => heard.push(message))
  await listener.subscribe('news')
  await reached(worker, 'ready')
  const job = worker.blpop('jobs', 0)

  // The worker cannot log on before there is a job: its connection ends with the first user, and with it two AUTH.
  for (const next of ['second', 'third']) {
    const { length } = worker.commandQueue
    await create(next)
    name = next
    await until(() => worker.commandQueue.length > length || undefined, { timeoutMs: 5000, what: `AUTH ${next}` })
    await cluster.command(cluster.master, 'PUBLISH', 'news', next)
  }
  await until(async () => (await listener.acl('WHOAMI')) === 'third' || undefined, {
    timeoutMs: 5000,
    what: 'the listener to be the third',
  })
  for (const gone of ['first', 'second']) await remove(gone)
  await cluster.command(cluster.master, 'PUBLISH', 'news', 'gone')
  await cluster.command(cluster.master, 'RPUSH', 'jobs', 'one')
  expect(await job).toEqual(['jobs', 'one'])
  expect(await worker.acl('WHOAMI')).toBe('third')
  expect(heard).toEqual(['second', 'third', 'gone'])
  expect(listener.stats().reconnects).toBe(0)
  expect(errors).toEqual([[], []])
})

it('a provider is asked again when a server has refused what it gave', async () => {
  const passwords = ['wrong', 'of the servers']
  const credentials = () => ({ password: passwords.shift() ?? 'of the servers' })
  await using redis = new Redis(optionsFor(cluster, { credentials, retryStrategy: () => 20 }))
  expect(codeOf(await next(redis, 'error'))).toBe('MASTER_AUTH_FAILED')
  await reached(redis, 'ready')
  expect(await redis.ping()).toBe('PONG')
})

it('a provider that fails is told, and asked again', async () => {
  let isSealed = true
  const credentials = async () => {
    if (isSealed) throw new Error('sealed')
    return { password: 'of the servers' }
  }
  await using redis = new Redis(optionsFor(cluster, { credentials, lazyConnect: true, retryStrategy: () => 20 }))
  const errors = errorsOf(redis)
  expect(codeOf(await rejection(redis.connect()))).toBe('CONFIG_INVALID')
  isSealed = false
  await reached(redis, 'ready')
  expect(new Set(errors.map(codeOf))).toEqual(new Set(['CONFIG_INVALID']))
})
