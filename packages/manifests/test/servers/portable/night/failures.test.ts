import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { hookRules } from '../../../../../client/cli/doctor/permissions.js'
import { type LocalNode, published, type SentinelEvent } from '../../../../../e2e/src/index.js'
import { failOverWithWaitingWrite, logOf, roleOf, SOON, start, successorOf } from '../cluster.js'

const SENTINEL_USER =
  'sentinel on >secret resetchannels &__sentinel__:hello +multi +slaveof +ping +exec +subscribe +config|rewrite +role +publish +info +client|setname +client|kill +script|kill'

const withUser = (grants: string) =>
  start({
    password: 'secret',
    config: { user: `${SENTINEL_USER} ${grants}` },
    sentinelConfig: { 'sentinel auth-user': 'mymaster sentinel' },
  })

test("the documented grants are enough, beside another master's password", async () => {
  await using cluster = await withUser(hookRules('nodes').join(' '))
  await using other = await start({
    hooks: false,
    masterName: 'x',
    sentinelConfig: {},
    password: 'x',
    sentinels: 1,
    replicas: 0,
  })
  for (const sentinel of cluster.sentinels) {
    await cluster.command(sentinel, 'SENTINEL', 'MONITOR', 'other', other.master.host, other.master.port, 2)
    await cluster.command(sentinel, 'SENTINEL', 'SET', 'other', 'auth-pass', 'x')
  }
  const old = cluster.master
  expect(await (await failOverWithWaitingWrite(cluster)).write).toMatch(/Connection is closed/)
  await expect.poll(() => roleOf(cluster, old), SOON).toBe('slave')
  await cluster.waitHealthy({ hurry: true })
  expect(await cluster.command(old, 'ACL', 'LOG')).toEqual([])
})

test('without the grant for a pause, the hook warns and leaves the master to Sentinel', async () => {
  await using cluster = await withUser('')
  const old = cluster.master
  await cluster.failover()
  await expect.poll(() => logOf(cluster.sentinels), SOON).toMatch(/refused CLIENT PAUSE.*disconnected the clients/s)
  expect(await logOf(cluster.sentinels)).not.toContain(`repointed ${old.host}:${old.port}`)
})

test('a master with writes that the promoted node lacks is not repointed', async () => {
  await using cluster = await start({ network: 'proxied' })
  const old = cluster.master
  await cluster.delay(old, cluster.replicas, 5000)
  await cluster.command(old, 'SET', 'key', 'only here')
  await cluster.failover()
  await expect.poll(() => logOf(cluster.sentinels), SOON).toContain('which Sentinel will discard')
  expect(await roleOf(cluster, old)).toBe('master')
})

test('a master accepts writes again if no replica is promoted', async () => {
  await using cluster = await start({ config: { 'min-replicas-to-write': '0' } })
  for (const replica of cluster.replicas) await cluster.pause(replica)
  await cluster.failover()
  await expect.poll(() => logOf(cluster.sentinels), SOON).toContain('has not been promoted')
  expect(await cluster.command(cluster.master, 'INFO', 'commandstats')).toContain('client|pause')
  expect(await cluster.command(cluster.master, 'SET', 'key', 1)).toBe('OK')
})

test('a new master that dies right after the repointing is replaced', async () => {
  await using cluster = await start({ downAfterMs: 4000 })
  const old = cluster.master
  await failOverWithWaitingWrite(cluster)
  await expect.poll(() => roleOf(cluster, old), { ...SOON, interval: 10 }).toBe('slave')
  const { payload } = cluster.events.first(published('+selected-slave')) as SentinelEvent
  await cluster.killWithScripts(cluster.nodes.find(({ port }) => payload.includes(`:${port} `)) as LocalNode)
  await expect.poll(async () => cluster.command(await cluster.findMaster(), 'SET', 'key', 1), SOON).toBe('OK')
})

test('after a power loss the replicas wait for the master, which converts its files for a new setting', async () => {
  await using cluster = await start({ config: { appendonly: 'no' } })
  const { master, replicas } = cluster
  await cluster.command(master, 'SET', 'key', 'kept')
  await cluster.command(master, 'SAVE')
  await Promise.all(cluster.nodes.map((node) => cluster.killWithScripts(node)))
  for (const { name } of cluster.nodes) appendFileSync(join(cluster.folder, name, 'redis.conf'), 'appendonly yes\n')
  // A deployment tool has restored an earlier role.
  appendFileSync(join(cluster.folder, master.name, 'redis.conf'), `replicaof 127.0.0.1 ${replicas[0]?.port}\n`)
  const started = Promise.all(replicas.map((node) => cluster.start(node)))
  for (const node of replicas) await expect.poll(() => node.log(), SOON).toContain('may have the newest data')
  await cluster.start(master)
  await started
  await cluster.waitHealthy({ hurry: true })
  expect(cluster.master).toBe(master)
  expect(await master.log()).not.toContain('Connecting to MASTER')
  for (const node of cluster.nodes) expect(await cluster.command(node, 'GET', 'key')).toBe('kept')
})

test('a master does not yield to a replica that was disconnected before its last writes', async () => {
  await using cluster = await start({ replicas: 1, password: 'secret', config: { 'min-replicas-to-write': '0' } })
  const { master } = cluster
  await cluster.command(cluster.replicas[0] as LocalNode, 'CONFIG', 'SET', 'masterauth', 'wrong')
  await cluster.command(master, 'CLIENT', 'KILL', 'TYPE', 'replica')
  await cluster.command(master, 'SET', 'key', 'only here')
  await cluster.stop(master)
  await cluster.start(master)
  expect(await roleOf(cluster, master)).toBe('master')
  await expect.poll(() => cluster.command(master, 'GET', 'key'), SOON).toBe('only here')
})

test('a demoted master that is the only replica refuses no write, and replicates', async () => {
  await using cluster = await start({ replicas: 1 })
  const old = cluster.master
  expect(await (await failOverWithWaitingWrite(cluster)).write).toMatch(/Connection is closed/)
  const next = await successorOf(cluster, old)
  await expect.poll(() => cluster.command(next, 'SET', 'key', 'new'), SOON).toBe('OK')
  await expect.poll(() => cluster.command(old, 'GET', 'key'), SOON).toBe('new')
})

test('the sentinels keep a link without pings open, and without them it needs only partial resyncs', async () => {
  await using cluster = await start({ replicas: 1, config: { 'repl-timeout': '4' } })
  const info = () => cluster.command(cluster.master, 'INFO')
  await expect.poll(info, SOON).toMatch(/uptime_in_seconds:\d\d/)
  expect(await info()).toMatch(/sync_full:1\s+sync_partial_ok:0/)
  await Promise.all(cluster.sentinels.map((sentinel) => cluster.kill(sentinel)))
  await expect.poll(info, SOON).toMatch(/sync_full:1\s+sync_partial_ok:2/)
  expect(await cluster.command(cluster.master, 'SET', 'key', 1)).toBe('OK')
})
