import { appendFileSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { LocalCluster, LocalNode } from '../../../../e2e/src/index.js'
import { SOON, start } from './cluster.js'

const priorityOf = async (cluster: LocalCluster, node: LocalNode) =>
  /slave_priority:(\d+)/.exec(String(await cluster.command(node, 'INFO', 'replication')))?.[1]

const confOf = async (cluster: LocalCluster, node: LocalNode) =>
  /config_file:(.*)/.exec(String(await cluster.command(node, 'INFO', 'server')))?.[1] as string

/** Restarts a replica with these lines. Its resync begins only when the returned function is called. */
const restartUnsynced = async (cluster: LocalCluster, replica: LocalNode, lines: string) => {
  const delaySync = (seconds: number) =>
    cluster.command(cluster.master, 'CONFIG', 'SET', 'repl-diskless-sync-delay', seconds)
  const conf = await confOf(cluster, replica)
  await cluster.command(cluster.master, 'CONFIG', 'SET', 'repl-diskless-sync', 'yes')
  await delaySync(100)
  await cluster.kill(replica)
  appendFileSync(conf, `\n${lines}\n`)
  await cluster.start(replica)
  return { conf, sync: () => delaySync(0) }
}

test("a restarted replica gets the operator's priority back after its sync, and keeps an edit of its file", async () => {
  await using cluster = await start()
  const [replica] = cluster.replicas as [LocalNode]
  const { conf, sync } = await restartUnsynced(cluster, replica, 'replica-priority 7')
  expect(await priorityOf(cluster, replica)).toBe('0')
  await cluster.command(replica, 'CONFIG', 'REWRITE')
  appendFileSync(conf, 'maxmemory 123mb\n')

  await sync()

  await expect.poll(() => readFileSync(conf, 'utf8'), SOON).toMatch(/^replica-priority 7$/m)
  expect(await priorityOf(cluster, replica)).toBe('7')
  expect(readFileSync(conf, 'utf8')).toMatch(/^maxmemory 123mb$/m)
  expect(readFileSync(conf, 'utf8')).not.toContain('replica-priority 0')
})

test('the temporary priority that version 0.4.0 has saved is repaired', async () => {
  await using cluster = await start()
  const [replica] = cluster.replicas as [LocalNode]
  const { conf, sync } = await restartUnsynced(cluster, replica, 'replica-priority 1900000007')
  expect(readFileSync(conf, 'utf8')).toMatch(/^replica-priority 7$/m)
  await sync()
  await expect.poll(() => priorityOf(cluster, replica), SOON).toBe('7')
})

test.for([
  ['it is 0', 'replica-priority 0', '0'],
  ['the supervisor could not set it back', 'rename-command CONFIG ""', '100'],
])('a restarted replica keeps its priority if %s', async ([, lines, priority]) => {
  await using cluster = await start()
  const [replica] = cluster.replicas as [LocalNode]
  await restartUnsynced(cluster, replica, lines as string)
  expect(await priorityOf(cluster, replica)).toBe(priority)
})
