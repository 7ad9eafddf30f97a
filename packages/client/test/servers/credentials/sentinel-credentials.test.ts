import { mkdtemp, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Options, Redis } from '@switchmaster/client'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { connectionsOf, errorsOf, optionsFor, reached, told } from '../support.js'

let cluster: LocalCluster
beforeEach(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 3, sentinelPassword: 'of the harness' })
  await cluster.waitHealthy({ hurry: true })
})
afterEach(async () => {
  vi.unstubAllEnvs()
  await cluster?.close()
})

const timing = { secretsIntervalMs: 100 }

const onAll = async (...command: [string, ...string[]]): Promise<void> => {
  for (const sentinel of cluster.sentinels) await cluster.command(sentinel, ...command)
}

/** A user for everybody: the sentinels log on to each other as it, too. */
const enter = async (name: string): Promise<void> => {
  await onAll('ACL', 'SETUSER', name, 'on', `>${name}`, '&*', '+@all')
  await onAll('SENTINEL', 'CONFIG', 'SET', 'sentinel-user', name)
  await onAll('SENTINEL', 'CONFIG', 'SET', 'sentinel-pass', name)
}

/** The connections of our client: everybody else speaks RESP2. */
const ours = async () => {
  const lists = await Promise.all(cluster.sentinels.map((sentinel) => connectionsOf(cluster, sentinel)))
  return lists.flat().filter(({ resp }) => resp === '3')
}

const connectedAs = (name: string) =>
  until(
    async () => {
      const all = await ours()
      return all.length === 3 && all.every(({ user }) => user === name) ? all.map(({ id }) => id) : undefined
    },
    { timeoutMs: 10_000, what: `three connections to the sentinels as ${name}` },
  )

const refusal = (name: string) =>
  until(
    async () => {
      const logs = await Promise.all(cluster.sentinels.map((sentinel) => cluster.command(sentinel, 'ACL', 'LOG')))
      return logs.every((log) => JSON.stringify(log).includes(`"${name}"`)) || undefined
    },
    { timeoutMs: 10_000, what: `all sentinels to refuse ${name}` },
  )

/** A user takes the place of another, which is deleted, while commands go on; then there is a failover. */
const replaceUser = async (options: Options, use: (name: string) => Promise<void> | void): Promise<void> => {
  await enter('first')
  await use('first')
  await using redis = new Redis(options)
  const errors = errorsOf(redis)
  await reached(redis, 'ready')
  const before = await connectedAs('first')
  let isOver = false
  const writing = (async () => {
    while (!isOver) await redis.incr('counter')
  })()

  // The program learns of it first: the sentinels refuse it until they know it, too.
  await use('second')
  await refusal('second')
  await enter('second')
  expect(await connectedAs('second')).toEqual(before)
  await onAll('ACL', 'DELUSER', 'first')

  await cluster.waitHealthy({ hurry: true })
  const heard = [told(redis, 'candidate-selected'), told(redis, 'switched'), told(redis, 'confirmed')]
  await cluster.failover()
  await Promise.all(heard)
  isOver = true
  await writing
  expect(await connectedAs('second')).toEqual(before)
  expect(errors).toEqual([])
}

it("the sentinels' user can change by a provider: no connection is lost, and the next failover is heard", async () => {
  let name = ''
  const sentinelCredentials = async () => ({ username: name, password: name })
  await replaceUser(optionsFor(cluster, { timing, sentinelCredentials }), (next) => {
    name = next
  })
})

it('the same by files', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'sentinel-credentials-'))
  const file = join(folder, 'user')
  vi.stubEnv('REDIS_SENTINELS', cluster.sentinelList)
  vi.stubEnv('REDIS_SENTINEL_USERNAME_FILE', file)
  vi.stubEnv('REDIS_SENTINEL_PASSWORD_FILE', file)
  await replaceUser({ timing }, async (name) => {
    await writeFile(`${file}.new`, name)
    await rename(`${file}.new`, file)
  })
  await rm(folder, { recursive: true })
})

it('the provider is asked again when it fails, and when a sentinel has refused what it gave', async () => {
  const answers = [
    () => Promise.reject(new Error('sealed')),
    () => ({ password: 'wrong' }),
    () => ({ password: 'of the harness' }),
  ]
  const sentinelCredentials = () => (answers.length > 1 ? answers.shift() : answers[0])?.() as { password: string }
  await using redis = new Redis(optionsFor(cluster, { sentinelCredentials }))
  errorsOf(redis)
  await reached(redis, 'ready')
  expect(await redis.ping()).toBe('PONG')
})
