import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { diagnosis, switchmaster } from './switchmaster.js'

const HEALTHY = {
  downAfterMs: 5000,
  config: { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1' },
}

let redis: LocalCluster
beforeAll(async () => {
  redis = await startLocal(HEALTHY)
})
afterAll(() => redis?.close())

const setUser = (nodes: readonly LocalNode[], name: string, ...rules: string[]) =>
  Promise.all(nodes.map((node) => redis.command(node, 'ACL', 'SETUSER', name, ...rules)))

const APPLICATION = ['on', '>secret', '&*', '+@all', '-@admin']
const as = (name: string, query = '') => ({
  REDIS_URL: `redis+sentinel://${name}:secret@${redis.sentinelList}/${redis.masterName}${query}`,
})
const outcomeFor = async (env: Readonly<Record<string, string>>) =>
  JSON.parse((await switchmaster(env, 'doctor', '--json', '--timeout', '9s')).stdout).failures[0].outcome

it('suggests the failover hook without failing, and predicts a shorter pause with it', async () => {
  await using hooked = await startLocal({ ...HEALTHY, hooks: true })
  const reportOf = async ({ env }: LocalCluster, ...args: string[]) => {
    const { exitCode, stdout } = await switchmaster(env, 'doctor', '--json', '--timeout', '9s', ...args)
    const { findings, suggestions, failures } = JSON.parse(stdout)
    expect({ exitCode, findings }).toEqual({ exitCode: 0, findings: [] })
    return { suggestions: suggestions.length, downtimeMs: failures[0].downtimeMs }
  }
  expect(await reportOf(redis)).toEqual({ suggestions: 3, downtimeMs: 7000 })
  expect(await reportOf(redis, '--accept', 'failover-hook-missing')).toEqual({ suggestions: 0, downtimeMs: 7000 })
  expect(await reportOf(hooked)).toEqual({ suggestions: 0, downtimeMs: 6000 })
})

it('writes nothing, even as a user who may not call MULTI', async () => {
  await setUser(redis.nodes, 'plain', ...APPLICATION, '~*', '-multi')
  await Promise.all([diagnosis(redis.env), diagnosis(as('plain'))])
  expect(await redis.command(redis.master, 'INFO', 'persistence')).toContain('rdb_changes_since_last_save:0\r')
  expect(await redis.command(redis.master, 'DBSIZE')).toBe(0)
})

it('sees a user who cannot write on the replicas, as that user and as an administrator', async () => {
  await setUser(redis.nodes, 'shop', ...APPLICATION, '~shop:*')
  await setUser(redis.replicas, 'shop', '-@write')
  expect(await Promise.all([redis.env, as('shop'), as('shop', '?keyPrefix=shop:')].map(outcomeFor))).toEqual([
    'down',
    'down',
    'down',
  ])
  expect(await diagnosis(redis.env)).toEqual(['failure-stops-writes', 'users-differ'])
  await setUser(redis.nodes, 'shop', '-@write')
  expect(await diagnosis(as('shop'))).toContain('user-cannot-write')
})

it('sees a database that does not exist, or that the user may not select on a replica', async () => {
  await setUser(redis.nodes, 'third', ...APPLICATION, '~*')
  await setUser(redis.replicas, 'third', '-select')
  const found = await Promise.all(['/0', '/3', '/99'].map((db) => diagnosis(as('third', db))))
  expect(found.map((codes) => codes.includes('database-refused'))).toEqual([false, true, true])
  await Promise.all(redis.nodes.map((node) => redis.command(node, 'ACL', 'DELUSER', 'third')))
})

it('sees that no replica could follow a new master, although the present links last', async () => {
  await setUser(redis.nodes, 'default', '-psync')
  try {
    const { findings, failures } = JSON.parse(
      (await switchmaster(redis.env, 'doctor', '--json', '--timeout', '9s')).stdout,
    )
    expect(failures[0].outcome).toBe('down')
    expect(findings[0].command).toContain('ACL SETUSER default +psync')
  } finally {
    await setUser(redis.nodes, 'default', '+@all')
  }
})

it('sees that the master refuses writes now', async () => {
  await redis.command(redis.master, 'CONFIG', 'SET', 'min-replicas-to-write', 3)
  try {
    expect(await diagnosis(redis.env)).toEqual(['writes-refused'])
  } finally {
    await redis.command(redis.master, 'CONFIG', 'SET', 'min-replicas-to-write', 1)
  }
})

it('fails only for the warnings that are not accepted', async () => {
  const exitCodeWith = async (...args: string[]) =>
    (await switchmaster(redis.env, 'doctor', '--timeout', '9s', ...args)).exitCode
  await redis.command(redis.master, 'CONFIG', 'SET', 'replica-read-only', 'no')
  const calls = [[], ['--accept', 'no-persistence'], ['--accept', 'no-persistence,replica-writable']]
  const misuses = [
    ['--accept', 'replica-writeable'],
    ['--accept', 'master-down'],
  ]
  expect(await Promise.all([...calls, ...misuses].map((args) => exitCodeWith(...args)))).toEqual([1, 1, 0, 2, 2])
})

it('sees a renamed EXEC, without which a sentinel promotes no replica', async () => {
  const renamed = await startLocal({ replicas: 0, sentinels: 1, config: { 'rename-command': 'EXEC RUN' } })
  onTestFinished(() => renamed.close())
  expect(await diagnosis(renamed.env)).toContain('commands-renamed')
})
