import type { FinalState } from '../traffic/final-state.js'
import type { History, Op } from '../traffic/history.js'

/** The writes of a run, compared with the final data. */
export interface Account {
  readonly attempted: number
  readonly acknowledged: number
  /** Acknowledged but missing. */
  readonly lost: readonly Op[]
  /** Present but never attempted. */
  readonly unexpected: readonly string[]
  /** Present although the client reported them as not executed. */
  readonly refuted: readonly Op[]
  /** Writes with an unknown outcome. */
  readonly uncertain: readonly Op[]
  /** Writes with an unknown outcome that are present. */
  readonly recovered: readonly Op[]
  /** Present more than once. */
  readonly repeated: readonly string[]
}

const repeatedIn = (ids: readonly string[]): readonly string[] => {
  const seen = new Set<string>()
  const repeated = new Set<string>()
  for (const id of ids) {
    if (seen.has(id)) repeated.add(id)
    seen.add(id)
  }
  return [...repeated]
}

/** Classifies every write by comparing the history with the final data. */
export const accountFor = (history: History, final: FinalState): Account => {
  const there = new Set(final.survivors)
  const attempted = new Set(history.ops.map((op) => op.id))
  const of = (outcome: Op['outcome']): readonly Op[] => history.ops.filter((op) => op.outcome === outcome)
  const isThere = (op: Op): boolean => there.has(op.id)
  const acknowledged = of('ok')
  const uncertain = of('unknown')
  return {
    attempted: attempted.size,
    acknowledged: acknowledged.length,
    lost: acknowledged.filter((op) => !isThere(op)),
    unexpected: [...there].filter((id) => !attempted.has(id)),
    refuted: of('fail').filter(isThere),
    uncertain,
    recovered: uncertain.filter(isThere),
    repeated: repeatedIn(final.survivors),
  }
}
