import type { History, Op } from '@switchmaster/e2e'
import { type Account, type Gap, longestGap } from '@switchmaster/e2e/internal'
import { DOWN_AFTER_MS } from '../setup/cluster.js'
import type { Fault } from './scenarios.js'

/** One client's writes through one fault. */
export interface Observation {
  readonly history: History
  readonly account: Account
  readonly faultAt: number
  /** When a replica first reported that it is the master, if that was polled. */
  readonly promotedAt?: number | undefined
}

/** After this time, no reply of a killed or frozen master is still in transit, and no replica has been promoted yet. */
const IN_TRANSIT_MS = 500

const keptIn = ({ history, account }: Observation): readonly Op[] => {
  const lost = new Set(account.lost)
  return history.ops.filter((op) => op.outcome === 'ok' && !lost.has(op))
}

/** The time from the first of these acknowledgements to the last. */
const spanOf = (ops: readonly Op[]): number => {
  const times = ops.map(({ tDone }) => tDone).sort((a, b) => a - b)
  return (times.at(-1) ?? 0) - (times[0] ?? 0)
}

/** The longest time without an acknowledgement between two moments. */
export const longestGapBetween = ({ ops }: History, startedAt: number, stoppedAt: number): number => {
  const then = ops.filter(({ tDone }) => tDone >= startedAt && tDone <= stoppedAt)
  const { from, to }: Gap = longestGap({ startedAt, stoppedAt, ops: then })
  return to - from
}

/** What a fault cost a client, by the last part of each metric's name. */
export const impactOf = (
  fault: Fault | undefined,
  observation: Observation,
): Readonly<Record<string, number | null>> => {
  const { history, account, faultAt, promotedAt } = observation
  const { lost, uncertain } = account
  const kept = keptIn(observation)
  const first = kept.find(({ tDone }) => tDone >= faultAt + IN_TRANSIT_MS)
  const uncertainByWriter = [...Map.groupBy(uncertain, ({ worker }) => worker).values()]
  const hasRecovered = kept.some(({ tDone }) => tDone > history.stoppedAt - IN_TRANSIT_MS)
  return {
    lost: lost.length,
    span: spanOf(lost),
    repeated: account.repeated.length,
    errors: account.attempted - account.acknowledged,
    // A master whose writes will be discarded does not count as available.
    downtime: hasRecovered ? longestGapBetween({ ...history, ops: kept }, faultAt, history.stoppedAt) : null,
    gap: longestGapBetween(history, faultAt, history.stoppedAt),
    rate: history.ops.filter(({ outcome, tDone }) => outcome === 'ok' && tDone < faultAt && tDone >= faultAt - 1_000)
      .length,
    ...(promotedAt !== undefined && { 'first-ack': first ? first.tDone - promotedAt : null }),
    ...(fault === 'kill' && {
      uncertain: uncertain.length,
      'uncertain-each': Math.max(0, ...uncertainByWriter.map(({ length }) => length)),
    }),
    ...(fault === 'pause' && { stale: lost.filter(({ tDone }) => tDone >= faultAt + IN_TRANSIT_MS).length }),
    ...(fault === 'partition' && {
      'lost-after': lost.filter(({ tDone }) => tDone > faultAt + DOWN_AFTER_MS).length,
    }),
  }
}

export const TIMELINE = { leadMs: 1_000, stepMs: 200 } as const

/** Acknowledged writes in each step of {@link TIMELINE}. */
export interface Timeline {
  readonly kept: readonly number[]
  readonly lost: readonly number[]
}

export const timelineOf = (observation: Observation): Timeline => {
  const stepOf = (at: number): number => Math.floor((at - observation.faultAt + TIMELINE.leadMs) / TIMELINE.stepMs)
  const counts = (ops: readonly Op[]): readonly number[] => {
    const byStep = Map.groupBy(ops, ({ tDone }) => stepOf(tDone))
    return Array.from({ length: stepOf(observation.history.stoppedAt) }, (_, step) => byStep.get(step)?.length ?? 0)
  }
  return { kept: counts(keptIn(observation)), lost: counts(observation.account.lost) }
}
