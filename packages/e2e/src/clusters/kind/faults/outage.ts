import type { KindCluster } from '../cluster.js'
import type { DeleteOptions } from './pods.js'

/** Force-deletes every pod and returns the milliseconds until the cluster was healthy again. */
export const outage = async (
  cluster: KindCluster,
  { volumes = false }: Pick<DeleteOptions, 'volumes'> = {},
): Promise<number> => {
  const all = [...cluster.nodes, ...cluster.sentinels]
  const since = performance.now()
  await cluster.faults.deletePods(all, { graceSeconds: 0, volumes })
  for (const node of all) await cluster.start(node)
  await cluster.waitHealthy()
  return Math.round(performance.now() - since)
}
