export type Fault = 'planned' | 'switchover' | 'kill' | 'pause' | 'partition'

export interface Scenario {
  readonly fault: Fault
  readonly title: string
  /** Whether the servers refuse writes without a replica, as those of the manifests do. */
  readonly minReplicas?: boolean
  /** The usual duration of a run. */
  readonly seconds: number
}

const SCENARIOS = {
  planned: { fault: 'planned', title: 'Planned failover', seconds: 18 },
  switchover: { fault: 'switchover', title: 'Switchover', seconds: 10 },
  kill: { fault: 'kill', title: 'Master killed', seconds: 14 },
  pause: { fault: 'pause', title: 'Master frozen', seconds: 25 },
  partition: { fault: 'partition', title: 'Partition', seconds: 25 },
  'planned-min-replicas': { fault: 'planned', title: 'Planned failover, min-replicas', minReplicas: true, seconds: 18 },
  'kill-min-replicas': { fault: 'kill', title: 'Master killed, min-replicas', minReplicas: true, seconds: 14 },
  'partition-min-replicas': { fault: 'partition', title: 'Partition, min-replicas', minReplicas: true, seconds: 25 },
} as const

export type FaultKind = keyof typeof SCENARIOS

export const FAULT_KINDS = Object.keys(SCENARIOS) as readonly FaultKind[]

export const isFaultKind = (kind: string): kind is FaultKind => Object.hasOwn(SCENARIOS, kind)

export const scenarioOf = (kind: FaultKind): Scenario => SCENARIOS[kind]

/** The duration of a freeze or a partition. It leaves the sentinels time to finish the failover. */
export const FAULT_MS = 8_000

/** Each writer's pause after a reply. Without it, the clients would compete for the two cores. */
export const REST_MS = 20
