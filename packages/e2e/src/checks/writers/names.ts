/** The text for people of each check, by its identifier. The texts can change, and the identifiers cannot. */
const NAMES = {
  'acknowledged-before-fault': 'writes acknowledged before the fault',
  'unexpected-ids': 'ids that were never written',
  'refuted-writes': 'executed writes reported as not executed',
  convergence: 'data on all nodes',
  health: 'cluster health after recovery',
  'unreceived-writes': 'acknowledged writes that no server received',
  'write-order': 'write order per writer',
  'repeated-writes': 'writes executed more than once',
  'lost-writes': 'acknowledged writes lost',
  'repeated-jobs': 'jobs delivered more than once',
  'uncertain-writes': 'writes with an unknown outcome',
  'write-downtime': 'longest write downtime',
  'first-acknowledgement': 'time from promotion to first acknowledgement',
  'stale-acknowledgements': 'time spent writing to a replaced master',
  'stale-reads': 'stale reads',
  'missed-messages': 'longest period of missed messages',
  'worker-stall': 'longest stall of a blocked worker',
  'two-masters': 'time with two masters',
  'replica-lag': 'replica lag',
  'leaked-connections': 'connections leaked',
  'master-changes': 'master changes',
  'promoted-node': 'promoted node',
  'unexplained-loss': 'lost writes not explained by replication',
  'client-completes': 'client completes the run',
} as const

/** The stable identifier of a check. */
export type CheckId = keyof typeof NAMES

export const named = (id: CheckId): { readonly id: CheckId; readonly name: string } => ({ id, name: NAMES[id] })
