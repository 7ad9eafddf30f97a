import { type OptionNames, warnOfUnknownOptions } from '../../base/option-checks.js'
import { connectionsLeft } from './connections.js'
import { deafAtMost, idleAtMost, takenTwiceAtMost } from './consumers.js'
import { converged, healed } from './convergence.js'
import type { Check, Evidence } from './evidence.js'
import { accountFor, lostByNode, neverWritten } from './lost-writes.js'
import { inOrder } from './order.js'
import {
  firstAckDelay,
  firstAckWithin,
  promotedNode,
  promotionDelay,
  staleAcksWithin,
  staleAckWindow,
  switchCount,
  switchesDuring,
} from './promotion.js'
import { replicaLagAtMost } from './replica-lag.js'
import { staleReadsAtMost } from './stale-reads.js'
import { enoughTraffic } from './traffic.js'
import { twoMastersAtMost } from './two-masters.js'
import { floorOf, longestGap, unavailability } from './unavailability.js'
import { ackedSet, executedOnce, nothingRefuted, nothingUnexpected, uncertainAtMost } from './writes.js'

/** The limits that a run must meet. Omitted limits are not checked. Times are in milliseconds. */
export interface Expectations {
  readonly maxLost?: number
  readonly maxGapMs?: number
  readonly maxFirstAckMs?: number
  readonly maxStaleAckMs?: number
  readonly maxUncertain?: number
  /** The exact number of master changes. */
  readonly switches?: number
  /** The name of the node that must end up as the master. */
  readonly promoted?: string
  /** Whether a write that executed twice fails the run. Default: `false`. */
  readonly executedOnce?: boolean
  /** The maximum number of stale reads, if the run includes reads. */
  readonly maxStaleReads?: number
  /** The longest period in which a subscriber may miss messages, if the run includes a subscriber. */
  readonly maxDeafMs?: number
  /**
   * The longest time that a worker may stay blocked in BLPOP while a job is available, if the run includes a worker.
   */
  readonly maxIdleMs?: number
  /** The longest time for which two servers may both report the master role. */
  readonly maxTwoMastersMs?: number
  /** The maximum replica lag. */
  readonly maxReplicaLagMs?: number
  /** The maximum increase in connections between the start and the end of the run. */
  readonly maxMoreConnections?: number
  /** The minimum number of writes acknowledged before the fault. Default: 100. */
  readonly minAcknowledgedBefore?: number
}

const EXPECTATION_NAMES: OptionNames<Expectations> = {
  maxLost: true,
  maxGapMs: true,
  maxFirstAckMs: true,
  maxStaleAckMs: true,
  maxUncertain: true,
  switches: true,
  promoted: true,
  executedOnce: true,
  maxStaleReads: true,
  maxDeafMs: true,
  maxIdleMs: true,
  maxTwoMastersMs: true,
  maxReplicaLagMs: true,
  maxMoreConnections: true,
  minAcknowledgedBefore: true,
}

/** The measurements of a run. Times are in milliseconds; `null` means that the event did not occur. */
export interface Figures {
  readonly promotionMs: number | null
  readonly longestGapMs: number
  /** The longest time without a master, if sampled. This is the lower bound for any client's downtime. */
  readonly floorMs?: number
  readonly firstAckAfterPromotionMs: number | null
  readonly staleAckMs: number
  readonly attempted: number
  readonly acknowledged: number
  readonly lost: number
  readonly unexpected: number
  readonly uncertain: number
  readonly recovered: number
  readonly repeated: number
  readonly switches: number
}

/** Identifies a run. */
export interface RunName {
  readonly scenario: string
  readonly driver: string
  readonly client: string
}

/** The result of a run. It passes if every check passes. */
export interface Verdict extends RunName {
  readonly passed: boolean
  readonly figures: Figures
  /** The ids of lost writes, grouped by the node that acknowledged them. */
  readonly lost: Readonly<Record<string, readonly string[]>>
  readonly checks: readonly Check[]
}

