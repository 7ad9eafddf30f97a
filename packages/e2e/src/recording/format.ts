import type { WorkerName } from '../base/worker-names.js'
import type { ClusterEvent } from '../clusters/events.js'
import type { PauseReport } from '../clusters/local/pauses.js'
import type { NamedAddress, NodeSample } from '../clusters/sample.js'
import type { FaultRecord } from '../faults/context.js'
import type { HealthReport } from '../faults/recovery.js'
import type { ClientExit } from '../processes/workload-process.js'

/**
 * What a schedule leaves behind, in a folder of its own, and all that its judge reads:
 *
 * | file | holds | written by |
 * |---|---|---|
 * | `run.json` | {@link Run} | the runner |
 * | `history.jsonl` | a {@link HistoryLine} each | the client's own process |
 * | `events.jsonl` | an {@link EvidenceLine} each | the runner |
 * | `final.json` | {@link FinalContents} | the runner, once the cluster has healed |
 * | `visitor-1.jsonl`, `visitor-1.json` | the history and the final contents of a `visit` | its process, and the runner |
 *
 * Times are milliseconds on the kernel's clock (`monotonicNow()`), which all processes of a machine share.
 */
export interface Run {
  readonly seed: number
  readonly class: ScheduleClass
  readonly client: ClientOptions
  /** Absent in the folders of earlier versions, which also have no loss reports. */
  readonly cluster?: ClusterSettings
  /** The data nodes: `redis-0` and the address that clients use. */
  readonly nodes: readonly NamedAddress[]
  readonly sentinels: readonly NamedAddress[]
  /** The faults between two settled states count as one, as when a host with a master and a sentinel dies. */
  readonly hasOneFaultPerRound?: boolean
  /** Whether the client has a write lease. Absent in the folders of earlier versions, whose `fence` had none. */
  readonly hasLease?: boolean
}

/** Which faults a schedule draws from. */
export type ScheduleClass =
  'planned' | 'replicas' | 'crash' | 'network' | 'hostile' | 'healthy' | 'lossy' | 'isolated' | 'scripts' | 'single'

/** What the cluster is made of. */
export interface ClusterSettings {
  readonly replicas: number
  readonly sentinels: number
  readonly downAfterMs: number
  readonly failoverTimeoutMs: number
  /** Whether a restarted data node loads its data from an append-only file, or starts empty. */
  readonly persists: boolean
  /** Whether the servers run with the failover hook and the supervisor. */
  readonly hooks?: boolean
  /** Whether the append-only files are synced every second, on a disk that takes longer than that. */
  readonly slowDisk?: boolean
  /** Whether the data nodes have the shipped settings, and take seconds to save and to load their data. */
  readonly slowData?: boolean
  readonly minReplicasToWrite?: number
  /** What the servers deny the client's user. */
  readonly denies?: Denial
}

export const DENIALS = ['marker', 'wait', 'info-and-role'] as const

export type Denial = (typeof DENIALS)[number]

/** How many replicas have to confirm each write, and how long a call waits for them. */
export interface Durability {
  readonly replicas: number | 'all'
  readonly timeoutMs: number
}

/** The options that are drawn for the client under test, under the names that it has for them. */
export interface ClientOptions {
  readonly failover: {
    readonly promote: 'early' | 'confirmed'
    readonly fence: 'writes' | 'all' | 'off'
    readonly isolation: 'lease' | 'serve' | 'fence'
  }
  readonly resend: 'safe' | 'all' | 'none' | 'once'
  readonly durable?: Durability | true | 'preferred'
  readonly maxRetriesPerRequest?: number | null
  readonly joinWrites: boolean
  readonly enableAutoPipelining: boolean
}

/** The kinds of traffic. What each of them leaves under which key is told in `workloads/mixed/workers`. */
export type Traffic =
  | 'set'
  | 'overwrite'
  | 'read'
  | 'incr'
  | 'burst'
  | 'pipeline'
  | 'multi'
  | 'watch'
  | 'eval'
  | 'queue'
  | 'blpop'
  | 'brpoplpush'
  | 'xadd'
  | 'xreadgroup'
  | 'publish'
  | 'durable'
  | 'forgotten'

export interface TrafficSettings {
  readonly workers: readonly WorkerName[]
  /** How long the workers rest between two rounds, except around a fault or a step of a failover. */
  readonly calmRestMs: number
}

/** How a call ended. */
export type Settlement =
  | { readonly how: 'acknowledged'; readonly at: number; readonly answer: unknown; readonly server: string }
  | {
      readonly how: 'rejected'
      readonly at: number
      /** The error's code, or its name where it has none. */
      readonly code: string
      /** What the client claims; an error without that claim is `'unknown'`. */
      readonly outcome: 'not-executed' | 'executed' | 'unknown'
      readonly message: string
    }
  /** Not settled when the client was closed. */
  | { readonly how: 'open' }
  /** Nobody waited for it, on purpose. */
  | { readonly how: 'unwatched' }

