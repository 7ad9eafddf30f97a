// After a power loss or a scale-down, late, outdated and empty nodes arrive in any order. The best copy of the data must survive.
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { switchmaster } from '../../../../client/test/servers/cli/switchmaster.js'
import type { ClusterNode } from '../../../../e2e/src/clusters/cluster.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import type { ScriptedPod } from '../scripted-pod.js'
import { type Deployment, TIMERS } from './deployment.js'
import * as files from './files.js'
import { Hosts } from './hosts.js'
import { Pods } from './pods.js'
import type { Row } from './run.js'
import * as steps from './steps.js'

const WAIT_FOR_NODES = { seconds: 40, reason: 'a missing node may have the only copy of a write' }
const DISCARDS = 'whichever node is there first overwrites the others'

/** Gives the scripts of the stopped nodes a clock that the returned function moves on by an hour, past any timer. */
const useFastClock = (cluster: Deployment): (() => void) => {
  const bin = mkdtempSync(join(tmpdir(), 'switchmaster-clock-'))
  cluster.onClose(async () => rmSync(bin, { recursive: true }))
  const date = String(execFileSync('sh', ['-c', 'command -v date'])).trim()
  let hours = 0
  const install = () => {
    const script = `#!/bin/sh\n[ "$*" != +%s ] || exec ${date} -d '+${hours++} hours' +%s\nexec ${date} "$@"\n`
    writeFileSync(join(bin, 'next'), script, { mode: 0o755 })
    renameSync(join(bin, 'next'), join(bin, 'date'))
  }
  install()
  const env = { PATH: `${bin}:${process.env.PATH}` }
  if (cluster instanceof Pods) Object.assign(cluster.env, env)
  if (cluster instanceof Hosts) for (const node of cluster.nodes) node.editService({ env })
  return install
}

/**
 * Starts each node an hour after the one before, by the scripts' clock, together with the sentinel that `beside` has for it.
 * The sentinels get time for a failover in between.
 */
const arrive = async (
  cluster: Deployment,
  order: readonly ClusterNode[],
  beside = new Map<ClusterNode, ClusterNode>(),
): Promise<void> => {
  const passAnHour = useFastClock(cluster)
  const starts: Promise<unknown>[] = []
  for (const node of order) {
    const before = (await node.log()).length
    for (const server of [beside.get(node) ?? [], node].flat())
      starts.push(cluster.start(server).catch((error) => error))
    if (node === order.at(-1)) break
    const hasDecided = async () => /WAITING|REQUESTING|Ready to accept/.test((await node.log()).slice(before))
    await cluster.until(`${node.name} to decide`, hasDecided)
    passAnHour()
    await sleep(TIMERS.downAfterMs + 3000)
  }
  expect((await Promise.all(starts)).filter(Boolean), 'failed starts').toEqual([])
}

/** Writes the batch "new" while this replica is down. */
const outdate = async (cluster: Deployment, replica: ClusterNode): Promise<void> => {
  await cluster.powerOff(replica)
  cluster.lost.add(replica)
  await cluster.write('new')
}

type Copy = 'current' | 'outdated' | 'empty'

/** What the master and its two replicas return with. */
const SITUATIONS: readonly (readonly [Copy, Copy, Copy])[] = [
  ['current', 'current', 'outdated'],
  ['current', 'empty', 'outdated'],
  ['empty', 'current', 'outdated'],
  ['current', 'empty', 'empty'],
  ['empty', 'current', 'empty'],
]

const ORDERS = ['012', '021', '102', '120', '201', '210'].map((order) => [...order].map(Number))

