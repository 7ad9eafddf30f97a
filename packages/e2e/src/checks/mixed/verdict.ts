import type { Activity } from '../../clusters/activity.js'

/** What became of the calls of clients with `resend: 'once'` and `durable`. */
export interface DurableFigures {
  /** Fewer than all replicas were required and faults overlapped, so a reported loss passes. */
  readonly mayLose: boolean
  readonly repeated: number
  /** Rejected calls, by their outcome. A transaction whose watched key changed is not counted. */
  readonly executed: number
  readonly notExecuted: number
  readonly uncertain: number
  /** `PUBLISH` calls that were rejected with `UNCERTAIN_WRITE`. They are not part of `uncertain`. */
  readonly uncertainMessages: number
  /** Messages that the subscriber received again. They are not part of `repeated`. */
  readonly repeatedMessages: number
}

/** The stable identifier of a rule. */
export type RuleId =
  | 'durableLosses'
  | 'droppedElements'
  | 'givenUp'
  | 'wrongReplies'
  | 'staleReads'
  | 'executedOrder'
  | 'replacedMaster'
  | 'stalledMasters'
  | 'losses'
  | 'falseSuccesses'
  | 'withoutMajority'
  | 'unreported'
  | 'overstated'
  | 'inexact'
  | 'wrongClaims'
  | 'unknownOutcomes'
  | 'repeated'
  | 'order'
  | 'whole'
  | 'messages'
  | 'missedMessages'
  | 'ownWrites'
  | 'settled'
  | 'unhandled'
  | 'ending'
  | 'misled'
  | 'healthy'
  | 'leftPaused'
  | 'secondMaster'

/** What each rule has found to be broken. */
export type Violations = { readonly [Id in RuleId]?: readonly string[] }

/** The result of checking a schedule. */
export interface ScheduleVerdict {
  /** `null` if the folder lacks the evidence for a verdict. `unjudged` then has the reason. */
  readonly passed: boolean | null
  readonly unjudged?: string
  /** The rules that were broken. */
  readonly broken: readonly RuleId[]
  /** One line for each of them, with an example. */
  readonly failures: readonly string[]
  /** Problems of the final cluster that the logs attribute to Sentinel itself. They never concern lost writes. */
  readonly excused: readonly string[]
  /** The conditions of a guarantee that the recording proves were not met. Every loss still has to be reported. */
  readonly unmet: readonly string[]
  /** The faults whose loss windows contain a lost write. */
  readonly windows: readonly string[]
  readonly figures: {
    readonly acknowledged: number
    /** Acknowledged writes that the final master lacks. */
    readonly lost: number
    /** The sums of the client's `writes-lost` reports. */
    readonly reported: { readonly atLeast: number; readonly atMost: number }
    /** The `reason` of each kind of report. */
    readonly reportReasons?: readonly string[]
    /** The lost writes that have a diagnosis, and their number for each diagnosis. Neither affects `passed`. */
    readonly explained: number
    readonly reasons: Readonly<Record<string, number>>
    /** The faults that hit the cluster, in their order. A partition counts once. */
    readonly faults: readonly string[]
    /** With slow data, what the data nodes were doing when those faults hit. */
    readonly faultsDuring?: readonly Activity[]
    /** The client's usual rate of acknowledged writes. */
    readonly writesPerSecond: number
    /** Present if the lease's bound applied: the time in which the writes were issued that were lost under it. */
    readonly leaseLostMs?: number
    readonly durable?: DurableFigures
  }
}
