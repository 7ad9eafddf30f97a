// Full disks. Each row has an operator do for plain Redis what the scripts do by themselves.
import { mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from 'vitest'
import type { ClusterNode } from '../../../../e2e/src/clusters/cluster.js'
import { isDisconnect } from '../../../../e2e/src/clusters/link.js'
import { SmallDisk } from '../small-disk.js'
import { type Deployment, IS_REDIS_6 } from './deployment.js'
import * as files from './files.js'
import type { Row } from './run.js'
import * as steps from './steps.js'

const needs = 'the right to mount a tmpfs'
const WAIT_FOR_ROOM = { seconds: 15, reason: 'a node does not start until it has room, and then needs a full resync' }
/** This is more than the unused end of a file's last block. */
const PADDING = 'x'.repeat(70_000)

/** Moves a stopped node's data to a small disk. A host's own folder also holds its log, which has to stay writable. */
const moveToSmallDisk = (cluster: Deployment, node: ClusterNode): SmallDisk => {
  const isPod = cluster.variant === 'pods'
  const disk = new SmallDisk(isPod ? cluster.dataOf(node) : mkdtempSync(join(tmpdir(), 'switchmaster-disk-')))
  cluster.onClose(() => disk[Symbol.asyncDispose]())
  if (isPod) return disk
  files.moveDataAway(cluster, node, disk.folder)
  files.edit(cluster, [node], 'dir', disk.folder)
  return disk
}

const useSmallDisks = async (cluster: Deployment, nodes: readonly ClusterNode[]): Promise<SmallDisk[]> => {
  await cluster.stopAll()
  const disks = nodes.map((node) => moveToSmallDisk(cluster, node))
  await cluster.startAll()
  await cluster.settle()
  return disks
}

/** Sends a write that leaves no key, and that a full disk cannot take. */
const overflow = (cluster: Deployment, master: ClusterNode): Promise<unknown> =>
  cluster.send(master, [['MULTI'], ['SET', 'padding', PADDING], ['DEL', 'padding'], ['EXEC']]).catch((error) => {
    if (!isDisconnect(error)) throw error
  })

const untilLogged = async (cluster: Deployment, nodes: readonly ClusterNode[], text: string): Promise<void> => {
  if (cluster.variant === 'plain') return
  for (const node of nodes)
    await cluster.until(`${node.name} to log "${text}"`, async () => (await node.log()).includes(text), 30_000)
}

const untilExited = async (cluster: Deployment, ...nodes: ClusterNode[]): Promise<void> => {
  await untilLogged(cluster, nodes, 'WAITING: the disk is full')
  if (cluster.variant !== 'plain') return
  await cluster.until('the nodes to exit', () => nodes.every(({ state }) => state === 'stopped'))
}

const makeRoom = async (cluster: Deployment, disks: readonly SmallDisk[]): Promise<void> => {
  for (const disk of disks) disk.makeRoom()
  if (cluster.variant === 'plain') await cluster.start(...cluster.nodes.filter(({ state }) => state === 'stopped'))
  await cluster.settle()
}

/** Gives each node a full resync, after which it appends to a file that a rewrite has opened. */
const resyncAll = async (cluster: Deployment): Promise<void> => {
  await steps.forceFullResync(cluster, await cluster.settle())
  await cluster.settle()
  await steps.failOver(cluster)
  await steps.forceFullResync(cluster, await cluster.settle())
  await cluster.settle()
}

/** Starts the stopped nodes on full disks, and makes room once the scripts wait for it. */
const startWhileFull = async (
  cluster: Deployment,
  disks: readonly SmallDisk[],
  start: () => Promise<unknown>,
): Promise<void> => {
  const stopped = cluster.nodes.filter(({ state }) => state === 'stopped')
  const makeRoomLater = async (): Promise<void> => {
    await untilLogged(cluster, stopped, 'WAITING: the disk is full')
    for (const disk of disks) disk.makeRoom()
  }
  await Promise.all([makeRoomLater(), start()])
}

export const DISK_ROWS: readonly Row[] = [
  {
    name: "a replica's disk fills up",
    needs,
    data: ['old', 'new'],
    async everywhere(cluster, master, replica) {
      const disks = await useSmallDisks(cluster, [replica])
      for (const disk of disks) disk.fill(200_000)
      await untilLogged(cluster, [replica], 'WARNING: the disk is nearly full')
      for (const disk of disks) disk.fill()
      await overflow(cluster, master)
      await untilExited(cluster, replica)
      await cluster.writeTo(master, 'new')
      await makeRoom(cluster, disks)
      expect((await cluster.master()).name).toBe(master.name)
    },
  },
  {
    name: "the master's disk fills up",
    needs,
    layout: { downAfterMs: 60_000 },
    data: ['old', 'new'],
    async everywhere(cluster, master) {
      const disks = await useSmallDisks(cluster, [master])
      await cluster.write('new')
      for (const disk of disks) disk.fill()
      await overflow(cluster, master)
      await untilExited(cluster, master)
      await steps.expectReplaced(cluster, master)
      await makeRoom(cluster, disks)
    },
  },
  {
    name: 'all disks fill up after resyncs, and the cluster is restarted later',
    needs,
    layout: { config: steps.SMALL_BACKLOG },
    wait: WAIT_FOR_ROOM,
    data: ['old', 'new'],
    async everywhere(cluster) {
      const disks = await useSmallDisks(cluster, cluster.nodes)
      await resyncAll(cluster)
      const master = await cluster.master()
      // The master's disk takes one more write, which ends the replicas.
      for (const [index, disk] of disks.entries()) disk.fill(cluster.nodes[index] === master ? 100_000 : 0)
      await overflow(cluster, master)
      await untilExited(cluster, ...cluster.nodes.filter((node) => node !== master))
      await cluster.ask(master, 'CONFIG', 'SET', 'min-replicas-to-write', 0)
      await overflow(cluster, master)
      await untilExited(cluster, master)
      await makeRoom(cluster, disks)
      await cluster.write('new')
      await steps.restartAll(cluster)
    },
  },
  {
    name: 'all disks fill up after resyncs with appendfsync everysec, and the cluster is restarted as soon as there is room',
    needs,
    layout: { config: { appendfsync: 'everysec', ...steps.SMALL_BACKLOG }, downAfterMs: 60_000 },
    wait: WAIT_FOR_ROOM,
    data: ['old', 'new'],
    async everywhere(cluster) {
      // Redis 6.2 leaves no gap, and its replicas crash on a full disk.
      if (IS_REDIS_6) return cluster.write('new')
      const disks = await useSmallDisks(cluster, cluster.nodes)
      await resyncAll(cluster)
      await cluster.write('new')
      await steps.askAll(cluster, 'CONFIG SET replica-ignore-disk-write-errors yes')
      for (const disk of disks) disk.fill(8192)
      await overflow(cluster, await cluster.master())
      await untilLogged(cluster, cluster.nodes, 'Redis cannot write its AOF')
      for (const node of cluster.nodes)
        await cluster.until('a failed write', async () => (await cluster.info(node)).aof_last_write_status === 'err')
      for (const disk of disks) disk.makeRoom()
      if (cluster.variant === 'plain') {
        await cluster.settle()
        await steps.askAll(cluster, 'BGREWRITEAOF')
        await cluster.settle()
      }
      await steps.restartAll(cluster)
    },
  },
  {
    name: 'the cluster is stopped and started while all disks are full',
    needs,
    wait: WAIT_FOR_ROOM,
    data: ['old', 'new'],
    async everywhere(cluster) {
      const disks = await useSmallDisks(cluster, cluster.nodes)
      await cluster.write('new')
      for (const disk of disks) disk.fill()
      // Redis refuses to stop if it cannot save its snapshot.
      await (cluster.variant === 'plain' ? steps.losePower(cluster) : cluster.stopAll())
      await startWhileFull(cluster, disks, () => cluster.startAll())
    },
  },
  {
    name: 'the master crashes on a full disk, with a snapshot newer than its last write',
    needs,
    data: ['old'],
    async everywhere(cluster, master) {
      const disks = await useSmallDisks(cluster, [master])
      await steps.ageFiles()
      await cluster.ask(master, 'SAVE')
      for (const disk of disks) disk.fill()
      await cluster.crash(master)
      await startWhileFull(cluster, disks, () => cluster.start(master))
    },
  },
  {
    name: 'the master is stopped because its disk is full',
    needs,
    layout: { downAfterMs: 60_000 },
    data: ['old'],
    async everywhere(cluster, master) {
      const disks = await useSmallDisks(cluster, [master])
      for (const disk of disks) disk.fill()
      await (cluster.variant === 'plain' ? cluster.powerOff(master) : cluster.stop(master))
      await steps.expectReplaced(cluster, master)
      for (const disk of disks) disk.makeRoom()
      await cluster.start(master)
    },
  },
  {
    name: 'appendonly is turned on in the file, and no disk has room for the AOF',
    needs,
    layout: { config: { appendonly: 'no' } },
    data: ['old'],
    settings: { appendonly: 'yes' },
    plainMayLose: 'it ignores dump.rdb, and starts with an empty AOF',
    async onHosts(cluster, master) {
      await cluster.ask(master, 'SET', 'padding', PADDING.repeat(8))
      await cluster.settle()
      await cluster.stopAll()
      const disks = cluster.nodes.map((node) => moveToSmallDisk(cluster, node))
      const dumps = () => disks.map(({ folder }) => readFileSync(join(folder, 'dump.rdb'), 'base64'))
      const before = dumps()
      // An empty AOF would fit.
      for (const disk of disks) disk.fill(400 * 1024)
      files.edit(cluster, cluster.nodes, 'appendonly', 'yes')
      if (cluster.variant === 'plain') return cluster.startAll()
      await cluster.start(...cluster.sentinels)
      await Promise.all(cluster.nodes.map((node) => steps.expectRefusal(cluster, node, 'Check the free space')))
      expect(dumps()).toEqual(before)
      for (const disk of disks) disk.makeRoom()
      await cluster.stop(...cluster.sentinels)
      await cluster.startAll()
      await cluster.ask(await cluster.settle(), 'DEL', 'padding')
    },
  },
]
