import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { codesOf, findingsOf, follow, HEALTHY, settled } from '../versions/advice.js'
import { formatAddress, MASTER_NAME, Servers, START_TIMEOUT_MS } from './servers.js'

const CLUSTER = { replicas: 2, sentinels: 3, downAfterMs: 5000, config: HEALTHY }

it('doctor passes the server scripts for a durable application', async () => {
  await using redis = await startLocal({ ...CLUSTER, hooks: true })
  expect(await findingsOf({ ...redis.env, SWITCHMASTER_DURABLE: 'true' })).toEqual([])
})

it("doctor's commands make a cluster fit for a durable application", async () => {
  const config = {
    ...HEALTHY,
    appendonly: 'no',
    appendfsync: 'everysec',
    save: '3600 1',
    maxmemory: '1gb',
    'maxmemory-policy': 'allkeys-lru',
  }
  await using redis = await startLocal({ ...CLUSTER, config })
  for (const [index, node] of redis.nodes.entries()) {
    await redis.command(node, 'CONFIG', 'SET', 'replica-priority', 100 + index)
    await redis.command(node, 'ACL', 'SETUSER', 'default', ...(index ? ['resetkeys', '~app:*'] : ['-zscore']))
  }
  const env = { REDIS_URL: `redis+sentinel://${redis.sentinelList}/${redis.masterName}?durable=true` }
  const findings = await findingsOf(env)
  expect(codesOf(findings)).toEqual(expect.arrayContaining(['durable-at-risk', 'durable-evicted', 'snapshots-only']))
  expect(findings.filter(({ code }) => code === 'marker-denied')).toHaveLength(3)
  await follow(findings, env)
  expect(codesOf(await findingsOf(env))).not.toContain('marker-denied')
  for (const node of redis.nodes) await redis.command(node, 'ACL', 'SETUSER', 'default', 'allkeys', '+@all')
  await settled(env, Array(3).fill('supervisor-missing'))
  for (const node of redis.nodes) await redis.command(node, 'CONFIG', 'SET', 'appendfsync', 'always')
  await settled(env, [])
  expect(await redis.command(redis.master, 'DBSIZE')).toBe(0)
})

it("doctor's commands give the default client its full protection back", async () => {
  await using redis = await startLocal(CLUSTER)
  for (const node of redis.nodes) await redis.command(node, 'ACL', 'SETUSER', 'default', '-zadd', '-wait')
  const findings = (await findingsOf(redis.env)).filter(({ code }) => code === 'protection-reduced')
  expect(findings).toHaveLength(3)
  await follow(findings, redis.env)
  await settled(redis.env, [])
})

it('doctor finds a node that has failed to store its role', async (ctx) => {
  await using redis = await startLocal(CLUSTER)
  const file = join(redis.folder, redis.master.name, 'redis.conf')
  rmSync(file)
  mkdirSync(file)
  await expect(redis.command(redis.master, 'CONFIG', 'REWRITE')).rejects.toThrow()
  const stats = String(await redis.command(redis.master, 'INFO', 'commandstats'))
  if (!stats.includes('config|rewrite')) ctx.skip('Redis 6.2 does not count subcommands')
  rmSync(file, { recursive: true })
  await follow(await settled(redis.env, ['role-not-stored']), redis.env)
  await settled(redis.env, [])
})

it('doctor leads with a forgotten auth-pass, and does not ask for more servers', async () => {
  await using servers = new Servers()
  const node = {
    kind: 'redis',
    login: { password: 'secret' },
    config: 'requirepass secret\nmasterauth secret',
  } as const
  const master = await servers.start({ ...node, name: 'redis-0', host: 0 })
  const config = `protected-mode no\nsentinel monitor ${MASTER_NAME} ${master.host} ${master.port} 2`
  const sentinel = await servers.start({ name: 'sentinel-0', kind: 'sentinel', host: 0, login: {}, config })
  const env = { REDIS_SENTINELS: formatAddress(sentinel), REDIS_PASSWORD: 'secret' }
  const critical = async () => (await findingsOf(env)).filter(({ severity }) => severity === 'critical')
  const codes = () => expect.poll(async () => codesOf(await critical()), { timeout: START_TIMEOUT_MS })
  await codes().toEqual(['sentinel-auth-fails'])
  await follow(await critical(), env)
  await codes().not.toContain('sentinel-auth-fails')
})
