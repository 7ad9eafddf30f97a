import { appendFileSync, readdirSync, readlinkSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openLink } from '../../../../e2e/src/clusters/link.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import type { LocalCluster, LocalNode } from '../../../../e2e/src/index.js'
import { atNight } from '../../../../e2e/test/rounds.js'
import { SOON, start, successorOf } from '../portable/cluster.js'

/** With this delay for each key, a child outlasts the test. */
const ENDLESS_MICROSECONDS = 600_000_000

const untilInfo = (cluster: LocalCluster, node: LocalNode, pattern: RegExp) =>
  expect.poll(() => cluster.command(node, 'INFO'), SOON).toMatch(pattern)

const writeKey = async (cluster: LocalCluster) => {
  await cluster.command(cluster.master, 'SET', 'key', 'kept')
  await cluster.command(cluster.master, 'WAIT', 2, 0)
}

const startChild = async (cluster: LocalCluster, command: string) => {
  await writeKey(cluster)
  await untilInfo(cluster, cluster.master, /rdb_bgsave_in_progress:0/)
  await cluster.command(cluster.master, 'CONFIG', 'SET', 'rdb-key-save-delay', ENDLESS_MICROSECONDS)
  await cluster.command(cluster.master, command)
}

test.each(['BGSAVE', ...atNight('BGREWRITEAOF')])(
  'a master that crashes during %s is replaced, and its file removed',
  async (command) => {
    await using cluster = await start()
    const { master } = cluster
    const folder = join(cluster.folder, master.name)
    const temporaryFiles = () => readdirSync(folder).filter((name) => name.startsWith('temp-'))
    await startChild(cluster, command)
    await expect.poll(temporaryFiles, SOON).toHaveLength(1)
    const [unfinished] = temporaryFiles()
    writeFileSync(join(folder, 'temp-20270101.rdb'), 'mine')

    await cluster.kill(master)
    expect(await cluster.command(await successorOf(cluster, master), 'GET', 'key')).toBe('kept')
    await cluster.start(master)
    expect(temporaryFiles()).not.toContain(unfinished)
    expect(temporaryFiles()).toContain('temp-20270101.rdb')
  },
)

test("a crashed master's child is ended after the supervisor's temporary folder was deleted", async (ctx) => {
  if (process.platform !== 'linux') ctx.skip('needs /proc')
  await using cluster = await start()
  const { master } = cluster
  rmSync(readlinkSync(`/proc/${master.pid}/fd/9`), { recursive: true })
  await startChild(cluster, 'BGSAVE')
  await cluster.kill(master)
  expect(await cluster.command(await successorOf(cluster, master), 'GET', 'key')).toBe('kept')
})

test('a failover during a snapshot disconnects the clients of the old master', async () => {
  await using cluster = await start()
  const { master } = cluster
  const link = await openLink((master as ServerProcess).linkOptions)
  await startChild(cluster, 'BGSAVE')
  await cluster.command(cluster.master, 'CLIENT', 'PAUSE', 100_000, 'WRITE')
  await cluster.failover()
  await expect.poll(() => link.status, SOON).toBe('end')
  // A cancelled snapshot is repeated.
  await expect.poll(() => master.log(), SOON).not.toMatch(/cancelled redis-rdb-bgsave(?!.*Background saving started)/s)
})

test('a replica that is stopped while it writes its first AOF finishes it, and exits', async () => {
  await using cluster = await start({ config: { appendonly: 'no' } })
  const node = cluster.replicas[0] as LocalNode
  await writeKey(cluster)
  await cluster.command(node, 'CONFIG', 'SET', 'rdb-key-save-delay', 4_000_000)
  // Most versions do this after a full resync.
  await cluster.command(node, 'CONFIG', 'SET', 'appendonly', 'yes')
  await untilInfo(cluster, node, /aof_rewrite_in_progress:1/)
  // Without sentinels, the stop does not wait for their next poll.
  await Promise.all(cluster.sentinels.map((sentinel) => cluster.kill(sentinel)))
  await cluster.stop(node)
  expect(await node.log()).toMatch(/Writing initial AOF, can't exit.*AOF rewrite finished successfully.*bye bye/s)
})

test("a replica's buffer follows maxmemory, also after a rewrite, unless the user limits it", async () => {
  await using cluster = await start({ config: { maxmemory: '13gb', 'repl-backlog-size': '64mb' }, replicas: 1 })
  const node = cluster.replicas[0] as LocalNode
  const limitAfter = async (line: string) => {
    await cluster.killWithScripts(node)
    appendFileSync(join(cluster.folder, node.name, 'redis.conf'), `${line}\n`)
    await cluster.start(node)
    await expect.poll(() => cluster.command(node, 'CONFIG', 'REWRITE'), SOON).toBe('OK')
    const limits = String(await cluster.command(node, 'CONFIG', 'GET', 'client-output-buffer-limit'))
    return Math.round(Number(/(?:slave|replica) (\d+)/.exec(limits)?.[1]) / 2 ** 20)
  }
  expect(await limitAfter('')).toBe(64 + 1792)
  expect(await limitAfter('maxmemory 26gb')).toBe(64 + 3584)
  expect(await limitAfter('maxmemory 100mb')).toBe(256)
  expect(await limitAfter('client-output-buffer-limit slave 70mb 0 0')).toBe(70)
  expect(await limitAfter('maxmemory 13gb')).toBe(70)
})

test('only a replica with an AOF and the shipped snapshot rule stops without a snapshot', async () => {
  await using cluster = await start({ replicas: 3, config: { save: '3600 1' } })
  const [, ownRule, withoutAof] = cluster.replicas as LocalNode[]
  await cluster.command(ownRule, 'CONFIG', 'SET', 'save', '900 1')
  await cluster.command(withoutAof, 'CONFIG', 'SET', 'appendonly', 'no')
  await Promise.all(cluster.sentinels.map((sentinel) => cluster.kill(sentinel)))
  await Promise.all(cluster.nodes.map((node) => cluster.stop(node)))
  const logs = await Promise.all(cluster.nodes.map((node) => node.log()))
  expect(logs.map((log) => log.includes('final RDB snapshot'))).toEqual([true, false, true, true])
})
