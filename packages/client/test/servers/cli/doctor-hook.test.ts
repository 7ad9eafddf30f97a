import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { aclRules, SENTINEL } from '../../../cli/doctor/permissions.js'
import { cure, finds } from './curing.js'
import { switchmaster } from './switchmaster.js'

const HOOK = fileURLToPath(new URL('../../../../../server/scripts/failover-hook.sh', import.meta.url))

it("doctor finds the hook's missing commands and channels, and its command grants them", async () => {
  const config = { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1' }
  await using redis = await startLocal({ hooks: true, config, downAfterMs: 2500 })
  const user = ['SETUSER', 'sentinel', 'on', '>secret', 'resetchannels']
  for (const node of redis.nodes) await redis.command(node, 'ACL', ...user, ...aclRules(SENTINEL), '+client|setname')
  for (const sentinel of redis.sentinels)
    await redis.command(sentinel, 'SENTINEL', 'SET', redis.masterName, 'auth-user', 'sentinel', 'auth-pass', 'secret')
  // A sentinel of Redis 6.2 keeps its connections when the user changes.
  for (const node of redis.nodes) await redis.command(node, 'CLIENT', 'KILL', 'TYPE', 'normal')
  await redis.command(redis.sentinels[0], 'ACL', 'SETUSER', 'default', '-publish')

  await finds(redis, ['hook-lacks-rights'])
  expect(await cure(redis)).toEqual(['hook-lacks-rights'])
  await finds(redis, [])
  expect(String(await redis.command(redis.master, 'ACL', 'GETUSER', 'sentinel'))).toContain('__switchmaster__:handover')
  expect(await redis.command(redis.sentinels[0], 'PUBLISH', '__sentinel__:hello', '')).toBe(1)
})

it('doctor suggests the listener only where it sees no hook, or several masters with its line', async () => {
  await using redis = await startLocal({ sentinelConfig: { 'sentinel deny-scripts-reconfig': 'no' } })
  const [several, one, hidden] = redis.sentinels
  for (const sentinel of [several, one]) {
    await redis.command(sentinel, 'SENTINEL', 'MONITOR', 'other', redis.master.host, redis.master.port, 3)
    await redis.command(sentinel, 'SENTINEL', 'SET', redis.masterName, 'notification-script', HOOK)
  }
  await redis.command(several, 'SENTINEL', 'SET', 'other', 'notification-script', HOOK)
  await redis.command(hidden, 'ACL', 'SETUSER', 'default', '-client')

  const { suggestions, unchecked } = JSON.parse(
    (await switchmaster(redis.env, 'doctor', '--json', '--timeout', '9s')).stdout,
  )
  expect(suggestions).toMatchObject([{ code: 'failover-hook-causes-ties', at: `${several.host}:${several.port}` }])
  expect(unchecked).toContainEqual({ check: 'hook-listener', reason: expect.stringContaining(`:${hidden.port}.`) })
})
