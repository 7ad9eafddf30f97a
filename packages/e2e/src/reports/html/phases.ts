import { percentile } from '../../base/percentile.js'
import { evidenceOf } from '../../checks/scenario/judge-run.js'
import type { ScenarioRecording } from '../../checks/scenario/record.js'
import { accountFor } from '../../checks/writers/lost-writes.js'
import { faultTime } from '../../checks/writers/promotion.js'
import { longestGap } from '../../checks/writers/unavailability.js'

/** The traffic of one part of a run. Times are in milliseconds. */
export interface Phase {
  readonly name: 'before' | 'during' | 'after'
  readonly lastsMs: number
  readonly acknowledgedPerSecond: number
  /** `null` where nothing was acknowledged. */
  readonly medianMs: number | null
  readonly p99Ms: number | null
  readonly notAcknowledged: number
  readonly lost: number
}

/**
 * A run before the fault, during its consequences and after them: they last until the longest time without an
 * acknowledgement is over, and until the last acknowledged write that is lost.
 */
export const phasesOf = (recorded: ScenarioRecording): readonly Phase[] => {
  const evidence = evidenceOf(recorded)
  const { startedAt, stoppedAt, ops } = evidence.history
  const fault = faultTime(evidence) ?? stoppedAt
  const lost = new Set(accountFor(evidence.history, evidence.final).lost)
  const gap = longestGap({ startedAt: fault, stoppedAt, ops: ops.filter(({ tDone }) => tDone > fault) })
  const over = [...lost].reduce((latest, { tDone }) => Math.max(latest, tDone), gap.to)
  const phase = (name: Phase['name'], from: number, to: number): Phase => {
    const own = ops.filter(({ tDone }) => tDone > from && tDone <= to)
    const acknowledged = own.filter(({ outcome }) => outcome === 'ok')
    const latencies = acknowledged.map(({ tInvoke, tDone }) => tDone - tInvoke).sort((a, b) => a - b)
    return {
      name,
      lastsMs: to - from,
      acknowledgedPerSecond: to > from ? (acknowledged.length / (to - from)) * 1_000 : 0,
      medianMs: percentile(latencies, 0.5),
      p99Ms: percentile(latencies, 0.99),
      notAcknowledged: own.length - acknowledged.length,
      lost: own.filter((op) => lost.has(op)).length,
    }
  }
  const phases = [phase('before', startedAt, fault), phase('during', fault, over), phase('after', over, stoppedAt)]
  return phases.filter(({ lastsMs }) => lastsMs > 0)
}
