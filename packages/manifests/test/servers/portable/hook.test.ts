import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type LocalNode, published, type SentinelEvent } from '../../../../e2e/src/index.js'
import { failOverWithWaitingWrite, logOf, roleOf, runHook, SOON, start, successorOf } from './cluster.js'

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

test('with TLS, each sentinel keeps a connection for the pause, which follows the master and ends with it', async () => {
  await using cluster = await start({ tls: true, password: 'secret', sentinelPassword: 'other' })
  const connectionsTo = async (node: LocalNode) =>
    String(await cluster.command(node, 'CLIENT', 'LIST')).match(/name=sentinel-hook-cmd/g)?.length ?? 0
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

test("a repeated or late run changes nothing, and the user's script gets the event", async () => {
  await using cluster = await start()
  const [old, leader] = [cluster.master, cluster.sentinels[0] as LocalNode]
  await (await failOverWithWaitingWrite(cluster)).write
  const next = await successorOf(cluster, old)
  await cluster.waitHealthy({ hurry: true })
  await cluster.command(next, 'CONFIG', 'RESETSTAT')
  for (const channel of ['+elected-leader', '+selected-slave']) {
    const { payload } = cluster.events.first(published(channel)) as SentinelEvent
    expect(await runHook(cluster, leader, channel, payload)).toEqual({ stdout: '', stderr: '' })
  }
  expect(await cluster.command(next, 'INFO', 'commandstats')).not.toMatch(/pause|slaveof/)

  const script = join(cluster.folder, 'own script.sh')
  writeFileSync(script, '#!/bin/sh\necho "$1|$2"\nexit 1\n', { mode: 0o755 })
  await expect(
    runHook(cluster, leader, '+sdown', 'a * b', { SWITCHMASTER_NOTIFICATION_SCRIPT: script }),
  ).rejects.toMatchObject({
    code: 1,
    stdout: '+sdown|a * b\n',
  })
  await expect(
    runHook(cluster, leader, '+monitor', 'master mymaster', { SWITCHMASTER_SENTINEL_CONF: 'missing.conf' }),
  ).rejects.toMatchObject({ code: 2, stdout: expect.stringContaining('Set SWITCHMASTER_SENTINEL_CONF') })
  expect(await logOf(cluster.sentinels)).not.toMatch(/-script-error|ERROR/)
})
