import { dataProgress } from '../cluster/data-progress.js'
import { look } from '../cluster/look.js'
import { judgeReadiness } from '../cluster/readiness.js'
import { findCluster, type LiveCluster } from './live-cluster.js'
import type { Steps } from './steps.js'

/** The cluster as it is after a change of its StatefulSets. */
const lookAgain = ({ connection, namespace, redis, signal }: LiveCluster): Promise<LiveCluster> =>
  findCluster(connection, namespace, redis.metadata?.labels?.['app.kubernetes.io/instance'] ?? '', signal)

/** Waits until all pods are up and of the last version, and every sentinel is of one opinion and sure of its quorum. */
export const untilReady = async (cluster: LiveCluster, steps: Steps): Promise<void> => {
  const missing = async (): Promise<string | undefined> => {
    const { connection, subject, signal } = await lookAgain(cluster)
    const readiness = judgeReadiness(await look(connection, subject, signal))
    return readiness.type === 'ready' ? undefined : readiness.for.join('; ')
  }
  const work = dataProgress(cluster.connection, cluster.subject, cluster.signal)
  await steps.until('every pod is ready and all sentinels agree', missing, work)
}
