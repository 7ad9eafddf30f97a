import type { FieldEvidence, Operation, Round } from '../record.js'
import { observedIn, type RoundCheck, tally } from './check.js'

/** The guarantee for `SENTINEL FAILOVER` needs a round trip of at most this. */
export const MAX_ROUND_TRIP_MS = 40

/**
 * The default process' uncertain writes that it issued before a distant sentinel's notice could stop it. They can reach the
 * master after the promotion. The hook's pause and a durable client decide such writes at any distance.
 */
export const writesBeforeLateNotice = (evidence: FieldEvidence, round: Round): readonly Operation[] => {
  const { notice, from, quietFrom } = round
  if (!notice || notice.roundTripMs <= MAX_ROUND_TRIP_MS || evidence.hasHooks || evidence.isDurable) return []
  return observedIn(evidence.observations.default, 'operation', { from, until: quietFrom }).filter(
    ({ error, at, issuedAt = Infinity }) =>
      error === 'UNCERTAIN_WRITE' && at >= notice.sentAt && issuedAt <= notice.sentAt + notice.roundTripMs,
  )
}

/** Describes those writes, with the proof that the guarantee did not cover them. */
export const lateNotice: RoundCheck = (evidence, round) => {
  const writes = writesBeforeLateNotice(evidence, round).map(({ traffic, error }) => `${traffic} (${error})`)
  const proof = `the round trip was ${round.notice?.roundTripMs} ms, and a planned failover needs at most ${MAX_ROUND_TRIP_MS} ms`
  return writes.length === 0
    ? []
    : [`default: rejected ${tally(writes)}, in flight with the sentinel's notice: ${proof}`]
}
