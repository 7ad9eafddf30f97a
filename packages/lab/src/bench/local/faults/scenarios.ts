export type Fault = 'planned' | 'switchover' | 'kill' | 'pause' | 'partition'

export interface Scenario {
  readonly fault: Fault
  readonly title: string
  /** Whether plain servers refuse writes without a replica, as the recommended ones do. */
  readonly minReplicas?: boolean
  /** Whether it runs on the recommended servers instead of plain ones. */
  readonly recommended?: boolean
  /** In an open loop, writes keep arriving during an outage. By default, each writer waits for its reply. */
  readonly loop?: 'open'
  /** What is killed as well: the master's supervisor, or the sentinel that leads a planned failover. */
  readonly alsoKills?: 'supervisor' | 'leader'
  /** The duration of a freeze or a partition, if it is not {@link FAULT_MS}. */
  readonly durationMs?: number
  /** How late the master's writes reach the replicas before the fault. */
  readonly lagMs?: number
  /** Whether a replica is on the master's side of the partition. */
  readonly keepsReplica?: boolean
  /** Whether each client gets its own cluster. Clients that reconnect together compete for the processor, which distorts a short downtime. */
  readonly separateClusters?: boolean
  /** The usual duration of a run. */
  readonly seconds: number
}

const SCENARIOS = {
  planned: { fault: 'planned', title: 'Planned failover', seconds: 18 },
  switchover: { fault: 'switchover', title: 'Switchover', seconds: 10 },
  kill: { fault: 'kill', title: 'Master killed', seconds: 14 },
  'kill-lagging': { fault: 'kill', title: 'Master killed, replicas 500 ms behind', lagMs: 500, seconds: 14 },
  pause: { fault: 'pause', title: 'Master frozen', seconds: 25 },
  partition: { fault: 'partition', title: 'Partition of 8 s', seconds: 25 },
  'partition-long': { fault: 'partition', title: 'Partition of 30 s', durationMs: 30_000, seconds: 47 },
  'planned-min-replicas': { fault: 'planned', title: 'Planned failover, min-replicas', minReplicas: true, seconds: 18 },
  'switchover-min-replicas': { fault: 'switchover', title: 'Switchover, min-replicas', minReplicas: true, seconds: 10 },
  'kill-min-replicas': { fault: 'kill', title: 'Master killed, min-replicas', minReplicas: true, seconds: 14 },
  'kill-lagging-min-replicas': {
    fault: 'kill',
    title: 'Master killed, replicas 500 ms behind, min-replicas',
    minReplicas: true,
    lagMs: 500,
    seconds: 14,
  },
  'partition-min-replicas': {
    fault: 'partition',
    title: 'Partition of 8 s, min-replicas',
    minReplicas: true,
    seconds: 25,
  },
  'partition-long-min-replicas': {
    fault: 'partition',
    title: 'Partition of 30 s, min-replicas',
    minReplicas: true,
    durationMs: 30_000,
    seconds: 47,
  },
  'partition-with-replica': {
    fault: 'partition',
    title: 'Partition of 8 s, with a replica',
    minReplicas: true,
    keepsReplica: true,
    seconds: 25,
  },
  'planned-scripts': {
    fault: 'planned',
    title: 'Planned failover, scripts',
    recommended: true,
    separateClusters: true,
    seconds: 6,
  },
  'kill-scripts': {
    fault: 'kill',
    title: 'Master killed, scripts',
    recommended: true,
    separateClusters: true,
    seconds: 6,
  },
  'kill-supervisor-scripts': {
    fault: 'kill',
    title: 'Master and supervisor killed, scripts',
    recommended: true,
    alsoKills: 'supervisor',
    seconds: 20,
  },
  'leader-killed-scripts': {
    fault: 'planned',
    title: 'Leader killed in a planned failover, scripts',
    recommended: true,
    alsoKills: 'leader',
    seconds: 20,
  },
  'planned-recommended': {
    fault: 'planned',
    title: 'Planned failover, recommended servers',
    recommended: true,
    loop: 'open',
    seconds: 13,
  },
  'kill-recommended': {
    fault: 'kill',
    title: 'Master killed, recommended servers',
    recommended: true,
    loop: 'open',
    seconds: 15,
  },
  'kill-lagging-recommended': {
    fault: 'kill',
    title: 'Master killed, replicas 500 ms behind, recommended servers',
    recommended: true,
    loop: 'open',
    lagMs: 500,
    seconds: 16,
  },
  'partition-recommended': {
    fault: 'partition',
    title: 'Partition of 8 s, recommended servers',
    recommended: true,
    loop: 'open',
    seconds: 22,
  },
} as const

export type FaultKind = keyof typeof SCENARIOS

export const FAULT_KINDS = Object.keys(SCENARIOS) as readonly FaultKind[]

export const isFaultKind = (kind: string): kind is FaultKind => Object.hasOwn(SCENARIOS, kind)

export const scenarioOf = (kind: FaultKind): Scenario => SCENARIOS[kind]

/** The default duration of a freeze or a partition. It leaves the sentinels time to finish the failover. */
export const FAULT_MS = 8_000

/** Each writer's pause after a reply. Without it, the clients would compete for the two cores. */
export const REST_MS = 20

/** The rate of each client in an open loop. It divides these writes among its masters. */
export const WRITES_PER_SECOND = 200
