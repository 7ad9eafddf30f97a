import { type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { switchmaster } from '../cli/switchmaster.js'
import { measured, namesOf, readsDuring } from '../reads/support.js'
import { codeOf, errorsOf, next, optionsFor, placeOf, reached, rejection, told } from '../support.js'
import { page, rulesOf } from './acl-page.js'

/** The rights of which the page says that without them there is this, each by its own. */
const rightsWithout = (outcome: string): string[] =>
  [...page.matchAll(/^\| (.*) \| .* \| (.*) \|$/gm)]
    .filter(([, , without = '']) => without.startsWith(outcome))
    .flatMap(([, rights = '']) => [...rights.matchAll(/`(.*?)`/g)].map(([, right = '']) => right.replace('\\|', '|')))

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 2, sentinels: 3 })
  await cluster.waitHealthy({ hurry: true })
  for (const user of ['listener', 'asker', 'conductor', 'observer'])
    for (const sentinel of cluster.sentinels) await cluster.command(sentinel, 'ACL', 'SETUSER', user, ...rulesOf(user))
  for (const user of ['program', 'operator', 'examiner'])
    for (const node of cluster.nodes) await cluster.command(node, 'ACL', 'SETUSER', user, ...rulesOf(user))
})
afterAll(() => cluster?.close())

const as = (sentinelUsername: string, more: Options = {}): Redis =>
  new Redis(
    optionsFor(cluster, {
      username: 'program',
      password: 'secret',
      sentinelUsername,
      sentinelPassword: 'secret',
      ...more,
    }),
  )

/** Makes a user called `less`, who may do what that one may, but for this. */
const lessen = async (user: string, right: string): Promise<void> => {
  const servers = ['listener', 'conductor'].includes(user) ? cluster.sentinels : cluster.nodes
  for (const server of servers)
    await cluster.command(server, 'ACL', 'SETUSER', 'less', 'reset', ...rulesOf(user), `-${right}`)
}

/** What the servers have refused since they were asked last. */
const refusals = async (): Promise<string[]> => {
  const servers = [...cluster.nodes, ...cluster.sentinels]
  const logs = await Promise.all(servers.map((server) => cluster.command(server, 'ACL', 'LOG')))
  await Promise.all(servers.map((server) => cluster.command(server, 'ACL', 'LOG', 'RESET')))
  return (logs as string[][][]).flat().map((entry) => entry[entry.indexOf('object') + 1] as string)
}

it('the rights of program and listener are enough', async () => {
  await using redis = as('listener')
  const errors = errorsOf(redis)
  expect(await redis.durable({ replicas: 1, timeoutMs: 5000 }).set('key', '1')).toBe('OK')
  expect(await redis.multi().incr('key').exec()).toEqual([[null, 2]])
  expect(redis.topology.unheard).toEqual([])
  expect(errors).toEqual([])
})

it('a user that may not subscribe works, is told what that costs, and follows a failover', async () => {
  await using redis = as('asker')
  const warned = told(redis, 'forewarning-lost')
  expect(await redis.set('key', '1')).toBe('OK')
  await warned
  expect(new Set(redis.topology.unheard.map(({ reason }) => reason))).toEqual(new Set(['may-not-subscribe']))

  const switched = told(redis, 'switched')
  await cluster.failover()
  await switched
  expect(await redis.set('key', '2')).toBe('OK')
})

it("reads go to replicas with the program's rights", async () => {
  await cluster.waitHealthy({ hurry: true })
  await using redis = as('listener', { readFrom: 'replica' })
  await reached(redis, 'ready')
  await measured(cluster, redis)
  const [reader] = Object.keys(await readsDuring(cluster, () => redis.get('key')))
  expect(namesOf(cluster.replicas)).toContain(reader)
})

it.each(['role', 'command'])('a program reads and writes without %s', async (right) => {
  await lessen('program', right)
  await using redis = as('listener', { username: 'less' })
  const errors = errorsOf(redis)
  expect(await redis.set('key', '1')).toBe('OK')
  await redis.from('replica').get('key')
  expect(errors).toEqual([])
})

it('a program that may not do INFO reads no replica, and is told why', async () => {
  await lessen('program', 'info')
  await using redis = as('listener', { username: 'less', timing: { discoveryTimeoutMs: 500 } })
  expect(await redis.set('key', '1')).toBe('OK')
  const error = await rejection(redis.from('replica').get('key'))
  expect(codeOf(error)).toBe('NO_REPLICA_AVAILABLE')
  expect(String(error)).toContain("'info' command")
})

