import { setTimeout as sleep } from 'node:timers/promises'
import { type ClusterNode, type LocalCluster, published } from '@switchmaster/e2e'
import { untilInfo } from '@switchmaster/e2e/internal'

export interface SizedFault {
  readonly title: string
  /** Runs before the clock starts. */
  readonly prepare?: (cluster: LocalCluster) => Promise<void>
  /** Resolves when the cluster has three complete copies again. */
  readonly run: (cluster: LocalCluster, signal: AbortSignal) => Promise<void>
}

const RECOVERY = { timeoutMs: 600_000 } as const

const isComplete = (info: ReadonlyMap<string, string>): boolean =>
  ['loading', 'aof_rewrite_in_progress', 'aof_rewrite_scheduled'].every((field) => info.get(field) === '0') &&
  (info.get('role') === 'master' || info.get('master_link_status') === 'up')

/** Waits until these nodes have their data in memory and in the AOF, and the cluster is healthy. */
export const untilComplete = async (
  cluster: LocalCluster,
  nodes: readonly ClusterNode[],
  signal: AbortSignal,
): Promise<void> => {
  for (const node of nodes) await untilInfo(cluster, node, isComplete, { ...RECOVERY, signal, what: 'have its data' })
  await cluster.waitHealthy({ ...RECOVERY, signal })
}

export const SIZED_FAULTS: Readonly<Record<string, SizedFault>> = {
  planned: {
    title: 'Planned failover',
    async run(cluster, signal) {
      const { master } = cluster
      const since = performance.now()
      await cluster.failover()
      await cluster.events.waitFor(published('+switch-master'), { since, signal })
      await untilInfo(cluster, master, (info) => info.get('role') === 'slave', {
        ...RECOVERY,
        signal,
        what: 'be demoted',
      })
      await untilComplete(cluster, cluster.nodes, signal)
    },
  },
  crash: {
    title: 'Crash during a snapshot',
    async prepare(cluster) {
      await cluster.command(cluster.master, 'BGSAVE', 'SCHEDULE')
      await untilInfo(cluster, cluster.master, (info) => info.get('rdb_bgsave_in_progress') === '1', {
        ...RECOVERY,
        what: 'begin a snapshot',
      })
      // The writes that the fork has held up are no part of the crash.
      await sleep(200)
    },
    async run(cluster, signal) {
      const { master } = cluster
      await cluster.kill(master)
      await cluster.start(master)
      await untilComplete(cluster, [master], signal)
    },
  },
  'rolling-restart': {
    title: 'Rolling restart',
    async run(cluster, signal) {
      for (const node of [...cluster.replicas, cluster.master]) {
        await cluster.stop(node)
        await cluster.start(node)
        await untilComplete(cluster, [node], signal)
      }
    },
  },
  'power-loss': {
    title: 'Power loss',
    async run(cluster, signal) {
      const servers = [...cluster.sentinels, ...cluster.nodes]
      await Promise.all(servers.map((server) => cluster.killWithScripts(server)))
      await Promise.all(servers.map((server) => cluster.start(server)))
      await untilComplete(cluster, cluster.nodes, signal)
    },
  },
}