const arrivals = SITUATIONS.flatMap((copies) => {
  const names = copies.map((copy, index) => `${copy} ${index === 0 ? 'master' : 'replica'}`)
  const distinct = new Map(ORDERS.map((order) => [order.map((index) => names[index]).join(', '), order]))
  return [...distinct].map(
    ([name, order]): Row => ({
      name: `the power fails, and the nodes arrive hours apart: ${name}`,
      isMain: name === 'outdated replica, empty master, current replica',
      data: ['old', 'new'],
      plainMayLose: DISCARDS,
      wait: WAIT_FOR_NODES,
      async everywhere(cluster, ...nodes) {
        if (copies[2] === 'outdated') await outdate(cluster, nodes[2])
        else await cluster.write('new')
        await steps.losePower(cluster)
        cluster.lost.clear()
        for (const node of nodes.filter((_, index) => copies[index] === 'empty')) files.eraseDisk(cluster, node)
        await cluster.start(...cluster.sentinels)
        await arrive(
          cluster,
          order.map((index) => nodes[index] as ClusterNode),
        )
      },
    }),
  )
})

const MACHINES = ['replaced master', 'rebuilt master', 'current replica']

const machines = ORDERS.map(
  (order): Row => ({
    name: `machines arrive hours apart with their sentinels: ${order.map((index) => MACHINES[index]).join(', ')}`,
    data: ['old', 'new'],
    plainMayLose: DISCARDS,
    wait: WAIT_FOR_NODES,
    async everywhere(cluster, replaced, ...replicas) {
      const [outdated, rebuilt] = cluster.sentinels as [ClusterNode, ClusterNode]
      await steps.ageFiles()
      await cluster.powerOff(replaced, outdated)
      await cluster.until('a new master', async () => (await cluster.master()) !== replaced)
      const master = await cluster.master()
      const replica = replicas.find((node) => node !== master) as ClusterNode
      await cluster.until('the new master to accept a write', () => cluster.writeTo(master, 'new').then(() => true))
      await cluster.until('the replica to have it', async () => (await cluster.ask(replica, 'EXISTS', 'new:0')) === 1)
      await steps.ageFiles()
      await cluster.powerOff(master, replica, ...cluster.sentinels.slice(1))
      files.eraseDisk(cluster, master)
      if (cluster instanceof Pods) (rebuilt as ScriptedPod).loseVolume()
      else (rebuilt as ServerProcess).renew()
      const nodes = [replaced, master, replica]
      const beside = new Map(nodes.map((node, index) => [node, cluster.sentinels[index] as ClusterNode]))
      await arrive(
        cluster,
        order.map((index) => nodes[index] as ClusterNode),
        beside,
      )
    },
  }),
)

const withoutMaster = ([1, 2] as const).map(
  (index): Row => ({
    name: `the power fails just after replica ${index} has stalled, and the master returns an hour late`,
    data: ['old', 'new'],
    plainMayLose: 'Sentinel cannot tell which restarted replica has more data',
    wait: WAIT_FOR_NODES,
    async everywhere(cluster, ...nodes) {
      const [master, stalled, current] = [nodes[0], nodes[index], nodes[3 - index] as ClusterNode]
      // The record of a node's position follows its first sync by up to a second.
      await steps.ageFiles()
      process.kill(Number((await cluster.info(stalled)).process_id), 'SIGSTOP')
      await cluster.writeTo(master, 'new')
      await cluster.until(
        'the other replica to have it',
        async () => (await cluster.ask(current, 'EXISTS', 'new:0')) === 1,
      )
      await cluster.powerOff(...cluster.servers)
      cluster.lost.add(master)
      const passAnHour = useFastClock(cluster)
      const before = await Promise.all(cluster.survivors.map(async (node) => (await node.log()).length))
      const started = cluster.startAll()
      for (const [at, node] of cluster.survivors.entries())
        await cluster.until(`${node.name} to wait`, async () =>
          /may have the newest data|Ready to accept/.test((await node.log()).slice(before[at])),
        )
      passAnHour()
      await started
      await cluster.settle()
      cluster.lost.clear()
      await cluster.start(master)
      const hasKeptFiles = existsSync(join(cluster.dataOf(master), 'superseded'))
      expect(hasKeptFiles, "the master's files are kept").toBe(cluster.variant !== 'plain')
    },
  }),
)

