import { HarnessError } from '../../base/errors.js'
import { isPromotion } from '../events.js'
import type { KubernetesApi } from './api.js'
import type { KindCluster } from './cluster.js'
import { type KindNode, machineOf } from './node.js'

export { machineOf }

/** Moves the master to the Redis pod `to` by running `switchmaster.sh switchover` in the pod `from` (default: `to`). */
export const moveMaster = async (cluster: KindCluster, to: string, from: string = to): Promise<void> => {
  const command = ['sh', '/scripts/switchmaster.sh', 'switchover', to]
  const { code, stdout, stderr } = await cluster.namespace.exec(from, command, { timeoutMs: 60_000 })
  if (code !== 0) throw new HarnessError('COMMAND_FAILED', `The master was not moved to ${to}: ${stdout}${stderr}`)
}

/** The node that agents run on: the one that no fault takes away. */
export const controlPlane = async ({ core }: KubernetesApi): Promise<string> => {
  const { items } = await core.listNode({ labelSelector: 'node-role.kubernetes.io/control-plane' })
  const name = items[0]?.metadata?.name
  if (name) return name
  throw new HarnessError('KIND_UNAVAILABLE', 'The cluster has no control plane node.')
}

/** Those of the servers that are on a worker: on a node that may be taken away. */
export const onWorkers = async (
  { namespace }: KindCluster,
  servers: readonly KindNode[],
): Promise<readonly KindNode[]> => {
  const keeper = await controlPlane(namespace.api)
  return servers.filter((server) => machineOf(server) !== keeper)
}

/** Moves the master to a worker node, because faults must not target the control plane. Returns that node. */
export const masterOnWorker = async (cluster: KindCluster): Promise<string> => {
  const candidates = await onWorkers(cluster, cluster.nodes)
  if (!candidates.includes(cluster.master)) {
    const [target] = candidates
    if (target === undefined) throw new HarnessError('NODE_STATE', 'No Redis pod runs on a worker node.')
    await moveMaster(cluster, target.name)
    await cluster.waitHealthy()
  }
  return machineOf(cluster.master)
}

/** The same for manifests of anybody's making: sentinels choose, so that it may take several failovers. */
export const masterToWorker = async (cluster: KindCluster): Promise<void> => {
  for (let attempt = 0; attempt < 5; attempt++) {
    if ((await onWorkers(cluster, [cluster.master])).length > 0) return
    const since = performance.now()
    await cluster.failover()
    await cluster.events.waitFor(isPromotion, { since, timeoutMs: 30_000 })
    await cluster.waitHealthy({ hurry: true })
  }
  throw new HarnessError('NODE_STATE', 'The master did not move to a worker node within five failovers.')
}
