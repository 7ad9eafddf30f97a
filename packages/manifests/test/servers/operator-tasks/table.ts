// An operator's routine tasks and accidents. `onHosts` runs on plain Redis and under the supervisor, and `everywhere` also on the pods.
import { copyFileSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { ACTIVITIES } from '../../../../e2e/src/clusters/activity.js'
import type { ClusterNode } from '../../../../e2e/src/clusters/cluster.js'
import { ARRIVAL_ROWS } from './arrival-rows.js'
import { type Deployment, IS_REDIS_6 } from './deployment.js'
import { DISK_ROWS } from './disk-rows.js'
import * as files from './files.js'
import type { Row } from './run.js'
import * as steps from './steps.js'

const NO_AOF = { config: { appendonly: 'no' } }
const CACHE = { config: { appendonly: 'no', save: '' } }
/**
 * After a resync through the disk, Valkey keeps the received file and needs no rewrite. After a diskless one, Redis 6.2 leaves no
 * sign of an incomplete AOF, which is a documented limit.
 */
const REWRITE_AFTER_RESYNC = {
  config: { appendfsync: 'always', 'repl-diskless-load': IS_REDIS_6 ? 'disabled' : 'swapdb', ...steps.SMALL_BACKLOG },
}
/** Within a row, only the scripts replace this master. */
const LONG_DOWN_AFTER = { downAfterMs: 60_000 }
const MAXMEMORY = String(200 * 2 ** 20)
const ADD_USER = 'ACL SETUSER program on >secret ~* +@all'
const WAIT_FOR_MASTER = { seconds: 60, reason: "the master's disk may have writes that the replicas lack" }
const WAIT_FOR_REPLICA = { seconds: 5, reason: "a replica may be reconnecting to take a stopping master's last writes" }

const restores: Row[] = [
  {
    name: 'a backup is restored as the manual says',
    wait: WAIT_FOR_REPLICA,
    isMain: true,
    data: ['old'],
    settings: { appendonly: 'yes' },
    async onHosts(cluster, master) {
      const backup = await files.backUp(cluster, master)
      await steps.spoilData(cluster)
      await steps.restore(cluster, backup)
    },
  },
  {
    name: 'a backup is restored beside the AOF, with appendonly no',
    data: ['old'],
    async onHosts(cluster, master) {
      const backup = await files.backUp(cluster, master)
      await steps.spoilData(cluster)
      await steps.restartAll(cluster, () => {
        copyFileSync(backup, files.dumpOf(cluster, master))
        files.edit(cluster, [master], 'appendonly', 'no')
      })
    },
  },
  {
    name: 'a backup of the AOF is unpacked after SHUTDOWN',
    data: ['old'],
    async onHosts(cluster, master) {
      await steps.ageFiles()
      const unpack = await files.archiveAof(cluster, master)
      await steps.spoilData(cluster)
      await steps.shutDownAll(cluster)
      await unpack()
      await cluster.startAll()
    },
  },
  {
    name: 'a backup is restored with only the master stopped',
    wait: WAIT_FOR_REPLICA,
    data: ['old'],
    async onHosts(cluster, master) {
      const backup = await files.backUp(cluster, master)
      await steps.spoilData(cluster)
      await cluster.stop(master)
      steps.putBackup(cluster, master, backup)
      if (cluster.variant === 'plain') return steps.startFromBackup(cluster, master)
      // The node has switched over, so a resync would overwrite the backup.
      const marker = join(cluster.dataOf(master), '.switchmaster/master-files')
      await steps.expectRefusal(cluster, master, `delete ${marker}`)
      expect(readFileSync(files.dumpOf(cluster, master))).toEqual(readFileSync(backup))
      rmSync(marker)
      await steps.restore(cluster, backup)
    },
  },
]

const persistence: Row[] = [
  {
    name: 'appendonly is turned on in the file, and all restart',
    isMain: true,
    layout: NO_AOF,
    data: ['old'],
    settings: { appendonly: 'yes' },
    plainMayLose: 'it ignores dump.rdb, and starts with an empty AOF',
    everywhere: (cluster) => steps.restartAll(cluster, () => files.edit(cluster, cluster.nodes, 'appendonly', 'yes')),
  },
  {
    name: 'appendonly is turned off in the file, and all restart',
    data: ['old'],
    settings: { appendonly: 'no' },
    everywhere: (cluster) => steps.restartAll(cluster, () => files.edit(cluster, cluster.nodes, 'appendonly', 'no')),
  },
  {
    name: 'appendonly is turned off in the file, and the power fails',
    data: ['new'],
    settings: { appendonly: 'no' },
    plainMayLose: 'it loads the outdated dump.rdb',
    async everywhere(cluster) {
      await steps.askAll(cluster, 'SAVE')
      await steps.ageFiles()
      await cluster.delete('old')
      await cluster.write('new')
      files.edit(cluster, cluster.nodes, 'appendonly', 'no')
      await steps.losePower(cluster)
      await cluster.startAll()
    },
  },
  {
    name: 'appendonly is turned on with CONFIG SET and REWRITE, and the power fails',
    layout: NO_AOF,
    data: ['new'],
    settings: { appendonly: 'yes' },
    async onHosts(cluster) {
      await steps.askAll(cluster, 'SAVE', 'CONFIG SET appendonly yes', 'CONFIG REWRITE')
      await cluster.delete('old')
      await cluster.write('new')
      await steps.losePower(cluster)
      await cluster.startAll()
    },
  },
  ...(['all restart', 'the power fails'] as const).map(
    (ending): Row => ({
      name: `appendonly is turned off with CONFIG SET and REWRITE, and ${ending}`,
      data: ['new'],
      settings: { appendonly: 'no' },
      async onHosts(cluster) {
        await steps.askAll(cluster, 'CONFIG SET appendonly no', 'CONFIG REWRITE')
        await cluster.delete('old')
        await cluster.write('new')
        if (ending === 'all restart') return steps.restartAll(cluster)
        await steps.askAll(cluster, 'SAVE')
        await steps.losePower(cluster)
        await cluster.startAll()
      },
    }),
  ),
  ...['*.conf', 'local.conf'].map(
    (pattern): Row => ({
      name: `appendonly is set in the included conf.d/${pattern}, and all restart`,
      ...(pattern === '*.conf' && { needs: 'Redis 7' }),
      layout: { config: { save: '' } },
      data: ['old'],
      settings: { appendonly: 'yes' },
      onHosts: (cluster) =>
        steps.restartAll(cluster, () => {
          for (const node of cluster.nodes) files.moveToInclude(cluster, node, 'appendonly', pattern)
        }),
    }),
  ),
  {
    name: 'a cache restarts as a whole',
    isMain: true,
    layout: { config: { ...CACHE.config, ...steps.SMALL_BACKLOG } },
    data: ['new'],
    async everywhere(cluster, master) {
      // A full resync leaves a dump.rdb on each replica.
      await steps.forceFullResync(cluster, master)
      await cluster.delete('old')
      await steps.restartAll(cluster)
      await cluster.write('new')
    },
  },
  {
    name: 'a cache restarts without its master',
    layout: { config: { ...CACHE.config, ...steps.SMALL_BACKLOG } },
    data: ['new'],
    plainMayLose: 'a replica is promoted with the dump.rdb of its last full resync',
    async everywhere(cluster, master) {
      await steps.forceFullResync(cluster, master)
      await cluster.delete('old')
      await steps.restartAll(cluster, () => cluster.lost.add(master))
      await cluster.write('new')
    },
  },
  {
    name: 'the master of a cache crashes',
    layout: CACHE,
    data: ['old'],
    plainMayLose: 'the master returns empty, and the replicas copy it',
    everywhere: steps.crashAndRestart,
  },
]

const settings: Row[] = [
  {
    name: 'every redis.conf is edited, and the master restarts last',
    isMain: true,
    layout: { config: { maxmemory: '100mb' } },
    data: ['old'],
    settings: { maxmemory: MAXMEMORY },
    async everywhere(cluster, master, replica, other) {
      files.edit(cluster, cluster.nodes, 'maxmemory', MAXMEMORY)
      await steps.restart(cluster, [other, replica, master])
    },
  },
  {
    name: 'one node at a time is edited and restarted, the master first',
    layout: { config: { maxmemory: '100mb' } },
    data: ['old'],
    settings: { maxmemory: MAXMEMORY },
    async onHosts(cluster) {
      for (const node of cluster.nodes) {
        files.edit(cluster, [node], 'maxmemory', MAXMEMORY)
        await steps.restart(cluster, [node])
      }
    },
  },
  {
    name: 'a user and a setting are saved with CONFIG REWRITE, and configure.sh runs at each start',
    layout: { password: 'first' },
    data: ['old'],
    settings: { maxmemory: MAXMEMORY, users: 'default,program' },
    async onHosts(cluster, master) {
      const configure = () => Promise.all(cluster.nodes.map((node) => files.runConfigure(cluster, node, master)))
      await steps.restartAll(cluster, () => {
        for (const node of cluster.nodes) files.installCompose(cluster, node)
        return configure()
      })
      await steps.askAll(cluster, ADD_USER, `CONFIG SET maxmemory ${MAXMEMORY}`, 'CONFIG REWRITE')
      await steps.restartAll(cluster, cluster.variant === 'plain' ? undefined : configure)
    },
  },
  ...Object.entries({
    REDIS_PASSWORD: { REDIS_PASSWORD: 'first' },
    'no credentials': {},
    'refused credentials': { REDIS_USERNAME: 'removed', REDIS_PASSWORD: 'outdated' },
  }).map(
    ([credentials, env]): Row => ({
      name: `a user is saved in an aclfile, and the master restarts with ${credentials}`,
      layout: { password: 'first' },
      data: ['old'],
      settings: { users: 'default,program' },
      async onHosts(cluster, master) {
        await steps.restartAll(cluster, () => {
          files.useAclFile(cluster)
          for (const node of cluster.nodes) node.editService({ env })
        })
        await steps.askAll(cluster, ADD_USER, 'ACL SAVE')
        await steps.restart(cluster, [master])
        if (credentials === 'refused credentials') await steps.expectWarning(cluster, master)
      },
    }),
  ),
  ...(['stop', 'crash'] as const).map(
    (end): Row => ({
      name: `the password is changed before a ${end} of the master`,
      layout: { ...LONG_DOWN_AFTER, password: 'first' },
      data: ['old'],
      settings: { requirepass: 'second', masterauth: 'second' },
      async onHosts(cluster, master) {
        await steps.changePassword(cluster, 'second')
        await cluster[end](master)
        await steps.expectReplaced(cluster, master)
        await cluster.start(master)
      },
    }),
  ),
  {
    name: 'a node with replicaof in an included file is promoted, and all restart',
    layout: { nodes: 2 },
    data: ['old'],
    async onHosts(cluster, _master, replica) {
      await steps.restart(cluster, [replica], () => files.moveToInclude(cluster, replica, 'replicaof'))
      await steps.failOver(cluster)
      await cluster.settle()
      await cluster.stopAll()
      await cluster.startAll()
      await steps.expectWarning(cluster, replica)
      // The included line has made the two nodes replicas of each other, which the operator corrects.
      await cluster.until(
        'the master to take its role',
        async () => (await cluster.ask(replica, 'REPLICAOF', 'NO', 'ONE')) === 'OK',
      )
    },
  },
  {
    name: 'redis.conf has CRLF, upper case and slaveof, and the master crashes',
    data: ['old'],
    async onHosts(cluster, master) {
      const respell = (text: string) =>
        text
          .replace(/^replicaof/m, 'slaveof')
          .replace(/^[a-z-]+/gm, (name) => name.toUpperCase())
          .replaceAll('\n', '\r\n')
      await steps.restartAll(cluster, () => {
        for (const node of cluster.nodes) files.editFile(cluster.confOf(node), respell)
      })
      await steps.crashAndRestart(cluster, master)
    },
  },
  {
    name: 'a replica restarts, and one request of its pod gets no reply',
    isMain: true,
    data: ['old'],
    settings: { 'replica-priority': '100' },
    async everywhere(cluster, _master, replica) {
      const expectDropped = steps.dropPriorityRequest(cluster)
      await steps.restart(cluster, [replica])
      expectDropped()
    },
  },
]

const topologies: Row[] = [
  {
    name: 'one of two masters restarts without its master name',
    layout: { ...LONG_DOWN_AFTER, masterName: 'orders' },
    data: ['old'],
    async onHosts(cluster, master) {
      await steps.addSecondMaster(cluster)
      await steps.ageFiles()
      await cluster.powerOff(master)
      master.editService({ env: { REDIS_SENTINEL_MASTER_NAME: undefined } })
      await cluster.start(master)
      await steps.expectWarning(cluster, master)
    },
  },
  {
    name: 'one of two masters restarts with its master name',
    layout: { ...LONG_DOWN_AFTER, masterName: 'orders' },
    data: ['old'],
    async onHosts(cluster, master) {
      await steps.addSecondMaster(cluster)
      await steps.restart(cluster, [master], () => steps.expectReplaced(cluster, master))
    },
  },
  {
    name: 'a chained replica restarts',
    data: ['old', 'new'],
    async onHosts(cluster, _master, replica, chained) {
      await cluster.ask(chained, 'REPLICAOF', replica.host, replica.port)
      await cluster.ask(chained, 'CONFIG', 'REWRITE')
      for (const sentinel of cluster.sentinels) await cluster.ask(sentinel, 'SENTINEL', 'RESET', '*')
      await cluster.untilListed(replica, 100)
      await cluster.write('new')
      await steps.restart(cluster, [chained])
      expect((await cluster.info(chained)).master_port, 'the port that it follows').toBe(String(replica.port))
    },
  },
  {
    name: 'two nodes restart in turn',
    layout: { ...LONG_DOWN_AFTER, nodes: 2 },
    data: ['old'],
    async everywhere(cluster, master, replica) {
      await steps.restart(cluster, [replica])
      await steps.restart(cluster, [master], () => steps.expectReplaced(cluster, master))
    },
  },
  {
    name: 'the master restarts, and its only replica has priority 0',
    marginSeconds: 10,
    layout: { nodes: 2 },
    data: ['old'],
    async onHosts(cluster, master, replica) {
      await steps.setPriority(cluster, replica, 0)
      await steps.restart(cluster, [master])
    },
  },
  {
    name: 'nodes with unequal priorities restart in turn',
    data: ['old'],
    async onHosts(cluster, master, replica, other) {
      await Promise.all([steps.setPriority(cluster, replica, 10), steps.setPriority(cluster, other, 200)])
      await steps.restart(cluster, [master, replica])
    },
  },
]

const maintenance: Row[] = [
  {
    name: 'the supervisor is removed, and installed node by node',
    data: ['old', 'new'],
    async onHosts(cluster, master, replica, other) {
      await steps.restartAll(cluster, () => {
        for (const node of cluster.nodes) node.editService({ supervisor: undefined })
      })
      await cluster.write('new')
      await steps.ageFiles()
      await steps.restart(cluster, [other, replica, master], (node) => {
        files.eraseScriptState(cluster, node)
        if (cluster.variant !== 'plain') node.editService({ supervisor: join(cluster.sources.scripts, 'supervise.sh') })
      })
      await steps.expectNoConversion(cluster)
    },
  },
  {
    name: 'all nodes get SHUTDOWN, and start again',
    data: ['old'],
    async onHosts(cluster) {
      await steps.ageFiles()
      await steps.shutDownAll(cluster)
      await cluster.startAll()
      await steps.expectNoConversion(cluster)
    },
  },
  {
    name: 'all servers get SIGTERM at once, and start again',
    data: ['old'],
    async everywhere(cluster) {
      await cluster.stop(...cluster.servers)
      await cluster.startAll()
    },
  },
  {
    name: 'the hosts shut down one after another, and start together',
    data: ['old'],
    async onHosts(cluster) {
      for (const [index, node] of cluster.nodes.entries()) {
        await cluster.stop(node)
        await cluster.stop(...cluster.sentinels.slice(index, index + 1))
      }
      await cluster.startAll()
    },
  },
  {
    name: 'the master is moved twice with SENTINEL FAILOVER',
    data: ['old', 'first', 'second'],
    async onHosts(cluster) {
      for (const batch of ['first', 'second']) {
        await steps.failOver(cluster)
        await cluster.write(batch)
      }
    },
  },
]

const crashes: Row[] = [
  {
    name: 'the master freezes, and wakes after it was replaced',
    data: ['old', 'new'],
    async onHosts(cluster, master) {
      master.pause()
      await cluster.until('a new master', async () => (await cluster.master()) !== master)
      master.resume()
      await cluster.write('new')
    },
  },
  {
    name: "the master crashes during a replica's first sync, with equal priorities",
    data: ['old'],
    everywhere: steps.crashDuringFirstSync,
  },
  ...[0, 200].map(
    (priority): Row => ({
      name: `the master crashes during a replica's first sync, and the other has priority ${priority}`,
      isMain: priority === 200,
      data: ['old'],
      async onHosts(cluster, master, fresh, complete) {
        await steps.setPriority(cluster, complete, priority)
        await steps.crashDuringFirstSync(cluster, master, fresh)
      },
    }),
  ),
  {
    name: "the master's host fails during a replica's first sync, and the other has priority 200",
    data: ['old'],
    plainMayLose: 'Sentinel prefers the empty replica',
    async onHosts(cluster, master, fresh, complete) {
      await steps.setPriority(cluster, complete, 200)
      await steps.beginFirstSync(cluster, master, fresh)
      await cluster.powerOff(master)
      await cluster.until('a new master', async () => (await cluster.master()) !== master)
      await cluster.start(master)
    },
  },
  {
    name: "the master's host and the only complete replica fail during a replica's first sync",
    data: ['old'],
    plainMayLose: 'Sentinel promotes the empty replica',
    async everywhere(cluster, master, fresh, complete) {
      await steps.beginFirstSync(cluster, master, fresh)
      await cluster.powerOff(master, complete)
      const hasChosen = async (sentinel: ClusterNode) => /selected-slave|no-good-slave/.test(await sentinel.log())
      await cluster.until('an election', async () =>
        (await Promise.all(cluster.sentinels.map(hasChosen))).includes(true),
      )
      await cluster.start(complete, master)
    },
  },
  {
    name: "the sentinels restart after an unannounced promotion, during the other replica's first sync",
    data: ['old'],
    plainMayLose: 'a restarted sentinel knows no offset of the promoted replica',
    async onHosts(cluster, master, fresh, complete) {
      await steps.beginFirstSync(cluster, master, fresh)
      await cluster.powerOff(...cluster.sentinels, master)
      await cluster.ask(complete, 'REPLICAOF', 'NO', 'ONE')
      await cluster.start(...cluster.sentinels)
      await cluster.until('a new master', async () => (await cluster.master()) !== master)
      await cluster.start(master)
    },
  },
  {
    name: "a replica's host restarts after its settings were saved during its first sync",
    data: ['old'],
    settings: { 'replica-priority': '100' },
    async onHosts(cluster, master, fresh) {
      await steps.beginFirstSync(cluster, master, fresh)
      await cluster.ask(fresh, 'CONFIG', 'REWRITE')
      await cluster.powerOff(fresh)
      await steps.slowSaves(cluster, master, 0)
      await cluster.start(fresh)
    },
  },
  {
    name: "the master's host restarts while its only replica resyncs",
    layout: { nodes: 2, downAfterMs: 30_000, config: { appendfsync: 'always', ...steps.SMALL_BACKLOG } },
    data: ['old', 'new'],
    async everywhere(cluster, master, replica) {
      await steps.slowSaves(cluster, master, 90)
      await steps.forceFullResync(cluster, master)
      // This is how far the replica falls behind.
      await sleep(15_000)
      await cluster.writeTo(master, 'new')
      expect((await cluster.info(replica)).master_link_status).toBe('down')
      await cluster.powerOff(master)
      await cluster.start(master)
    },
  },
  {
    name: "the only replica is cut off just before the last writes, and the idle master's host restarts",
    layout: { nodes: 2, downAfterMs: 30_000 },
    data: ['old', 'new'],
    async everywhere(cluster, master, replica) {
      await cluster.ask(replica, 'CONFIG', 'SET', 'masterauth', 'wrong')
      await cluster.ask(replica, 'CLIENT', 'KILL', 'TYPE', 'master')
      await cluster.writeTo(master, 'new')
      // The master outlives the link, although its files end at the same moment.
      await sleep(8000)
      expect(await cluster.ask(replica, 'EXISTS', 'new:0'), 'new keys on the replica').toBe(0)
      await cluster.powerOff(master)
      await cluster.ask(replica, 'CONFIG', 'SET', 'masterauth', '')
      await cluster.start(master)
    },
  },
]

const powerLosses: Row[] = [
  {
    name: 'the power fails, and every AOF ends in half a command',
    data: ['old'],
    async everywhere(cluster) {
      await steps.losePower(cluster)
      for (const node of cluster.nodes) files.appendToAof(cluster, node, '*3\r\n$3\r\nSET\r\n$4\r\nha')
      await cluster.startAll()
    },
  },
  {
    name: "the power fails, and the master's AOF ends in zeros",
    data: ['old'],
    async everywhere(cluster, master) {
      await steps.losePower(cluster)
      files.appendToAof(cluster, master, '\0'.repeat(4096))
      cluster.restartInLoop(master)
      await cluster.startAll()
    },
  },
  {
    name: 'the power fails, and the master returns with an empty disk',
    data: ['old'],
    plainMayLose: 'the replicas copy the empty master',
    async everywhere(cluster, master) {
      await steps.losePower(cluster)
      files.eraseDisk(cluster, master)
      await cluster.startAll()
    },
  },
  {
    name: 'the power fails before a promoted node has completed its AOF',
    isMain: true,
    layout: REWRITE_AFTER_RESYNC,
    data: ['old', 'new'],
    plainMayLose: 'the node returns as master with the AOF from before its resync',
    async onHosts(cluster, master, replica) {
      await steps.setPriority(cluster, replica, 1)
      await steps.losePowerDuringRewrite(cluster, master, replica)
    },
  },
  {
    name: 'the power fails before the promoted one of two nodes has completed its AOF',
    layout: { ...REWRITE_AFTER_RESYNC, nodes: 2 },
    data: ['old', 'new'],
    plainMayLose: 'the node returns as master with the AOF from before its resync',
    everywhere: steps.losePowerDuringRewrite,
  },
  {
    name: 'the power fails, and the master stays down',
    // With Sentinel's default, a failed election is repeated only after six minutes.
    layout: { failoverTimeoutMs: 180_000 },
    data: ['old'],
    wait: WAIT_FOR_MASTER,
    async everywhere(cluster, master) {
      await steps.losePower(cluster)
      cluster.lost.add(master)
      await cluster.startAll()
    },
  },
  {
    name: 'the power fails, and a typo keeps the master down while an outdated replica returns',
    data: ['old', 'new'],
    plainMayLose: 'the outdated replica is promoted',
    wait: { ...WAIT_FOR_MASTER, seconds: 20 },
    async onHosts(cluster, master, outdated, other) {
      await cluster.powerOff(outdated)
      cluster.lost.add(outdated)
      await cluster.write('new')
      await steps.losePower(cluster)
      cluster.lost.clear()
      files.edit(cluster, [master], 'maxmemroy', '1gb')
      await cluster.start(...cluster.sentinels)
      const correctTypo = async () => {
        await Promise.all([expect(cluster.start(master)).rejects.toThrow('maxmemroy'), sleep(20_000)])
        files.edit(cluster, [master], 'maxmemroy')
        await cluster.start(master, other)
      }
      await Promise.all([cluster.start(outdated), correctTypo()])
    },
  },
]

/** `replica` is the node that loads or resyncs. */
const INTERRUPTIONS: Record<
  string,
  (cluster: Deployment, master: ClusterNode, replica: ClusterNode) => Promise<unknown>
> = {
  'a replica restarts': (cluster, _master, replica) => steps.restart(cluster, [replica]),
  'the master restarts': (cluster, master) => steps.restart(cluster, [master]),
  'the master crashes': steps.crashAndRestart,
  'the power fails': (cluster) => cluster.powerOff(...cluster.servers).then(() => cluster.startAll()),
}

const slowData: Row[] = [
  ...ACTIVITIES.flatMap((activity) =>
    Object.entries(INTERRUPTIONS).map(
      ([interruption, interrupt]): Row => ({
        name: `${interruption} during a ${activity} of slow data`,
        layout: { slowData: true, config: { appendfsync: 'always' } },
        data: ['old', 'new'],
        async everywhere(cluster, master, replica) {
          await steps.begin(cluster, activity, replica)
          // The file or the copy that is in progress lacks this batch.
          await cluster.writeTo(master, 'new')
          await interrupt(cluster, master, replica)
          await steps.expectCompleteCopies(cluster)
        },
      }),
    ),
  ),
  {
    name: 'the master crashes during a snapshot of slow data that would outlast down-after',
    layout: { ...LONG_DOWN_AFTER, slowData: true },
    data: ['old'],
    async everywhere(cluster, master, replica) {
      await steps.slowSaves(cluster, master, 90)
      await steps.begin(cluster, 'snapshot', replica)
      await cluster.crash(master)
      await steps.expectReplaced(cluster, master)
      await cluster.start(master)
      await steps.expectCompleteCopies(cluster)
    },
  },
]

export const TABLE: readonly Row[] = [
  restores,
  persistence,
  settings,
  topologies,
  maintenance,
  crashes,
  DISK_ROWS,
  powerLosses,
  ARRIVAL_ROWS,
  slowData,
].flat()
