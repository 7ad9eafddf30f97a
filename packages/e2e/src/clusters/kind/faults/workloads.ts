import { mergePatch } from '../api.js'
import { type KindContext, recordFaultEvent } from '../context.js'
import { withProgress } from '../progress.js'

/** The Redis or the sentinel StatefulSet. */
export type Workload = 'redis' | 'sentinel'

const ROLLOUT_TIMEOUT_MS = 300_000

const waitFor = (context: KindContext, what: string, name: string): Promise<void> =>
  withProgress(context.progress, what, () =>
    context.namespace.rolledOut('StatefulSet', name, { timeoutMs: ROLLOUT_TIMEOUT_MS }),
  )

/** Restarts all pods of a StatefulSet, one after the other as it does that itself, and waits for the last. */
export const rollingRestart = async (context: KindContext, name: string): Promise<void> => {
  const annotations = { 'kubectl.kubernetes.io/restartedAt': new Date().toISOString() }
  const body = { spec: { template: { metadata: { annotations } } } }
  recordFaultEvent(context, 'restart', name, 'one pod at a time')
  const { api, name: namespace } = context.namespace
  await api.apps.patchNamespacedStatefulSet({ namespace, name, body }, mergePatch())
  await waitFor(context, `rolling restart of ${name}`, name)
}

/** Changes the number of pods and waits until there are as many. */
export const scale = async (context: KindContext, name: string, replicas: number): Promise<void> => {
  recordFaultEvent(context, 'scale', name, `to ${replicas}`)
  const { api, name: namespace } = context.namespace
  await api.apps.patchNamespacedStatefulSet({ namespace, name, body: { spec: { replicas } } }, mergePatch())
  await waitFor(context, `scaling ${name} to ${replicas}`, name)
}