const afterFirstSync: Row = {
  name: "the power fails before a replica's first sync is recorded, and only that replica has the last writes",
  data: ['old', 'new'],
  needs: 'Redis 7',
  plainMayLose: DISCARDS,
  wait: WAIT_FOR_NODES,
  async everywhere(cluster, master, fresh, outdated) {
    await steps.beginFirstSync(cluster, master, fresh)
    // The moment before the record is too short to hit, so the state from before the sync is put back.
    const state = (name: string) => join(cluster.dataOf(fresh), '.switchmaster', name)
    const record = cluster.variant === 'plain' ? undefined : readFileSync(state('alive'))
    await steps.slowSaves(cluster, master, 0)
    await cluster.settle()
    await outdate(cluster, outdated)
    await steps.losePower(cluster)
    cluster.lost.clear()
    if (record) writeFileSync(state('alive'), record)
    rmSync(state('synced'), { force: true })
    files.eraseDisk(cluster, master)
    await cluster.startAll()
  },
}

const scaleDowns = (['the sentinels have forgotten them', 'at once'] as const).map(
  (when): Row => ({
    name: `two volumes that a scale-down has left return before the master, ${when}`,
    data: ['old', 'new'],
    plainMayLose: DISCARDS,
    wait: WAIT_FOR_NODES,
    async everywhere(cluster, master, ...replicas) {
      const scale = (pods: number) =>
        cluster instanceof Pods && writeFileSync(join(cluster.confOf(), '../redis-pods'), `${pods}`)
      // A pod usually stops before it sees the new number.
      if (when === 'at once') scale(1)
      await cluster.stop(...replicas)
      scale(1)
      await cluster.ask(master, 'CONFIG', 'SET', 'min-replicas-to-write', 0)
      const isForgotten = when !== 'at once' || cluster instanceof Hosts
      for (const sentinel of isForgotten ? cluster.sentinels : []) {
        await cluster.ask(sentinel, 'SENTINEL', 'RESET', '*')
        const peers = async () =>
          ((await cluster.ask(sentinel, 'SENTINEL', 'SENTINELS', cluster.masterName)) as []).length
        await cluster.until(`${sentinel.name} to meet the others`, async () => (await peers()) === 2)
      }
      await cluster.writeTo(master, 'new')
      await cluster.powerOff(master, ...cluster.sentinels)
      scale(3)
      await cluster.start(...cluster.sentinels)
      await arrive(cluster, [...replicas, master])
      await cluster.until('the master to load', async () => (await cluster.info(master)).loading === '0')
      await cluster.ask(master, 'CONFIG', 'SET', 'min-replicas-to-write', 1)
    },
  }),
)

const recovery: Row = {
  name: 'the power fails, the master stays down, one replica is empty, and the operator runs recover',
  data: ['old'],
  plainMayLose: 'Sentinel cannot tell which restarted replica has the data',
  wait: WAIT_FOR_NODES,
  async everywhere(cluster, master, empty, complete) {
    await steps.losePower(cluster)
    cluster.lost.add(master)
    files.eraseDisk(cluster, empty)
    const started = cluster.startAll()
    if (cluster.variant === 'plain') return started
    const env = { REDIS_SENTINELS: cluster.sentinels.map(({ host, port }) => `${host}:${port}`).join() }
    const recover = (...flags: string[]) => switchmaster(env, 'recover', '--timeout', '9s', ...flags)
    const offer = new RegExp(`:${empty.port} +waiting.*promote\\s+\\S+:${complete.port}`, 's')
    await cluster.until('recover to offer the complete replica', async () => offer.test((await recover()).stdout))
    expect(await recover('--accept-data-loss')).toMatchObject({ exitCode: 0 })
    await started
  },
}

export const ARRIVAL_ROWS: readonly Row[] = [
  ...arrivals,
  ...machines,
  ...withoutMaster,
  afterFirstSync,
  ...scaleDowns,
  recovery,
]
