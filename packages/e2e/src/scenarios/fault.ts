import type { ClusterFault, SentinelName } from '../explore/plan/fault.js'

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
