import type { FinalState, History } from '@switchmaster/e2e'
import { accountFor, longestGap } from '@switchmaster/e2e/internal'

/** What a fault meant to one client. */
export interface Outcome {
  readonly client: string
  /** The longest time without an acknowledgement, from the fault on. */
  readonly gapMs: number
  /** False if the client was still failing or waiting when the observation ended: `gapMs` is then a lower bound. */
  readonly ended: boolean
  readonly repeated: number
  /** Writes that were still waiting when the observation ended do not count. */
  readonly rejected: number
  /** The ids of writes that were acknowledged, and are gone. */
  readonly lost: ReadonlySet<string>
}

/** Compares the replies that a client received with the final data. Pauses of the warm-up, before `faultAt`, do not count. */
export const outcomeOf = (client: string, history: History, final: FinalState, faultAt: number): Outcome => {
  const { lost, repeated } = accountFor(history, final)
  // Replies that arrive while the writers drain still end a gap.
  const lastAckAt = history.ops.reduce((at, op) => (op.outcome === 'ok' ? Math.max(at, op.tDone) : at), faultAt)
  const stoppedAt = Math.max(history.stoppedAt, lastAckAt)
  const { from, to } = longestGap({ ...history, startedAt: faultAt, stoppedAt })
  // The last gap of every run reaches the stop. It is an outage only if a write failed or went unanswered in it.
  const isOutage = to > lastAckAt && history.ops.some((op) => op.outcome !== 'ok' && op.tDone >= from)
  return {
    client,
    gapMs: to - from,
    ended: !isOutage,
    repeated: repeated.length,
    rejected: history.ops.filter(({ outcome, tDone }) => outcome !== 'ok' && tDone < history.stoppedAt).length,
    lost: new Set(lost.map(({ id }) => id)),
  }
}
