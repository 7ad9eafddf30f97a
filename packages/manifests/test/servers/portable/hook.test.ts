import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Servers } from '../../../../client/test/servers/cli/servers.js'
import { openLink } from '../../../../e2e/src/clusters/link.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import { startMasters } from '../../../../e2e/src/clusters/local/start.js'
import { type LocalNode, published, type SentinelEvent } from '../../../../e2e/src/index.js'
import { SCRIPTS } from '../../unit/scripts/shells.js'
import {
  failOverWithWaitingWrite,
  logOf,
  longestSilence,
  roleOf,
  runHook,
  SOON,
  start,
  successorOf,
} from './cluster.js'

const textOf = (file: string) => (existsSync(file) ? readFileSync(file, 'utf8') : '')

/** Replaces the system log with a file, and returns that. */
const stubSystemLog = (folder: string) => {
  writeFileSync(join(folder, 'logger'), '#!/bin/sh\necho "$*" >>"$0.out"\n', { mode: 0o755 })
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`)
  onTestFinished(() => void vi.unstubAllEnvs())
  return join(folder, 'logger.out')
}

/** Starts a master and a sentinel whose file is outside its dir, unless the lines say otherwise. */
const startWithoutPath = async (servers: Servers, lines: string) => {
  const systemLog = stubSystemLog(servers.folder)
  const master = await servers.start({ name: 'master', kind: 'redis', host: 0, login: {}, config: '' })
  const dir = join(servers.folder, 'work')
  const log = join(dir, 'sentinel.log')
  mkdirSync(dir)
  const config = `dir ${dir}
    logfile ${log}
    sentinel monitor mymaster ${master.host} ${master.port} 1
    sentinel down-after-milliseconds mymaster 1200
    sentinel notification-script mymaster ${SCRIPTS}failover-hook.sh
    ${lines}`
  const login = lines.includes('requirepass') ? { password: 'secret' } : {}
  await servers.start({ name: 'sentinel', kind: 'sentinel', host: 0, login, config })
  return { master, log, systemLog }
}

test.for([
  ['in its dir', 'requirepass secret\ndir ../sentinel', ''],
  ['through INFO', '', ''],
  ['through INFO with REDIS_SENTINEL_PASSWORD', 'requirepass secret', 'secret'],
  ['among its arguments', 'requirepass secret\nset-proc-title no', ''],
] as const)("the hook finds the sentinel's file %s", async ([, lines, password], ctx) => {
  if (process.platform !== 'linux') ctx.skip('needs /proc')
  await using servers = new Servers()
  vi.stubEnv('REDIS_SENTINEL_PASSWORD', password)
  const { master, log } = await startWithoutPath(servers, lines)
  await master.end('SIGKILL')
  await expect.poll(() => textOf(log), SOON).toMatch(/hook for mymaster|-script-error/)
  expect(textOf(log)).toContain(`no early pause: ${master.host}:${master.port} does not reply`)
  expect(textOf(log)).not.toContain('-script-error')
})

test("a hook that cannot find the file says so at the sentinel's start, in its log and in the system log", async () => {
  await using servers = new Servers()
  const { log, systemLog } = await startWithoutPath(servers, 'requirepass secret')
  await expect.poll(() => textOf(log), SOON).toContain('-script-error')
  for (const file of [log, systemLog]) expect(textOf(file)).toContain('Set SWITCHMASTER_SENTINEL_CONF')
})

test('with mutual TLS, the other sentinels complete a failover whose leader has died', async () => {
  await using cluster = await start({ tls: 'mutual', password: 'secret', sentinelPassword: 'other' })
  const old = cluster.master
  const { write } = await failOverWithWaitingWrite(cluster)
  await expect.poll(() => roleOf(cluster, old), { ...SOON, interval: 10 }).toBe('slave')
  await cluster.killWithScripts(cluster.sentinels[0] as LocalNode)
  const next = await successorOf(cluster, old)
  expect(await write).toMatch(/Connection is closed/)
  await expect.poll(() => cluster.command(next, 'SET', 'key', 'new'), SOON).toBe('OK')
  await expect.poll(() => cluster.command(old, 'GET', 'key'), SOON).toBe('new')
})

test("a frozen replica does not hold up the leader's hook until the pause has expired", async () => {
  // The hooks of other sentinels would take the remaining steps, unless the announcement reached them late.
  await using cluster = await start({ sentinels: 1, quorum: 1 })
  const leader = cluster.sentinels[0] as LocalNode
  await cluster.pause(cluster.replicas[0] as LocalNode)
  await expect.poll(() => longestSilence(cluster, leader), SOON).toBeGreaterThan(6000)
  await cluster.command(leader, 'SENTINEL', 'FAILOVER', 'mymaster')
  await expect.poll(() => leader.log(), SOON).toMatch(/released its clients|disconnected the clients/)
  expect(await leader.log()).not.toContain('WARNING')
})

const connectionsTo = async (node: LocalNode) =>
  String(await (node as ServerProcess).ask('CLIENT', 'LIST')).match(/name=sentinel-hook-cmd/g)?.length ?? 0

test('with TLS, each sentinel keeps a connection for the pause, which follows the master and ends with it', async () => {
  await using cluster = await start({ tls: true, password: 'secret', sentinelPassword: 'other' })
  const old = cluster.master
  await expect.poll(() => connectionsTo(old), SOON).toBe(3)
  // From here on, only the part of the hook that is already running can pause the master.
  writeFileSync(join(cluster.folder, 'scripts/failover-hook.sh'), '#!/bin/sh\n')
  await cluster.failover()
  const next = await successorOf(cluster, old)
  expect(await cluster.command(old, 'INFO', 'commandstats')).toContain('client|pause:calls=2,')
  await expect.poll(() => connectionsTo(next), SOON).toBe(3)
  await cluster.kill(cluster.sentinels[0] as LocalNode)
  await expect.poll(() => connectionsTo(next), SOON).toBe(2)
})

test('with TLS, the connection for the pause leaves a master that never replies', async () => {
  await using cluster = await start({ tls: true })
  const old = cluster.master
  await expect.poll(() => connectionsTo(old), SOON).toBe(3)
  await cluster.pause(old)
  await cluster.failover()
  const next = await successorOf(cluster, old)
  await expect.poll(() => connectionsTo(next), SOON).toBe(3)
})

test('with TLS, the connection for the pause ends when its master is removed', async () => {
  await using cluster = await start({ tls: true, replicas: 0, sentinels: 1 })
  const { master } = cluster
  const sentinel = cluster.sentinels[0] as ServerProcess
  // A master that is added while the listener starts is both in the file and in an event, and gets two connections.
  await expect.poll(() => connectionsTo(master), SOON).toBe(1)
  for (const name of ['other', 'other', 'third']) {
    await sentinel.ask('SENTINEL', 'MONITOR', name, master.host, master.port, 1)
    await expect.poll(() => connectionsTo(master), SOON).toBe(2)
    await sentinel.ask('SENTINEL', 'REMOVE', name)
    await expect.poll(() => connectionsTo(master), SOON).toBe(1)
  }
  // Besides the listener and the hook for mymaster, the last subscriber stays until the next event.
  const subscribers = async () => String(await sentinel.ask('CLIENT', 'LIST')).match(/ sub=3 /g) ?? []
  await expect.poll(async () => (await subscribers()).length, SOON).toBeLessThanOrEqual(2)
  expect(await sentinel.log()).not.toContain('ERROR')
})

test('with TLS, a user who may not hear of removals still gets a connection for the pause', async () => {
  await using cluster = await start({ tls: true, replicas: 0, sentinels: 1 })
  const { master } = cluster
  const sentinel = cluster.sentinels[0] as ServerProcess
  await expect.poll(() => connectionsTo(master), SOON).toBe(1)
  await sentinel.ask('ACL', 'SETUSER', 'default', 'resetchannels', '&+*', '&-failover-*', '&__sentinel__:hello')
  // The sentinel closes the subscription for mymaster, which has a channel that is now forbidden.
  await expect.poll(() => connectionsTo(master), SOON).toBe(0)
  await sentinel.ask('SENTINEL', 'MONITOR', 'other', master.host, master.port, 1)
  await expect.poll(() => sentinel.ask('CLIENT', 'LIST'), SOON).toContain(' sub=2 ')
  await expect.poll(() => connectionsTo(master), SOON).toBe(1)
})

test('of two masters that are moved at the same moment, the hook pauses and announces both', async () => {
  const clusters = await startMasters(2, { hooks: true, downAfterMs: 120_000, replicas: 1 })
  await using first = clusters[0]
  const leader = first.sentinels[0] as ServerProcess
  const link = await openLink(leader.linkOptions)
  onTestFinished(() => link.disconnect())
  await link.pipeline(clusters.map(({ masterName }) => ['sentinel', 'failover', masterName])).exec()
  for (const { masterName } of clusters)
    await expect.poll(() => leader.log(), SOON).toContain(`+switch-master ${masterName} `)
  const log = await leader.log()
  expect(log.match(/\+vote-for-leader/g)).toHaveLength(1)
  expect(log).not.toMatch(/no early pause: the sentinel|does not lead/)
})

test("a repeated or late run changes nothing, and the user's script gets the event", async () => {
  await using cluster = await start()
  const [old, leader] = [cluster.master, cluster.sentinels[0] as LocalNode]
  await (await failOverWithWaitingWrite(cluster)).write
  const next = await successorOf(cluster, old)
  await cluster.waitHealthy({ hurry: true })
  await cluster.command(next, 'CONFIG', 'RESETSTAT')
  const reasons = { '+elected-leader': /is no longer the master/, '+selected-slave': /^$/, '+switch-master': /^$/ }
  for (const [channel, reason] of Object.entries(reasons)) {
    const { payload } = cluster.events.first(published(channel)) as SentinelEvent
    expect(await runHook(cluster, leader, channel, payload)).toEqual({
      stdout: expect.stringMatching(reason),
      stderr: '',
    })
  }
  expect(await cluster.command(next, 'INFO', 'commandstats')).not.toMatch(/pause|slaveof/)

  const script = join(cluster.folder, 'own script.sh')
  writeFileSync(script, '#!/bin/sh\necho "$1|$2"\nexit 1\n', { mode: 0o755 })
  await expect(
    runHook(cluster, leader, '+sdown', 'a * b', { SWITCHMASTER_NOTIFICATION_SCRIPT: script, HOOK_CALLER: '' }),
  ).rejects.toMatchObject({
    code: 1,
    stdout: '+sdown|a * b\n',
  })
  stubSystemLog(cluster.folder)
  await expect(
    runHook(cluster, leader, '+monitor', 'master mymaster', { SWITCHMASTER_SENTINEL_CONF: 'missing.conf' }),
  ).rejects.toMatchObject({ code: 2, stdout: expect.stringContaining('Set SWITCHMASTER_SENTINEL_CONF') })
  expect(await logOf(cluster.sentinels)).not.toMatch(/-script-error|ERROR/)
})
