import { join } from 'node:path'
import { sleepOrAbort } from '../../../base/wait.js'
import { certify, TLS_FOLDER } from '../../../clusters/certificates.js'
import type { LocalCluster } from '../../../clusters/local/cluster.js'
import type { FaultEffect } from '../../../faults/context.js'
import type { ClusterFault, SentinelName } from '../../../faults/fault.js'
import { sentinelAt } from '../../../faults/targets.js'

/** What takes a cluster that was made for it, so that no schedule of the explorer has it. */
export type OwnFault =
  /** It ends, and another sentinel begins at its address, which knows nothing but the master of the start. */
  | { readonly kind: 'renew-sentinel'; readonly sentinel: SentinelName; readonly backAfterMs: number }
  /** Every data node shows a new certificate from now on, of the same authority. Takes TLS. */
  | { readonly kind: 'rotate-certificates' }

/** Everything that can be done in a scenario on processes. */
export type ScenarioFault = ClusterFault | OwnFault

export const isOwn = (fault: ScenarioFault): fault is OwnFault =>
  fault.kind === 'renew-sentinel' || fault.kind === 'rotate-certificates'

/** A fault in one line, as it is printed. */
export const describeOwnFault = (fault: OwnFault): string => {
  switch (fault.kind) {
    case 'renew-sentinel':
      return `${fault.sentinel} is replaced by a new sentinel after ${fault.backAfterMs} ms`
    case 'rotate-certificates':
      return 'a new certificate for each data node'
    default:
      return fault satisfies never
  }
}

const rotateCertificates = async (cluster: LocalCluster): Promise<FaultEffect> => {
  const folder = join(cluster.folder, TLS_FOLDER)
  for (const node of cluster.nodes) {
    await certify(folder, node.name, node.host)
    const file = (ending: string): string => join(folder, `${node.name}.${ending}`)
    await cluster.command(node, 'CONFIG', 'SET', 'tls-cert-file', file('crt'), 'tls-key-file', file('key'))
  }
  return { on: cluster.nodes.map(({ name }) => name) }
}

/** Does what only scenarios do. */
export const injectOwnFault = async (
  cluster: LocalCluster,
  fault: OwnFault,
  over: AbortSignal,
): Promise<FaultEffect> => {
  switch (fault.kind) {
    case 'renew-sentinel': {
      const sentinel = sentinelAt(cluster, fault.sentinel)
      await cluster.kill(sentinel)
      await sleepOrAbort(fault.backAfterMs, over)
      await cluster.start(sentinel, { asNew: true })
      return { on: [fault.sentinel] }
    }
    case 'rotate-certificates':
      return rotateCertificates(cluster)
    default:
      return fault satisfies never
  }
}
