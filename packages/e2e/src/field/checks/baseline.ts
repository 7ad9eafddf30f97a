import { duration } from '../../terminal/numbers.js'
import { FLOWS, type Observation, type Period } from '../record.js'
import { type Check, observedIn, tally } from './check.js'

/** A shorter time without a success is the traffic's own pace. */
const MIN_OUTAGE_MS = 1500

/** Both clients retry with ioredis' back-off of up to 5 s, whose jitter decides which of them tries first. */
const RESUME_MARGIN_MS = 2000

/** The errors of the commands that a process rejected in a period. */
export const rejectionsIn = (observations: readonly Observation[], period: Period): readonly string[] =>
  observedIn(observations, 'operation', period).flatMap(({ error }) => error ?? [])

/** The periods in which one of these kinds of traffic had no success. */
export const outagesIn = (
  observations: readonly Observation[],
  kinds: readonly string[],
  period: Period,
): readonly Period[] => {
  const successes = observedIn(observations, 'operation', period).filter(({ error }) => error === undefined)
  return kinds.flatMap((kind) => {
    const times = [...successes.filter(({ traffic }) => traffic === kind).map(({ at }) => at), period.until]
    const gaps = times.map((until, index) => ({ from: times[index - 1] ?? period.from, until }))
    return gaps.filter(({ from, until }) => until - from > MIN_OUTAGE_MS)
  })
}

/** With default options, the client rejects no more commands than ioredis, apart from `UNCERTAIN_WRITE`, and resumes no later. */
export const baseline: Check = ({ observations, hasDefaultOptions, rounds }, round) => {
  if (!hasDefaultOptions) return []
  const ours = rejectionsIn(observations.default, round).filter((error) => error !== 'UNCERTAIN_WRITE')
  const theirs = rejectionsIn(observations.ioredis, round)
  const rejected = ours.length > theirs.length ? [`rejected ${tally(ours)}, and ioredis ${theirs.length}`] : []
  // The processes do not start at the same moment, and have nothing to resume from.
  const flows = round === rounds[0] ? [] : Object.entries(FLOWS)
  const late = flows.flatMap(([flow, kinds]) => {
    const resumedAt = Math.max(round.from, ...outagesIn(observations.ioredis, kinds, round).map(({ until }) => until))
    const outages = outagesIn(observations.default, kinds, round)
    const lateMs = Math.max(...outages.map(({ from, until }) => until - Math.max(from, resumedAt)))
    return lateMs > RESUME_MARGIN_MS ? [`${flow} resumed ${duration(lateMs)} later than with ioredis`] : []
  })
  return [...rejected, ...late].map((line) => `default: ${line}`)
}
