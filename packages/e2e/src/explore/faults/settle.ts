import { until } from '../../until.js'
import type { ClusterStage, Effect } from './stage.js'

const LIMIT_MS = 60_000

/** Waits until the cluster is healthy and every replica receives writes, which after a full resync takes up to a second more. */
export const settle = async ({ cluster, over: signal }: Pick<ClusterStage, 'cluster' | 'over'>): Promise<Effect> => {
  await cluster.waitHealthy({ timeoutMs: LIMIT_MS, hurry: true, signal })
  const { master, replicas } = cluster
  const isInSync = async (): Promise<true | undefined> => {
    // WAIT covers only what its own connection has written.
    await cluster.command(master, 'PUBLISH', 'switchmaster:settled', '')
    return (await cluster.command(master, 'WAIT', replicas.length, 200)) === replicas.length || undefined
  }
  await until(isInSync, { timeoutMs: LIMIT_MS, what: 'all replicas to be in sync', signal })
  return { on: [master.name] }
}