const rounded = (value: number | null): number | null => (value === null ? null : Math.round(value))

/** Computes the measurements of a run without checking them. */
export const figuresOf = (evidence: Evidence): Figures => {
  const account = accountFor(evidence.history, evidence.final)
  const gap = longestGap(evidence.history)
  return {
    promotionMs: rounded(promotionDelay(evidence)),
    longestGapMs: Math.round(gap.to - gap.from),
    // The servers are asked every 50 ms, so that the floor is known as precisely as that; and no client is below it.
    ...(evidence.samples
      ? { floorMs: Math.round(Math.min(floorOf(evidence.history, evidence.samples), gap.to - gap.from)) }
      : {}),
    firstAckAfterPromotionMs: rounded(firstAckDelay(evidence)),
    staleAckMs: Math.round(staleAckWindow(evidence)),
    attempted: account.attempted,
    acknowledged: account.acknowledged,
    lost: account.lost.length,
    unexpected: account.unexpected.length,
    uncertain: account.uncertain.length,
    recovered: account.recovered.length,
    repeated: account.repeated.length,
    switches: switchesDuring(evidence).length,
  }
}

const optional = <T>(value: T | undefined, check: (value: T) => Check): Check[] =>
  value === undefined ? [] : [check(value)]

/**
 * Checks a run against expectations. It is a pure function, so a stored run can be judged again.
 *
 * @example
 * ```ts
 * const verdict = judge({ scenario: '7', driver: 'local', client: 'mine' }, evidence, { maxLost: 0, switches: 1 })
 * if (!verdict.passed) console.table(verdict.checks)
 * ```
 */
export const judge = (run: RunName, evidence: Evidence, expected: Expectations): Verdict => {
  warnOfUnknownOptions('judge()', expected, EXPECTATION_NAMES)
  const checks = [
    enoughTraffic(evidence, expected.minAcknowledgedBefore ?? 100),
    nothingUnexpected(evidence),
    nothingRefuted(evidence),
    converged(evidence),
    ...(evidence.problems ? [healed(evidence)] : []),
    ...(evidence.final.gone ? [neverWritten(evidence), inOrder(evidence)] : []),
    ...(expected.executedOnce ? [executedOnce(evidence)] : []),
    ...optional(expected.maxLost, (max) => ackedSet(evidence, max)),
    ...optional(evidence.history.jobs && expected.maxLost, (max) => takenTwiceAtMost(evidence, max)),
    ...optional(expected.maxUncertain, (max) => uncertainAtMost(evidence, max)),
    ...optional(expected.maxGapMs, (max) => unavailability(evidence, max)),
    ...optional(expected.maxFirstAckMs, (max) => firstAckWithin(evidence, max)),
    ...optional(expected.maxStaleAckMs, (max) => staleAcksWithin(evidence, max)),
    ...optional(evidence.history.reads && expected.maxStaleReads, (max) => staleReadsAtMost(evidence, max)),
    ...optional(evidence.history.messages && expected.maxDeafMs, (max) => deafAtMost(evidence, max)),
    ...optional(evidence.history.jobs && expected.maxIdleMs, (max) => idleAtMost(evidence, max)),
    ...optional(evidence.samples && expected.maxTwoMastersMs, (max) => twoMastersAtMost(evidence, max)),
    ...optional(evidence.samples && expected.maxReplicaLagMs, (max) => replicaLagAtMost(evidence, max)),
    ...optional(evidence.connections && expected.maxMoreConnections, (max) => connectionsLeft(evidence, max)),
    ...optional(expected.switches, (count) => switchCount(evidence, count)),
    ...optional(expected.promoted, (name) => promotedNode(evidence, name)),
  ]
  const passed = checks.every((check) => check.passed)
  return { ...run, passed, figures: figuresOf(evidence), lost: lostByNode(evidence), checks }
}
