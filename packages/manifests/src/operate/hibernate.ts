import { request } from '../cluster/connection.js'
import { refuse } from '../errors.js'
import { inPod, type LiveCluster, runningPods } from './live-cluster.js'
import { type Component, patchSet, patchSwitches } from './patches.js'
import { untilReady } from './readiness.js'
import type { Steps } from './steps.js'

/** How many pods there were before the cluster went to sleep. */
const REPLICAS = 'switchmaster.dev/replicas-before'

const TAKE_BACK_MS = 5_000

const scaled = (cluster: LiveCluster, component: Component, replicas: number): Promise<void> => {
  const before = String(cluster[component].spec?.replicas ?? 0)
  const annotations = { [REPLICAS]: replicas === 0 ? before : null }
  return patchSet(cluster, component, { metadata: { annotations }, spec: { replicas } })
}

/** Whether all redis pods know by now that nobody is to take over from a master that ends. */
const unaware = async (cluster: LiveCluster): Promise<string | undefined> => {
  for (const pod of await runningPods(cluster, 'redis'))
    if ((await inPod(cluster, pod, 'cat /config/hibernate')) !== 'true') return `${pod} has not seen it yet`
  return undefined
}

/** Ends all pods and keeps the volumes. */
export const hibernate = async (cluster: LiveCluster, steps: Steps): Promise<void> => {
  if (cluster.redis.spec?.replicas === 0 && cluster.sentinel.spec?.replicas === 0)
    throw refuse('The cluster is already hibernating.')
  await steps.change('turn on the hibernate setting', () => patchSwitches(cluster, { hibernate: 'true' }))
  try {
    await steps.until('every Redis pod has seen the setting (up to 90 s)', () => unaware(cluster))
  } catch (error) {
    // Else no master of this cluster would hand over any more. What has ended the waiting must not end this.
    await patchSwitches({ ...cluster, signal: AbortSignal.timeout(TAKE_BACK_MS) }, { hibernate: 'false' })
    throw error
  }
  for (const component of ['redis', 'sentinel'] as const)
    await steps.change(`scale ${cluster.prefix}${component} to 0`, () => scaled(cluster, component, 0))
  await steps.until('all pods are gone', async () => {
    const { connection, namespace, prefix, signal } = cluster
    const { items } = await request(
      connection,
      `the list of pods in ${namespace}`,
      () => connection.core.listNamespacedPod({ namespace }),
      signal,
    )
    const names = items.map(({ metadata }) => metadata?.name ?? '').filter((name) => name.startsWith(prefix))
    const left = names.filter((name) => /^(redis|sentinel)-\d+$/.test(name.slice(prefix.length)))
    return left.length === 0 ? undefined : `still terminating: ${left.join(', ')}`
  })
}

/** Starts the pods of a cluster that hibernates, as many as there were. */
export const wake = async (cluster: LiveCluster, steps: Steps): Promise<void> => {
  for (const component of ['redis', 'sentinel'] as const) {
    const set = cluster[component]
    if ((set.spec?.replicas ?? 0) > 0) continue
    const replicas = Number(set.metadata?.annotations?.[REPLICAS]) || cluster.configured[component]
    await steps.change(`scale ${cluster.prefix}${component} to ${replicas}`, () => scaled(cluster, component, replicas))
  }
  await steps.change('turn off the hibernate setting', () => patchSwitches(cluster, { hibernate: 'false' }))
  await untilReady(cluster, steps)
}