/** One command of the client under test. */
export interface Call {
  readonly kind: 'call'
  /** Rises in the order in which the commands were issued. */
  readonly id: number
  readonly traffic: Traffic
  readonly key: string
  /** What it writes, found again in the final contents; never written by another call. Empty for a command that only reads. */
  readonly value: string
  /** Calls of one pipeline, transaction or burst share it. */
  readonly group?: number
  readonly issuedAt: number
  readonly settled: Settlement
}

/** A numbered message that a subscriber received. */
export interface ReceivedMessage {
  readonly kind: 'message'
  readonly at: number
  readonly channel: string
  readonly value: string
}

/** A period in which the subscriber may miss messages: one that the client has reported, or its `start`. */
interface MessageGap {
  readonly kind: 'message-gap'
  readonly at: number
  readonly reason: string
  readonly since: number
  readonly until: number
}

/** The client has reported that a pop may have taken an element which no caller received. */
interface PopReport {
  readonly kind: 'pop-uncertain'
  readonly at: number
  readonly command: string
}

/** A client has begun or ceased to acknowledge writes without a replica. */
interface ProtectionReport {
  readonly kind: 'protection'
  readonly at: number
  readonly isReplicated: boolean
  readonly reason: string | null
}

/** What `redis.topology` emitted. */
interface TopologyReport {
  readonly kind: 'topology'
  readonly at: number
  readonly event: string
  readonly detail: unknown
}

/** A rejection that the client left to nobody, or an exception out of its own callbacks. */
interface UnhandledReport {
  readonly kind: 'unhandled'
  readonly at: number
  readonly message: string
}

/** A switchover that the client under test was told to perform. */
interface SwitchoverReport {
  readonly kind: 'switchover'
  readonly issuedAt: number
  readonly at: number
  readonly timeoutMs: number
  readonly result: { readonly to: string } | { readonly code: string; readonly message: string }
}

/** What was open once `close()` had resolved, by Node's own names, and listeners that were left on shared emitters. */
interface ClosedReport {
  readonly kind: 'closed'
  readonly issuedAt: number
  readonly at: number
  readonly resources: readonly string[]
  readonly listeners: readonly string[]
}

/** The client's event loop stood still, for whatever reason. */
export interface StallReport {
  readonly kind: 'stall'
  readonly from: number
  readonly at: number
  /** The processor time that its thread used meanwhile. Absent in the folders of earlier versions. */
  readonly cpuMs?: number
}

/** A timer that was due at `from` ran only at `at`, which is too soon for a {@link StallReport}. */
export interface SlowTurnReport {
  readonly kind: 'slow-turn'
  readonly from: number
  readonly at: number
}

/** A command from the client's journal. */
export interface ListedCommand {
  readonly name: string
  readonly args: readonly string[]
  readonly certain: boolean
}

/** A `writes-lost` report of any client in the process, with its times on the shared clock. */
export interface LossReport {
  readonly kind: 'writes-lost'
  readonly at: number
  readonly atLeast: number
  readonly atMost: number
  /** These two are absent in the folders of earlier versions. */
  readonly unreplicated?: number
  readonly reason?: string
  readonly from: string
  readonly to: string
  readonly since: number
  readonly until: number
  readonly commands: readonly ListedCommand[]
}

export type HistoryLine =
  | Call
  | LossReport
  | ReceivedMessage
  | MessageGap
  | PopReport
  | ProtectionReport
  | TopologyReport
  | UnhandledReport
  | SwitchoverReport
  | ClosedReport
  | StallReport
  | SlowTurnReport

/** `ClusterEvent`s are those of the cluster's own log, with their times on the shared clock. */
export type EvidenceLine = ClusterEvent | NodeSample | FaultRecord | ClientExit | HealthReport | PauseReport

/** What the healed cluster's master holds: strings, the elements of lists, and the first value of each stream's entries. */
export interface FinalContents {
  readonly master: string
  readonly contents: Readonly<Record<string, string | readonly string[]>>
}

/** The classes in the order in which seeds have them. */
export const CLASSES: readonly ScheduleClass[] = [
  'planned',
  'replicas',
  'crash',
  'network',
  'hostile',
  'healthy',
  'lossy',
  'isolated',
]

/** The class `scripts` exists only on a cluster with the server scripts. */
export const CLASSES_WITH_HOOKS: readonly ScheduleClass[] = [...CLASSES, 'scripts']

/** Only the simulation draws the class `single`, but its plans also run in real time. */
export const ALL_CLASSES: readonly ScheduleClass[] = [...CLASSES_WITH_HOOKS, 'single']
