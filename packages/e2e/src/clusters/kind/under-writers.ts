import type { Evidence } from '../../checks/writers/evidence.js'
import { readFinalState } from '../../workloads/writers/final-state.js'
import type { KindWriters } from './client-pod.js'
import type { KindCluster } from './cluster.js'
import type { KindNode } from './node.js'

/** Acknowledged before something is done to a cluster, and after it. */
const PLENTY = 500

/** An action to perform while writers are running. */
export interface Deed {
  /** The name of a client adapter. Default: `switchmaster`. */
  readonly client?: string
  /** Additional environment variables for the client. Default: none. */
  readonly env?: Readonly<Record<string, string>>
  readonly doing: (cluster: KindCluster) => Promise<unknown>
  /** How soon writes must be acknowledged again, in milliseconds. Default: 60000. */
  readonly againWithinMs?: number
  /** Reverts the fault after the writers have stopped. */
  readonly heal?: (cluster: KindCluster) => Promise<unknown>
}

/** Deletes the master's pod gracefully and waits for it to return. */
export const masterDeleted = async (cluster: KindCluster): Promise<void> => {
  const old = cluster.master
  await cluster.faults.deletePods(old)
  await cluster.start(old)
}

/** Kills the master's process and waits for it to return. */
export const masterKilled = async (cluster: KindCluster): Promise<void> => {
  const old = cluster.master
  await cluster.faults.kill(old)
  await cluster.start(old)
}

/** Replaces a pod whose process was killed, to avoid the kubelet's restart backoff. */
export const replacePod = async (cluster: KindCluster, node: KindNode): Promise<void> => {
  await cluster.faults.deletePods(node)
  await cluster.start(node)
  await cluster.waitHealthy()
}

/**
 * Does something between two lots of acknowledged writes, and returns when it began. Where that fails the writers end as
 * well: whoever uses the cluster next has his own.
 */
export const amidWrites = async (
  writers: KindWriters,
  doing: () => Promise<unknown>,
  againWithinMs: number,
): Promise<number> => {
  try {
    await writers.acknowledge(PLENTY)
    const since = performance.now()
    await doing()
    await writers.acknowledge(PLENTY, { timeoutMs: againWithinMs })
    return since
  } catch (error) {
    await writers.stop().catch(() => {})
    throw error
  }
}

let lists = 0

/** Runs writers in a pod during an action and collects the evidence. */
export const evidenceUnderWriters = async (cluster: KindCluster, deed: Deed): Promise<Evidence> => {
  const { client: name = 'switchmaster', env = {}, doing, againWithinMs = 60_000, heal } = deed
  const key = `ids-${lists++}`
  const client = await cluster.client()
  const writers = await client.write({ client: name, key, env })
  await amidWrites(writers, () => doing(cluster), againWithinMs)
  const history = await writers.stop()
  await heal?.(cluster)
  await cluster.waitHealthy()
  return { history, final: await readFinalState(cluster, key), events: cluster.events.all }
}
