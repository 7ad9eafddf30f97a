import type { ClusterEvent } from '../../clusters/events.js'
import type { NamedAddress } from '../../clusters/sample.js'
import type { EvidenceLine } from '../../recording/format.js'
import type { FinalState } from '../../workloads/writers/final-state.js'
import type { ClientState, Job, Message, Op, Read } from '../../workloads/writers/history.js'
import type { Expectations, Verdict } from '../writers/judge.js'

/**
 * What a run leaves behind, in a folder of its own. `events.jsonl` has an {@link EvidenceLine} each, `history.jsonl` a
 * {@link ScenarioHistoryLine}, `final.json` a {@link FinalState}, `verdict.json` a {@link ScenarioVerdict}. Times are milliseconds on
 * the kernel's clock, which all processes of a machine share.
 */
export interface ScenarioRun {
  readonly scenario: string
  readonly title: string
  readonly driver: 'local' | 'kind'
  readonly client: string
  /** As the client says it. */
  readonly version?: string
  /** The date and time of the start, as ISO 8601 has it. */
  readonly date: string
  readonly redis: string
  readonly node: string
  readonly processors: number
  readonly writers: number
  readonly nodes: readonly NamedAddress[]
  readonly sentinels: readonly NamedAddress[]
  readonly expected: Expectations
  readonly startedAt: number
  readonly stoppedAt: number
  /** Connections of clients to all servers, before the first fault and when the traffic had ended. */
  readonly connections?: { readonly before: number; readonly after: number }
  /** Why the run ended before its time. */
  readonly trouble?: string
}

export type ScenarioHistoryLine =
  | ({ readonly kind: 'write' } & Op)
  | ({ readonly kind: 'read' } & Read)
  | ({ readonly kind: 'message' } & Message)
  | ({ readonly kind: 'job' } & Job)
  | ({ readonly kind: 'state' } & ClientState)

/** A run that was read back. */
export interface ScenarioRecording {
  readonly run: ScenarioRun
  readonly ops: readonly Op[]
  readonly reads: readonly Read[]
  readonly messages: readonly Message[]
  readonly jobs: readonly Job[]
  readonly states: readonly ClientState[]
  readonly evidence: readonly EvidenceLine[]
  readonly final: FinalState
}

/** A verdict, or why there is none. */
export interface ScenarioVerdict extends Omit<Verdict, 'passed'> {
  /** `null`: nothing can be said of the client, for the reason that `unjudged` gives. */
  readonly passed: boolean | null
  readonly unjudged?: string
}

/** The lines that are the cluster's own events. */
export const isClusterEvent = (line: EvidenceLine): line is ClusterEvent =>
  line.kind === 'sentinel' || line.kind === 'fault' || line.kind === 'exit'
