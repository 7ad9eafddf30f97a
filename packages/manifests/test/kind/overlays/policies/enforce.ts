import { EventLog } from '../../../../../e2e/src/clusters/events.js'
import { onNode } from '../../../../../e2e/src/clusters/kind/kubernetes-node.js'
import type { KindNamespace } from '../../../../../e2e/src/clusters/kind/namespace.js'
import { PodWatch } from '../../../../../e2e/src/clusters/kind/pod-watch.js'
import { CHAINS, type Policy, policyRules } from './rules.js'

const each = (step: string): string => `for chain in ${CHAINS.join(' ')}; do ${step}; done\n`

/** What answers is let through, as it belongs to what was let through before. */
const WAY = 'FORWARD -m conntrack --ctdir ORIGINAL -j $chain'
const BEGIN = each(`iptables -N $chain; iptables -I ${WAY}`)
const END = each(`iptables -D ${WAY}; iptables -F $chain; iptables -X $chain`)

/**
 * Does to the pods of a namespace what its NetworkPolicies say, and to those that come, until it is disposed of: as an
 * engine that has its rules before those of kube-proxy. The kubelet's own probes are not handed on, and pass.
 */
export const enforcePolicies = async (namespace: KindNamespace): Promise<AsyncDisposable> => {
  const policies = JSON.parse(await namespace.kubectl('get', 'networkpolicies', '-o', 'json')) as { items: Policy[] }
  const { items } = await namespace.api.core.listNode()
  const everywhere = (script: string) => Promise.all(items.map(({ metadata }) => onNode(metadata?.name ?? '', script)))
  const watch = await PodWatch.open(namespace, new EventLog())
  let current = ''
  const update = async () => {
    const pods = watch.all.flatMap(({ metadata, status }) =>
      status?.podIP ? [{ ip: status.podIP, labels: metadata?.labels ?? {} }] : [],
    )
    const rules = policyRules(policies.items, pods)
    if (rules !== current) await everywhere(`iptables-restore --noflush << 'END'\n${rules}END\n`)
    current = rules
  }
  await everywhere(BEGIN)
  let updating = update()
  watch.onChange(() => {
    updating = updating.then(update)
  })
  await updating
  return {
    [Symbol.asyncDispose]: async () => {
      await watch.close()
      await updating.finally(() => everywhere(END))
    },
  }
}
