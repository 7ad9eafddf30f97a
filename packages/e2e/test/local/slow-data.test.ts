import { setImmediate } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import type { ServerProcess } from '../../src/clusters/local/server-process.js'
import { Session } from '../../src/clusters/local/session.js'
import { beginActivity, slowDataConfig, writeFiller } from '../../src/clusters/local/slow-data.js'
import { waitUntilInSync } from '../../src/faults/recovery.js'
import { type LocalCluster, startLocal } from '../../src/index.js'

const start = (config = {}) => startLocal({ replicas: 0, sentinels: 1, config })

/** Begins a snapshot that outlasts the test. */
const fork = async (cluster: LocalCluster): Promise<void> => {
  await writeFiller(cluster, cluster.master)
  await cluster.command(cluster.master, 'CONFIG', 'SET', 'rdb-key-save-delay', 60_000_000)
  await cluster.command(cluster.master, 'BGSAVE')
}

test.each([
  ['no command with slow data', slowDataConfig(), 0],
  ['at most one command otherwise', {}, 1],
])('a closed connection that a child holds open costs %s', async (_, config, failures) => {
  await using cluster = await start(config)
  const { master } = cluster
  await fork(cluster)
  await cluster.command(master, 'CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'no')
  await setImmediate()
  if (failures > 0) await cluster.command(master, 'PING').catch(() => {})
  expect(await cluster.command(master, 'PING')).toBe('PONG')
})

describe.each(['start', 'close'] as const)('%s()', (method) => {
  test('ends the child that a killed server has left', async ({ skip }) => {
    if (process.platform !== 'linux') skip('needs Linux')
    await using cluster = await start()
    const session = new Session(cluster.master.pid as number)
    await fork(cluster)
    await cluster.kill(cluster.master)
    expect(session.pids()).toHaveLength(1)
    await cluster[method](cluster.master)
    expect(session.pids()).toEqual([])
  })
})

test('stop() ends a server that refuses while it writes its first AOF', async () => {
  await using cluster = await start({ 'rdb-key-save-delay': '250' })
  await writeFiller(cluster, cluster.master)
  await cluster.command(cluster.master, 'CONFIG', 'SET', 'appendonly', 'yes')
  await cluster.stop(cluster.master)
  expect(await cluster.master.log()).toContain("Writing initial AOF, can't exit")
})

test('a replica replies LOADING while it loads slow data', async ({ signal }) => {
  const config = { ...slowDataConfig(), appendonly: 'yes', appendfsync: 'always' }
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, config })
  const replica = cluster.replicas[0] as ServerProcess
  await writeFiller(cluster, cluster.master)
  await waitUntilInSync({ cluster, over: signal })
  await beginActivity(cluster, 'load', replica)
  await expect(cluster.command(replica, 'GET', 'key')).rejects.toThrow('LOADING')
})
