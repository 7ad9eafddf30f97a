import { connectionsLeft } from './connections.js'
import { converged, healed } from './convergence.js'
import { deafAtMost } from './deafness.js'
import type { Check, Evidence } from './evidence.js'
import { floorOf } from './floor.js'
import { idleAtMost } from './idleness.js'
import { takenTwiceAtMost } from './jobs.js'
import { accountFor } from './lost-writes.js'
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
import { longestGap, unavailability } from './unavailability.js'
import { lostByNode, neverWritten } from './whereabouts.js'
import { ackedSet, executedOnce, nothingRefuted, nothingUnexpected, uncertainAtMost } from './writes.js'

/** What is asked of a run. Whatever is not named is not asked; times are in milliseconds. */
export interface Expectations {
  readonly maxLost?: number
  readonly maxGapMs?: number
  readonly maxFirstAckMs?: number
  readonly maxStaleAckMs?: number
  readonly maxUncertain?: number
  /** How often the master has to have changed, exactly. */
  readonly switches?: number
  /** The name of the node that has to be the master in the end. */
  readonly promoted?: string
  /** Whether no write may have been executed twice. Default: `false`. */
  readonly executedOnce?: boolean
  /** Reads that may have been answered without the latest data, where the client was asked to read. */
  readonly maxStaleReads?: number
  /** How long a subscriber may miss what the master publishes, where the client was asked to subscribe. */
  readonly maxDeafMs?: number
  /** How long a worker that is blocked in BLPOP may get no job although there is one, where the client was asked to take some. */
  readonly maxIdleMs?: number
  /** How long two servers at once may say that they are master. */
  readonly maxTwoMastersMs?: number
  /** How old the data of a replica may be. */
  readonly maxReplicaLagMs?: number
  /** Connections that a client may have more of in the end than before the fault. */
  readonly maxMoreConnections?: number
  /** Writes that have to be acknowledged before the fault. Default: 100. */
  readonly minAcknowledgedBefore?: number
}

/** A run in numbers. Times are in milliseconds; `null` is what did not happen. */
export interface Figures {
  readonly promotionMs: number | null
  readonly longestGapMs: number
  /** The longest time in which no server was master, where they were asked: no client can have a shorter gap. */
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

/** Which run a verdict is about. */
export interface RunName {
  readonly scenario: string
  readonly driver: string
  readonly client: string
}

/** What came out of a run: passed when every check did. */
export interface Verdict extends RunName {
  readonly passed: boolean
  readonly figures: Figures
  /** The ids of acknowledged writes that are gone, by the node that had acknowledged them. */
  readonly lost: Readonly<Record<string, readonly string[]>>
  readonly checks: readonly Check[]
}

const rounded = (value: number | null): number | null => (value === null ? null : Math.round(value))

/** The figures of a run, without any judgement on them. */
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
 * Judges a run. It reads nothing but its arguments, so that a run that was kept can be judged again.
 *
 * @example
 * ```ts
 * const verdict = judge({ scenario: '7', driver: 'local', client: 'mine' }, evidence, { maxLost: 0, switches: 1 })
 * if (!verdict.passed) console.table(verdict.checks)
 * ```
 */
export const judge = (run: RunName, evidence: Evidence, expected: Expectations): Verdict => {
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
