import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { openLink } from '../../../../e2e/src/clusters/link.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { entries, gather } from '../../../cli/cluster/gather.js'
import { askWaiting } from '../../../cli/cluster/waiting.js'
import { resolve } from '../../../src/options/resolve.js'
import type { ResolvedSentinel } from '../../../src/options/resolved.js'
import { createUsers } from '../credentials/shipped-users.js'
import { codesOf, findingsOf, HEALTHY } from '../versions/advice.js'
import { switchmaster } from './switchmaster.js'

let cluster: LocalCluster

beforeAll(async () => {
  cluster = await startLocal({ downAfterMs: 5000, hooks: true, config: HEALTHY, password: 'a', sentinelPassword: 'b' })
  const scripts = 'sentinel scripts +client|setname +client|list'
  await createUsers(cluster, 'redis billing ~billing:* &billing:*', 'sentinel shop', scripts)
})
afterAll(() => cluster?.close())

const as = (user: string, sentinelUser: string): Record<string, string> => ({
  ...cluster.env,
  REDIS_USERNAME: user,
  REDIS_PASSWORD: 'secret',
  REDIS_SENTINEL_USERNAME: sentinelUser,
  REDIS_SENTINEL_PASSWORD: 'secret',
  SWITCHMASTER_DURABLE: 'true',
})

it.each([
  ['program', 'listener'],
  ['billing', 'shop'],
])('doctor and status pass for %s and %s, and say what they could not check', async (user, sentinelUser) => {
  const doctor = await switchmaster(as(user, sentinelUser), 'doctor', '--timeout', '9s')
  expect(doctor).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/Not checked:\n {2}settings: /) })
  expect(doctor.stdout).not.toMatch(/^(warning|critical)|SETUSER|Possible loss: every/m)
  const status = await switchmaster(as(user, sentinelUser), 'status', '--check', '--timeout', '9s')
  expect(status).toMatchObject({ exitCode: 0, stderr: '', stdout: expect.stringContaining('not checked') })
  expect(status.stdout).not.toContain('NOPERM')
})

it("doctor advises only the user's own markers", async () => {
  const deniedWith = async (env: object) =>
    (await findingsOf({ ...as('billing', 'shop'), ...env })).find(({ code }) => code === 'marker-denied')
  expect((await deniedWith({ SWITCHMASTER_MARKER_PREFIX: 'other:' }))?.command).toContain('~other:billing/*')
  expect(await deniedWith({ SWITCHMASTER_KEY_PREFIX: 'other:' })).toBeUndefined()
  expect(
    await deniedWith({ SWITCHMASTER_KEY_PREFIX: 'billing:', SWITCHMASTER_MARKER_PREFIX: 'other:' }),
  ).toBeUndefined()
})

it('doctor accepts the shipped users, and finds a replica on which program has another password', async () => {
  expect(await findingsOf(cluster.env)).toEqual([])
  for (const replica of cluster.replicas) await cluster.command(replica, 'ACL', 'SETUSER', 'program', 'resetpass', '>x')
  expect(codesOf(await findingsOf(cluster.env))).toEqual(['failure-stops-writes', 'users-differ'])
})

it("a waiting node is described by the scripts' user, and never by an application's", async () => {
  const { host, port } = cluster.master
  const [sentinel] = cluster.sentinels as [LocalNode]
  for (const [username, address] of [
    ['scripts', `${host}:1`],
    ['listener', `${host}:${port}`],
  ] as const) {
    const link = await openLink({ ...(sentinel as ServerProcess).linkOptions, username, password: 'secret' })
    onTestFinished(() => link.disconnect())
    await link.call('HELLO', 2, 'SETNAME', `switchmaster-waiting,${address},data,1,master,1,a,1,${cluster.masterName}`)
  }
  const resolved = resolve([], cluster.env, () => '') as ResolvedSentinel
  const observation = await gather({ resolved, limitMs: 3000 })
  const { sentinel: entry } = entries(resolved.readSecrets(), { translate: undefined, limitMs: 3000 })
  expect(await askWaiting(observation, entry)).toMatchObject([{ port: 1 }])
})
