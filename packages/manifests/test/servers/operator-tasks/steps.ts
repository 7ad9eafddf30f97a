// The procedures and faults that the rows of the table are made of.
import { copyFileSync, existsSync, mkdtempSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { type Activity, activityOf } from '../../../../e2e/src/clusters/activity.js'
import type { ClusterNode } from '../../../../e2e/src/clusters/cluster.js'
import { isDisconnect } from '../../../../e2e/src/clusters/link.js'
import { resolveLocalOptions } from '../../../../e2e/src/clusters/local/options.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import { beginActivity, FILLER } from '../../../../e2e/src/clusters/local/slow-data.js'
import { startWithSettings } from '../../../../e2e/src/clusters/local/start.js'
import { BATCH_SIZE } from './compare.js'
import { type Deployment, REPLY_TIMEOUT_MS } from './deployment.js'
import { cli, dumpOf, edit, eraseDisk, moveDataAway, temporaryFilesOf } from './files.js'
import type { Hosts } from './hosts.js'
import { Pods } from './pods.js'

/** Lets enough time pass that the next file to be written is clearly newer than the others. */
export const ageFiles = (): Promise<void> => sleep(4000)

/** Restarts the nodes one at a time, each when the one before is in sync again. */
export const restart = async <Node extends ClusterNode>(
  cluster: Deployment<Node>,
  nodes: readonly Node[],
  whileStopped?: (node: Node) => unknown,
): Promise<void> => {
  for (const node of nodes) {
    await cluster.stop(node)
    await whileStopped?.(node)
    await cluster.start(node)
    await cluster.settle()
  }
}

export const restartAll = async (cluster: Deployment, whileStopped?: () => unknown): Promise<void> => {
  await cluster.stopAll()
  await whileStopped?.()
  await cluster.startAll()
  await cluster.settle()
}

/** The service manager restarts the node after a second. */
export const crashAndRestart = async (cluster: Deployment, node: ClusterNode): Promise<void> => {
  await cluster.crash(node)
  await sleep(1000)
  await cluster.start(node)
}

/** Cuts the power of all servers, once the nodes have written what they hold. */
export const losePower = async (cluster: Deployment): Promise<void> => {
  for (const node of cluster.survivors)
    await cluster.until(
      `${node.name} to write its AOF`,
      async () => !Number((await cluster.info(node)).aof_buffer_length),
    )
  await cluster.powerOff(...cluster.sentinels, ...cluster.survivors)
}

/** Stops the sentinels, and sends SHUTDOWN to every node. */
export const shutDownAll = async (cluster: Hosts): Promise<void> => {
  await cluster.stop(...cluster.sentinels)
  for (const node of cluster.nodes) await expect(cluster.send(node, [['SHUTDOWN']])).rejects.toSatisfy(isDisconnect)
  await cluster.until('the nodes to exit', () => cluster.nodes.every(({ state }) => state === 'stopped'))
}

export const askAll = async (cluster: Deployment, ...commands: string[]): Promise<void> => {
  for (const command of commands) for (const node of cluster.nodes) await cluster.ask(node, ...command.split(' '))
}

export const setPriority = async (cluster: Hosts, replica: ServerProcess, priority: number): Promise<void> => {
  await cluster.ask(replica, 'CONFIG', 'SET', 'replica-priority', priority)
  await cluster.ask(replica, 'CONFIG', 'REWRITE')
  await cluster.untilListed(replica, priority)
}

export const changePassword = async (cluster: Hosts, password: string): Promise<void> => {
  await askAll(cluster, `CONFIG SET masterauth ${password}`, `CONFIG SET requirepass ${password}`)
  cluster.password = password
  for (const sentinel of cluster.sentinels)
    await cluster.ask(sentinel, 'SENTINEL', 'SET', cluster.masterName, 'auth-pass', password)
  await askAll(cluster, 'CONFIG REWRITE')
  await cluster.settle()
}

/** Checks that the scripts have replaced a stopped master. The row's down-after must be too long to do that. */
export const expectReplaced = async (cluster: Deployment, master: ClusterNode): Promise<void> => {
  if (cluster.variant === 'plain') return
  await cluster.until(`the scripts to replace ${master.name}`, async () => (await cluster.master()) !== master, 15_000)
}

export const expectWarning = async (cluster: Hosts, node: ServerProcess): Promise<void> => {
  if (cluster.variant === 'plain') return
  await cluster.until(`a warning from ${node.name}`, async () => /supervisor.*WARNING/.test(await node.log()), 10_000)
}

export const expectRefusal = async (cluster: Hosts, node: ServerProcess, remedy: string): Promise<void> => {
  await expect(cluster.start(node)).rejects.toThrow(/exited during startup.*ERROR/s)
  expect(cluster.exitCodeOf(node)).toBeGreaterThan(0)
  expect(await node.log(), 'the remedy').toContain(remedy)
}

export const expectNoConversion = async (cluster: Deployment): Promise<void> => {
  for (const node of cluster.nodes) expect((await node.log()).match(/converting.*/)?.[0], node.name).toBeUndefined()
}

/** Moves the master with SENTINEL FAILOVER, and returns the new one. The pause saves plain Redis a full resync. */
export const failOver = async (cluster: Deployment): Promise<ClusterNode> => {
  const old = await cluster.master()
  await cluster.until('a sentinel to accept the failover', async () => {
    await cluster.ask(cluster.sentinels[0] as ClusterNode, 'SENTINEL', 'FAILOVER', cluster.masterName)
    return true
  })
  await cluster.ask(old, 'CLIENT', 'PAUSE', 3000, 'WRITE')
  await cluster.until('a new master', async () => (await cluster.master()) !== old)
  // On Redis 6.2, a fork keeps the connections open that the failover has closed, and they never get a reply.
  cluster.disconnect()
  const master = await cluster.master()
  if (cluster.variant === 'plain')
    for (const node of cluster.nodes)
      if (node !== master) await cluster.ask(node, 'REPLICAOF', master.host, master.port)
  return master
}

/** The accident that a restore undoes. */
export const spoilData = async (cluster: Deployment): Promise<void> => {
  await ageFiles()
  await cluster.delete('old')
  await cluster.write('mistake')
}

export const putBackup = (cluster: Hosts, node: ServerProcess, backup: string): void => {
  moveDataAway(cluster, node)
  copyFileSync(backup, dumpOf(cluster, node))
}

/** Starts a node that has only a dump.rdb. The supervisor builds the AOF, whereas plain Redis would start empty. */
export const startFromBackup = async (cluster: Hosts, node: ServerProcess): Promise<void> => {
  if (cluster.variant === 'supervisor') return cluster.start(node)
  edit(cluster, [node], 'appendonly', 'no')
  await cluster.start(node)
  await cluster.until('the backup to load', async () => (await cluster.info(node)).loading === '0')
  await cluster.ask(node, 'CONFIG', 'SET', 'appendonly', 'yes')
  await cluster.ask(node, 'CONFIG', 'REWRITE')
}

/** The manual's restore. The sentinels keep running. */
export const restore = async (cluster: Hosts, backup: string): Promise<void> => {
  const master = await cluster.master()
  const replicas = cluster.nodes.filter((node) => node !== master)
  await cluster.stop(...replicas.filter(({ state }) => state === 'running'))
  await cluster.stop(master)
  putBackup(cluster, master, backup)
  await startFromBackup(cluster, master)
  await cluster.start(...replicas)
}

/** Makes the node's next snapshots and AOF rewrites take this long for each batch, as with a large data set. */
export const slowSaves = (cluster: Deployment, node: ClusterNode, seconds: number): Promise<unknown> =>
  cluster.ask(node, 'CONFIG', 'SET', 'rdb-key-save-delay', (seconds * 1e6) / BATCH_SIZE)

/** Resolves when INFO shows the activity. The cluster must have slow data. */
export const begin = async (cluster: Deployment, activity: Activity, replica: ClusterNode): Promise<void> => {
  const controls = {
    nodes: cluster.nodes,
    master: await cluster.master(),
    command: cluster.ask.bind(cluster),
    kill: cluster.crash.bind(cluster),
    start: cluster.start.bind(cluster),
  }
  await beginActivity(controls, activity, replica)
}

/** Checks that every node ends with all of the slow data, and that the scripts leave no temporary file. */
export const expectCompleteCopies = async (cluster: Deployment): Promise<void> => {
  await cluster.settle()
  for (const node of cluster.nodes) {
    const isIdle = async () => !activityOf(new Map(Object.entries(await cluster.info(node))))
    await cluster.until(`${node.name} to finish saving`, isIdle)
    expect((await cluster.info(node))[`db${FILLER.db}`]).toContain(`keys=${FILLER.keys},`)
    if (cluster.variant !== 'plain') expect(temporaryFilesOf(cluster, node), node.name).toEqual([])
  }
}

export const SMALL_BACKLOG = { 'repl-backlog-size': '16kb' }

/** Disconnects the replicas, and writes more than {@link SMALL_BACKLOG} before they return. */
export const forceFullResync = async (cluster: Deployment, master: ClusterNode): Promise<void> => {
  const syncs = async () => Number((await cluster.info(master)).sync_full)
  const before = await syncs()
  const filler = Array.from({ length: 10 }, () => ['PUBLISH', 'filler', 'x'.repeat(20_000)])
  await cluster.send(master, [['MULTI'], ['CLIENT', 'KILL', 'TYPE', 'replica'], ...filler, ['EXEC']])
  await cluster.until('the full resync to begin', async () => (await syncs()) >= before + cluster.nodes.length - 1)
}

/** Replaces a replica's disk. The replica stays empty, because the master's snapshot is slow. */
export const beginFirstSync = async (cluster: Deployment, master: ClusterNode, fresh: ClusterNode): Promise<void> => {
  await slowSaves(cluster, master, 90)
  await cluster.powerOff(fresh)
  eraseDisk(cluster, fresh)
  await cluster.start(fresh)
  await cluster.untilListed(fresh, cluster.variant === 'plain' ? 100 : 0)
  await ageFiles()
  expect(await cluster.ask(fresh, 'DBSIZE'), 'keys of the new replica').toBe(0)
}

export const crashDuringFirstSync = async (
  cluster: Deployment,
  master: ClusterNode,
  fresh: ClusterNode,
): Promise<void> => {
  await beginFirstSync(cluster, master, fresh)
  await crashAndRestart(cluster, master)
}

/** Promotes a replica that still rewrites its AOF after a resync, writes the batch "new", and restarts all after a power loss. */
export const losePowerDuringRewrite = async (
  cluster: Deployment,
  master: ClusterNode,
  replica: ClusterNode,
): Promise<void> => {
  const isRewriting = async () => (await cluster.info(replica)).aof_rewrite_in_progress === '1'
  await slowSaves(cluster, replica, 200)
  await forceFullResync(cluster, master)
  await cluster.until('the rewrite after the resync', isRewriting)
  await slowSaves(cluster, replica, 0)
  await cluster.settle(replica)
  expect((await failOver(cluster)).name).toBe(replica.name)
  await cluster.writeTo(await cluster.settle(replica), 'new')
  await cluster.settle(replica)
  expect(await isRewriting(), 'the AOF is still incomplete').toBe(true)
  await cluster.powerOff(...cluster.servers)
  await cluster.startAll()
}

/** Has the sentinels also watch another master, with other data, as "mymaster". */
export const addSecondMaster = async (cluster: Hosts): Promise<void> => {
  const settings = resolveLocalOptions({ replicas: 0, sentinels: 1, masterName: 'second' }, process.env)
  const second = await startWithSettings({ ...settings, replyTimeoutMs: REPLY_TIMEOUT_MS })
  cluster.onClose(() => second.close())
  await second.command(second.master, 'SET', 'foreign', 1)
  for (const sentinel of cluster.sentinels)
    await cluster.ask(sentinel, 'SENTINEL', 'MONITOR', 'mymaster', second.master.host, second.master.port, 2)
}

/** Drops the request with which the next pod to start raises its priority. Returns a check that it was dropped. */
export const dropPriorityRequest = (cluster: Deployment): (() => void) => {
  if (!(cluster instanceof Pods)) return () => {}
  const bin = mkdtempSync(join(cluster.confOf(), '../../bin-'))
  const script = `#!/bin/sh
case "$*" in *'replica-priority 100'*) ! mkdir '${bin}/dropped' 2>/dev/null || exec sleep 10 ;; esac
exec '${cli()}' "$@"\n`
  for (const name of ['redis-cli', 'valkey-cli']) writeFileSync(join(bin, name), script, { mode: 0o755 })
  cluster.env.PATH = `${bin}:${process.env.PATH}`
  return () => expect(existsSync(join(bin, 'dropped')), 'a request was dropped').toBe(true)
}
