import type { KindCluster } from '../cluster.js'
import { moveMaster } from '../machines.js'

/** Scales as the manual says: the switch first, and then the StatefulSet. */
export const scaleTo = async (cluster: KindCluster, pods: number): Promise<void> => {
  const patch = JSON.stringify({ data: { 'redis-pods': String(pods) } })
  await cluster.namespace.kubectl('patch', 'configmap', 'redis-switches', '--patch', patch)
  await cluster.scale('redis', pods)
}

/** Prepares the hardest scale-down: five pods, of which the last is the master. */
export const masterOnFifthPod = async (cluster: KindCluster): Promise<void> => {
  await scaleTo(cluster, 5)
  await cluster.waitHealthy()
  await moveMaster(cluster, 'redis-4', 'sentinel-0')
  await cluster.waitHealthy()
}

/** Waits until the sentinels have forgotten the removed pods by themselves. */
export const untilForgotten = async (cluster: KindCluster): Promise<void> => {
  // A mounted ConfigMap is updated within a minute or so, and at once when its pod's object changes.
  const sentinels = cluster.sentinels.map(({ name }) => name)
  await cluster.namespace.kubectl('annotate', '--overwrite', 'pod', ...sentinels, `switchmaster.dev/look=${Date.now()}`)
  await cluster.waitHealthy({ timeoutMs: 180_000 })
}
