import { mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { Options } from '@switchmaster/client'
import type { ClientPlace, LocalCluster, LocalNode } from '../../../../e2e/src/index.js'
import type { WaitReason } from '../../../src/base/wait-reason.js'

export type Mode = 'default' | 'durable'

/** The servers in the roles that they had before the fault. */
export interface Scene {
  readonly cluster: LocalCluster
  readonly master: LocalNode
  readonly replicas: readonly LocalNode[]
  readonly sentinels: readonly LocalNode[]
  readonly app: ClientPlace
}

export interface Fault {
  inject(scene: Scene): Promise<unknown>
  /** What the repair takes besides healing the network and starting or resuming every server. */
  repair?(scene: Scene): Promise<unknown>
  /** What writes wait for until the repair. Without it, they succeed. */
  readonly waitsFor?: WaitReason
  /** The error, the log and `stats()` must all include this. */
  readonly detail?: RegExp
  /** The other reasons that are true for a part of the time. */
  readonly passing?: readonly WaitReason[]
  /** The error with which writes fail, if they do not time out. */
  readonly rejects?: RegExp
  readonly failsOver?: true
  /** How many sentinels the application cannot reach. */
  readonly unheard?: number
  /** Whether `status --check` must fail. It does not run on the application's host. */
  readonly isUnhealthy?: true
  /** The alerts that must fire, besides `RedisWritesBlocked` for a fault with `waitsFor`. */
  readonly alerts?: readonly string[]
  /** The labels that Prometheus gives to the data nodes. */
  readonly labels?: Readonly<Record<string, string>>
  readonly replicas?: number
  readonly minReplicas?: number
  readonly options?: Options
  readonly only?: Mode
}

type Action = 'kill' | 'stop' | 'pause'

const all = ({ cluster }: Scene, action: Action, nodes: readonly LocalNode[]) =>
  Promise.all(nodes.map((node) => cluster[action](node)))
const master = (action: Action) => (scene: Scene) => all(scene, action, [scene.master])
const replicas = (action: Action, count?: number) => (scene: Scene) =>
  all(scene, action, scene.replicas.slice(0, count))
const sentinels = (action: Action, count?: number) => (scene: Scene) =>
  all(scene, action, scene.sentinels.slice(0, count))
const command =
  (name: string, ...args: string[]) =>
  ({ cluster, master }: Scene) =>
    cluster.command(master, name, ...args)

/** A snapshot fails if a folder has its name. */
const snapshotPath = async (scene: Scene): Promise<string> => {
  const [, folder = ''] = (await command('CONFIG', 'GET', 'dir')(scene)) as string[]
  return join(folder, 'dump.rdb')
}
const refusal = (error: RegExp) => ({ waitsFor: 'refusal', detail: error, rejects: error }) as const

const FAILOVER = { failsOver: true, passing: ['connection', 'failover', 'replicas'] } as const
const NO_REPLICAS = { waitsFor: 'replicas', detail: /NOREPLICAS|0 of 1 required/, isUnhealthy: true } as const
const NO_CONNECTION = { waitsFor: 'connection', detail: /cannot use/ } as const

export const FAULTS = {
  'the master is killed': { inject: master('kill'), ...NO_CONNECTION, isUnhealthy: true },
  // Redis pauses writes while it shuts down, so one can time out just before the first attempt to reconnect has failed.
  'the master is stopped': {
    inject: master('stop'),
    ...NO_CONNECTION,
    passing: ['reply', 'connection'],
    isUnhealthy: true,
  },
  'the master is frozen': { inject: master('pause'), waitsFor: 'reply', isUnhealthy: true },
  'the master is killed and replaced': { inject: master('kill'), ...FAILOVER },
  'the master is frozen and replaced': {
    inject: master('pause'),
    ...FAILOVER,
    passing: [...FAILOVER.passing, 'reply'],
  },
  'the only replica is promoted': { inject: master('kill'), ...FAILOVER, ...NO_REPLICAS, replicas: 1 },
  // The old master keeps its role until the repair.
  'a failover is requested': { inject: ({ cluster }) => cluster.failover(), ...FAILOVER, isUnhealthy: true },
  'the master and two sentinels are killed': {
    inject: (scene) => sentinels('kill', 2)(scene).then(() => master('kill')(scene)),
    waitsFor: 'connection',
    detail: /1 of 3 sentinels/,
    unheard: 2,
    isUnhealthy: true,
  },
  'the master is full': {
    inject: command('CONFIG', 'SET', 'maxmemory', '1'),
    repair: command('CONFIG', 'SET', 'maxmemory', '0'),
    ...refusal(/OOM/),
    isUnhealthy: true,
  },
  'the master cannot save': {
    async inject(scene) {
      const path = await snapshotPath(scene)
      await rm(path, { force: true })
      await mkdir(path)
      await command('CONFIG', 'SET', 'save', '3600 1')(scene)
      await command('BGSAVE')(scene)
    },
    repair: command('CONFIG', 'SET', 'save', ''),
    ...refusal(/MISCONF/),
    isUnhealthy: true,
  },
  "the master's machine is lost": {
    inject: (scene) => all(scene, 'kill', [scene.master, ...scene.sentinels.slice(0, 1)]),
    ...FAILOVER,
    unheard: 1,
    alerts: ['RedisReplicaMissing', 'RedisSentinelMissing'],
    only: 'durable',
  },
  'the data nodes share a machine, and a replica has priority 0': {
    inject: ({ cluster, replicas }) =>
      cluster.command(replicas[0] as LocalNode, 'CONFIG', 'SET', 'replica-priority', 0),
    labels: { node: 'one' },
    alerts: ['RedisPodsShareNode', 'RedisReplicaNotPromotable'],
    only: 'default',
  },
  'one replica is killed': { inject: replicas('kill', 1) },
  'all replicas are killed': { inject: replicas('kill'), ...NO_REPLICAS },
  'all replicas are frozen': { inject: replicas('pause'), ...NO_REPLICAS },
  'all replicas of a master that requires none are killed': {
    inject: replicas('kill'),
    ...NO_REPLICAS,
    minReplicas: 0,
    only: 'durable',
  },
  'the replicas are cut off from the master': {
    inject: ({ cluster, master, replicas }) => cluster.isolate(master, { from: replicas, how: 'reset' }),
    ...NO_REPLICAS,
    alerts: ['RedisReplicaWithoutMaster', 'RedisWritesRefused'],
  },
  'one sentinel is killed': { inject: sentinels('kill', 1), unheard: 1 },
  'all sentinels are killed': {
    inject: sentinels('kill'),
    unheard: 3,
    isUnhealthy: true,
    alerts: ['RedisSentinelMissing'],
  },
  'all sentinels are frozen': {
    inject: sentinels('pause'),
    unheard: 3,
    isUnhealthy: true,
    alerts: ['RedisSentinelMissing'],
  },
  'a client that requires a majority loses it': {
    inject: sentinels('kill', 2),
    options: { failover: { isolation: 'fence', fenceTimeoutMs: 60_000 } },
    waitsFor: 'sentinels',
    detail: /1 of 3 sentinels/,
    unheard: 2,
    isUnhealthy: true,
  },
  'the application, the master and one replica are cut off': {
    inject: ({ cluster, app, master, replicas, sentinels }) =>
      cluster.isolate([app, master], { from: [...replicas.slice(1), ...sentinels] }),
    options: { failover: { leaseTimeoutMs: 60_000 } },
    waitsFor: 'lease',
    unheard: 3,
  },
  'packets to the master are dropped': {
    inject: ({ cluster, app, master }) => cluster.isolate(app, { from: master }),
    waitsFor: 'reply',
  },
  'connections to the master are refused': {
    inject: ({ cluster, app, master }) => cluster.isolate(app, { from: master, how: 'reset' }),
    ...NO_CONNECTION,
  },
  'the connection is reset': {
    inject: ({ cluster, app, master }) => cluster.reset(app, master),
    passing: ['connection'],
  },
  'a proxy loses the connection': {
    inject: ({ cluster, app, master }) => cluster.blackhole(app, master),
    repair: ({ cluster, app, master }) => cluster.reset(app, master),
    waitsFor: 'reply',
  },
  'replies are delayed': { inject: ({ cluster, app, master }) => cluster.delay(master, app, 2000), waitsFor: 'reply' },
  'requests are throttled': {
    inject: ({ cluster, app, master }) => cluster.throttle(app, master, 5),
    repair: ({ cluster, app, master }) => cluster.reset(app, master),
    waitsFor: 'reply',
  },
} satisfies Record<string, Fault>

export type Row = readonly [fault: keyof typeof FAULTS, mode: Mode]

export const QUICK_ROWS: readonly Row[] = [
  ['all replicas are killed', 'durable'],
  ['all sentinels are killed', 'default'],
]

export const NIGHT_ROWS: readonly Row[] = Object.entries<Fault>(FAULTS).flatMap(([name, { only }]) =>
  (only ? [only] : ['default', 'durable']).map((mode) => [name, mode] as unknown as Row),
)
