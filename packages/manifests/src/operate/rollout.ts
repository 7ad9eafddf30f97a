import { orMissing, request } from '../cluster/connection.js'
import { notifyLastPod } from '../cluster/last-pod.js'
import { refuse } from '../errors.js'
import { inPod, type LiveCluster, runningPods } from './live-cluster.js'
import { patchSet, patchSwitches } from './patches.js'
import { untilReady } from './readiness.js'
import { masterOf } from './status.js'
import type { Steps } from './steps.js'
import { switchOver } from './switchover.js'

/** Restarts all pods one after the other, the master last: so there is one switchover instead of up to three. */
export const restart = async (cluster: LiveCluster, steps: Steps): Promise<void> => {
  await switchOver(cluster, steps, 'redis-0')
  const annotations = { 'kubectl.kubernetes.io/restartedAt': new Date().toISOString() }
  const body = { spec: { template: { metadata: { annotations } } } }
  for (const component of ['redis', 'sentinel'] as const) {
    await steps.change(`restart the pods of ${cluster.prefix}${component}`, () => patchSet(cluster, component, body))
    await untilReady(cluster, steps)
  }
}

/** Changes the number of redis pods. A master in a pod that goes moves first. */
export const scale = async (cluster: LiveCluster, steps: Steps, replicas: number): Promise<void> => {
  const { connection, namespace, prefix, signal } = cluster
  const before = cluster.redis.spec?.replicas ?? 0
  if (before === 0) throw refuse('The cluster is hibernating: run wake first.')
  const last = `${prefix}redis-${replicas - 1}`
  const service = () => connection.core.readNamespacedService({ namespace, name: last })
  if ((await orMissing(request(connection, `a read of Service ${last}`, service, signal))) === undefined)
    throw refuse(
      `Cannot scale to ${replicas}, because each pod needs its own Service and there is no Service ${last}. Set ${replicas} replicas in your Helm values or installer options instead.`,
    )
  const master = Number((await masterOf(cluster)).replace(/^.*-/, ''))
  if (master >= replicas) await switchOver(cluster, steps, 'redis-0')
  await steps.change(`scale ${prefix}redis from ${before} to ${replicas}`, async () => {
    await patchSwitches(cluster, { 'redis-pods': String(replicas) })
    await patchSet(cluster, 'redis', { spec: { replicas } })
    const unnotified = replicas === 1 && (await notifyLastPod(connection, namespace, `${prefix}redis`, signal))
    if (unnotified) steps.say(unnotified)
  })
  await untilReady(cluster, steps)
  steps.say(
    `Set ${replicas} replicas in your Helm values or kustomization too, or the next upgrade reverts this change.`,
  )
}

/** Has the sentinels forget pods that are gone, one sentinel after the other. */
export const forget = async (cluster: LiveCluster, steps: Steps): Promise<void> => {
  await untilReady(cluster, steps)
  for (const pod of await runningPods(cluster, 'sentinel')) {
    const reset = '. /scripts/lib.sh && ask_sentinel "$SELF" SENTINEL RESET "$MASTER_NAME"'
    await steps.change(`reset the list of known pods in ${pod}`, () => inPod(cluster, pod, reset))
    await untilReady(cluster, steps)
  }
}