it('a program that may not do WAIT writes nothing durable, and is told why', async () => {
  await lessen('program', 'wait')
  await using redis = as('listener', { username: 'less' })
  const error = await rejection(redis.durable({ replicas: 1, timeoutMs: 1000 }).set('key', '1'))
  expect(codeOf(error)).toBe('DURABILITY_NOT_REACHED')
  expect(String(error)).toContain("'wait' command")
})

it.each(rightsWithout('refused'))('without %s a switchover is refused', async (right) => {
  const isForSentinels = right.startsWith('sentinel|')
  await lessen(isForSentinels ? 'conductor' : 'operator', right)
  const users = isForSentinels ? (['less', 'operator'] as const) : (['conductor', 'less'] as const)
  await using redis = as(users[0], { username: users[1], lazyConnect: true })
  const [to] = cluster.replicas.map(placeOf)
  expect(codeOf(await rejection(redis.switchover({ to })))).toBe('SWITCHOVER_REFUSED')
})

it('a switchover is refused nothing as operator and conductor', async () => {
  await cluster.waitHealthy({ hurry: true })
  await refusals()
  await using redis = as('conductor', { username: 'operator', lazyConnect: true })
  const [to] = cluster.replicas.map(placeOf)
  expect(await redis.switchover({ to })).toMatchObject({ to, sealed: true, left: [] })
  // It has ended the harness' own connections, too.
  expect(await until(refusals, { timeoutMs: 5000, what: 'the servers to be asked' })).toEqual([])
})

it.each([
  ['status', 'looker'],
  ['doctor', 'examiner'],
])('%s is refused nothing with a user that can change nothing', async (command, user) => {
  for (const node of cluster.nodes)
    await cluster.command(node, 'ACL', 'SETUSER', 'looker', 'on', '>secret', '-@all', '+role', '+info')
  await refusals()
  const env = {
    REDIS_SENTINELS: cluster.sentinelList,
    REDIS_USERNAME: user,
    REDIS_PASSWORD: 'secret',
    REDIS_SENTINEL_USERNAME: 'observer',
    REDIS_SENTINEL_PASSWORD: 'secret',
  }
  expect((await switchmaster(env, command)).stdout).toContain(`127.0.0.1:${cluster.master.port}`)
  // It asks for a failover of no master, to see whether this user may.
  expect(new Set(await refusals())).toEqual(new Set(command === 'doctor' ? ['sentinel|failover'] : []))
})

it("doctor takes nothing for a fault that only the program's user may not see", async () => {
  const env = {
    REDIS_SENTINELS: cluster.sentinelList,
    REDIS_USERNAME: 'program',
    REDIS_PASSWORD: 'secret',
    REDIS_SENTINEL_USERNAME: 'listener',
    REDIS_SENTINEL_PASSWORD: 'secret',
  }
  const { findings } = JSON.parse((await switchmaster(env, 'doctor', '--json')).stdout)
  expect(findings.map(({ code }: { readonly code: string }) => code)).not.toContain('sentinel-lacks-rights')
})

it.each(rightsWithout('`SENTINEL_NOT_PERMITTED`'))('a client whose user may not do %s is told so', async (right) => {
  await lessen('listener', right)
  await using redis = as('less')
  errorsOf(redis)
  const error = await next(redis, 'error')
  expect(codeOf(error)).toBe('SENTINEL_NOT_PERMITTED')
  expect(String(error)).toContain(`+${right}`)
})

it('a user that may not PING loses no connection by that', async () => {
  await lessen('listener', 'ping')
  await using redis = as('less', { timing: { heartbeatIntervalMs: 100 } })
  await until(() => redis.topology.quorum.reachable === 3 || undefined, { timeoutMs: 5000, what: 'three sentinels' })
  const changes: unknown[] = []
  redis.topology.on('sentinels-changed', (change) => changes.push(change))
  for (let beat = 0; beat < 3; beat++) {
    await refusals()
    await until(async () => (await refusals()).includes('ping') || undefined, {
      timeoutMs: 5000,
      what: 'a refused PING',
    })
  }
  expect(changes).toEqual([])
})
