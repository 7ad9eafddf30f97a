import { type Observation, type Period, STEADY_TRAFFIC } from '../record.js'
import { rejectionsIn } from './baseline.js'
import { observedIn, quietPartOf, type RoundCheck, TESTED, tally } from './check.js'
import { writesBeforeLateNotice } from './late-notice.js'

/** The kinds of traffic that had no success in a period. */
export const stuckIn = (observations: readonly Observation[], period: Period): readonly string[] => {
  const successes = observedIn(observations, 'operation', period).filter(({ error }) => error === undefined)
  return STEADY_TRAFFIC.filter((kind) => !successes.some(({ traffic }) => traffic === kind))
}

/**
 * Covers the promises for the traffic that the explorer's judge does not see: nothing stays stuck, no reply is wrong, and
 * only an unplanned fault rejects a command. The `caching` process sets a timeout unless it is durable, so it may reject.
 */
export const served: RoundCheck = (evidence, round) => {
  const { observations } = evidence
  const uncovered = new Set<Observation>(writesBeforeLateNotice(evidence, round))
  const covered = observations.default.filter((one) => !uncovered.has(one))
  const mayNotReject = round.fault === 'unplanned' ? quietPartOf(round) : round
  const rejected = rejectionsIn(covered, mayNotReject)
  const perProcess = TESTED.flatMap((role) => {
    const during = round.resumed ? stuckIn(observations[role], round.resumed) : []
    const after = stuckIn(observations[role], quietPartOf(round))
    return [
      ...(during.length > 0 ? [`still stuck while new connections worked: ${during.join(', ')}`] : []),
      ...(after.length > 0 ? [`still stuck on a healthy cluster: ${after.join(', ')}`] : []),
      ...observedIn(observations[role], 'wrong-reply', round).map(({ detail }) => detail),
    ].map((line) => `${role}: ${line}`)
  })
  return [...perProcess, ...(rejected.length > 0 ? [`default: rejected without a failure: ${tally(rejected)}`] : [])]
}
