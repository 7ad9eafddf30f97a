import { until } from '../../../base/wait.js'
import { mergePatch } from '../api.js'
import { type KindContext, recordFaultEvent } from '../context.js'
import { onNode, processOfPod } from '../kubernetes-node.js'
import { rolledOut } from '../rollout.js'

const NAMESPACE = 'kube-system'
const DEPLOYMENT = 'coredns'
const LIMIT = { timeoutMs: 120_000, everyMs: 250 }

const serversOf = async ({ namespace }: KindContext) =>
  (await namespace.api.core.listNamespacedPod({ namespace: NAMESPACE, labelSelector: 'k8s-app=kube-dns' })).items

const setReplicas = async ({ namespace }: KindContext, replicas: number): Promise<void> => {
  const body = { spec: { replicas } }
  await namespace.api.apps.patchNamespacedDeployment({ namespace: NAMESPACE, name: DEPLOYMENT, body }, mergePatch())
}

/** Takes the name servers away: whoever asks is refused at once. */
export const removeDns = async (context: KindContext): Promise<void> => {
  const { apps } = context.namespace.api
  const deployment = await apps.readNamespacedDeployment({ namespace: NAMESPACE, name: DEPLOYMENT })
  const replicas = deployment.spec?.replicas ?? 2
  recordFaultEvent(context, 'stop', DEPLOYMENT, 'scaled to 0')
  context.undo.add('dns replicas', async () => {
    await setReplicas(context, replicas)
    const back = async () =>
      (await rolledOut(context.namespace.api, NAMESPACE, 'Deployment', DEPLOYMENT)).done || undefined
    await until(back, { ...LIMIT, what: 'CoreDNS to be back' })
  })
  await setReplicas(context, 0)
  await until(async () => (await serversOf(context)).length === 0 || undefined, {
    ...LIMIT,
    what: 'CoreDNS to be gone',
  })
}

const DROP = `for protocol in udp tcp; do nsenter -t "$1" -n iptables "$2" INPUT -p $protocol --dport 53 -j DROP; done`

// The rules of a pod that was replaced went with it.
const LET_PASS = `[ -d "/proc/$1" ] || exit 0\n${DROP}`

/** Makes the name servers deaf: whoever asks waits for an answer that does not come. */
export const silenceDns = async (context: KindContext): Promise<void> => {
  recordFaultEvent(context, 'isolate', DEPLOYMENT, 'drops all queries')
  for (const { metadata, spec } of await serversOf(context)) {
    const node = spec?.nodeName ?? ''
    const pid = String(await processOfPod(node, metadata?.uid ?? ''))
    await onNode(node, DROP, pid, '-I')
    context.undo.add(`dns ${metadata?.name}`, async () => void (await onNode(node, LET_PASS, pid, '-D')))
  }
}

/** Puts name servers back as they were, and waits until they are. */
export const restoreDns = async (context: KindContext): Promise<void> => {
  recordFaultEvent(context, 'heal', DEPLOYMENT)
  await context.undo.undoAll('dns ')
}
