/** A server by the part it plays at the moment of the fault; `neighbour` is a sentinel on the master's Kubernetes node. */
export type KindTarget = 'master' | 'replica' | 'sentinel' | 'neighbour'

/** What can be done to a cluster of pods. What does not end by itself stays broken until the traffic is over. */
export type KindFault =
  | { readonly kind: 'failover' }
  /** The process gets SIGKILL; the kubelet starts its container again. */
  | { readonly kind: 'kill'; readonly target: KindTarget }
  /** The process stands still until there is another master. */
  | { readonly kind: 'freeze'; readonly target: 'master' }
  /** The process stands still for a while. */
  | { readonly kind: 'stall'; readonly target: 'sentinel'; readonly forMs: number }
  /** Pods are deleted in the same moment: with the grace that they ask for, or by force. */
  | {
      readonly kind: 'delete'
      readonly targets: readonly KindTarget[] | 'all'
      readonly how: 'with grace' | 'by force'
    }
  /** `kubectl drain` of the master's node. */
  | { readonly kind: 'drain' }
  /** The master's node stands still, or is off the network, until there is another master. */
  | { readonly kind: 'lose-node'; readonly how: 'frozen' | 'disconnected' }
  /** The master's node loses its power, and starts again. */
  | { readonly kind: 'restart-node' }
  /** All pods of a StatefulSet, one after the other. */
  | { readonly kind: 'restart'; readonly what: 'redis' | 'sentinel' }
  | { readonly kind: 'scale'; readonly by: number }
  /** The client does not reach the sentinels, as under a NetworkPolicy. */
  | { readonly kind: 'deny-sentinels' }
  /** Most of the sentinels are off the network; and back on it, after a while. */
  | { readonly kind: 'cut-off-quorum' }
  | { readonly kind: 'restore-quorum'; readonly afterMs: number }
  /** CoreDNS is gone. */
  | { readonly kind: 'take-names' }

/** A fault in one line, as it is printed. */
export const describeKindFault = (fault: KindFault): string => {
  switch (fault.kind) {
    case 'failover':
      return 'SENTINEL FAILOVER'
    case 'kill':
      return `SIGKILL to the ${fault.target}`
    case 'freeze':
      return `the ${fault.target} is frozen until it is replaced`
    case 'stall':
      return `a ${fault.target} is frozen for ${fault.forMs} ms`
    case 'delete':
      return `pods ${fault.how === 'by force' ? 'force-deleted' : 'deleted gracefully'}: ${fault.targets === 'all' ? 'all' : fault.targets.join(', ')}`
    case 'drain':
      return "the master's node is drained"
    case 'lose-node':
      return `the master's node is ${fault.how} until the master is replaced`
    case 'restart-node':
      return "the master's node is restarted"
    case 'restart':
      return `rolling restart of ${fault.what}`
    case 'scale':
      return `${Math.abs(fault.by)} Redis pods ${fault.by > 0 ? 'added' : 'removed'}`
    case 'deny-sentinels':
      return 'the client is partitioned from the sentinels'
    case 'cut-off-quorum':
      return 'most sentinels are partitioned'
    case 'restore-quorum':
      return `the sentinels return after ${fault.afterMs} ms`
    case 'take-names':
      return 'DNS is down'
    default:
      return fault satisfies never
  }
}
