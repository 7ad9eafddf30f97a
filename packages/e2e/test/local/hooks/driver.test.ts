import { mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { until } from '../../../src/base/wait.js'
import { findRedisServer } from '../../../src/clusters/local/binary.js'
import type { ServerProcess } from '../../../src/clusters/local/server-process.js'
import { HOOK, scriptsIn } from '../../../src/clusters/local/server-scripts.js'
import { isPromotion, startLocal } from '../../../src/index.js'
import { atNight } from '../../rounds.js'

test('a server without a command-line client beside it is refused', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'server-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const redisServer = join(folder, 'redis-server')
  await symlink(findRedisServer(undefined, process.env), redisServer)
  await expect(startLocal({ hooks: true, redisServer })).rejects.toThrow('needs redis-cli or valkey-cli')
  await expect(startLocal({ hooks: 'yes' as never })).rejects.toThrow('Expected hooks to be true or false')
})

test.each(['kill', ...atNight('stop')] as const)('after %s, the supervisor has the master replaced', async (fault) => {
  const secure = { tls: 'mutual', password: 'data "secret" \\ ü', sentinelPassword: 'sentinel secret' } as const
  // The sentinels would not notice by themselves within the test's time.
  await using cluster = await startLocal({
    ...secure,
    hooks: true,
    network: 'proxied',
    masterName: 'cache',
    downAfterMs: 600_000,
  })
  const master = cluster.master as ServerProcess
  expect(await cluster.command(master, 'INFO', 'server')).toContain(`process_id:${master.pid}\r`)
  await cluster[fault](master)
  expect(master.state).toBe('stopped')
  await cluster.events.waitFor(isPromotion)
  await cluster.start(master)
  expect(await cluster.command(master, 'INFO', 'replication')).toContain('role:slave')
  await cluster.killWithScripts(master)
  expect(master.session?.pids()).toEqual([])
})

test("a hook shares its sentinel's partition, survives its death, and ends with the cluster", async () => {
  await using cluster = await startLocal({
    hooks: true,
    network: 'proxied',
    replicas: 1,
    sentinels: 1,
    downAfterMs: 600_000,
  })
  const sentinel = cluster.sentinels[0] as ServerProcess
  const wait = { timeoutMs: 30_000, what: 'the hook' }
  await until(() => sentinel.hookPids().length === 0 || undefined, wait)
  const pings = [sentinel, ...cluster.nodes].map(
    ({ name, host, port }) => `"$SWITCHMASTER_CLI" -h ${host} -p ${port} PING ${name} >>replies`,
  )
  const hook = [
    '#!/bin/sh',
    'case $2 in *other*) ;; *) exit ;; esac',
    ...pings,
    'mv replies reached',
    'timeout 100 sleep 100\n',
  ]
  await writeFile(join(scriptsIn(cluster.folder), HOOK), hook.join('\n'))
  // A connection that came from no node would pass this partition.
  await cluster.isolate(sentinel, { from: cluster.master, how: 'reset' })
  await cluster.delay(sentinel, sentinel, 600_000)
  await cluster.command(sentinel, 'SENTINEL', 'MONITOR', 'other', cluster.master.host, cluster.master.port, 1)
  const reached = await until(() => readFile(join(cluster.folder, sentinel.name, 'reached'), 'utf8'), wait)
  expect(reached).toBe('sentinel-0\nredis-1\n')

  await cluster.kill(sentinel)
  expect(sentinel.hookPids()).not.toEqual([])
  await cluster.close()
  expect(sentinel.scriptPids()).toEqual([])
})
