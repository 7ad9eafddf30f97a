import { duration } from '../../../terminal/format.js'
import { FLOWS, type Observation, type Period } from '../record.js'
import { observedIn, type RoundCheck, tally } from './check.js'

/** A shorter time without a success is the traffic's own pace. */
const MIN_OUTAGE_MS = 1500

/** Both clients retry with ioredis' back-off, whose jitter decides which of them tries first. */
const RESUME_MARGIN_MS = 2000

/** The errors of the commands that a process rejected in a period. */
export const rejectionsIn = (observations: readonly Observation[], period: Period): readonly string[] =>
  observedIn(observations, 'operation', period).flatMap(({ error }) => error ?? [])

const lengthOf = ({ from, until }: Period): number => until - from

/** The periods between two successes of each of these kinds of traffic. */
const gapsIn = (observations: readonly Observation[], kinds: readonly string[], period: Period): readonly Period[] => {
  const successes = observedIn(observations, 'operation', period).filter(({ error }) => error === undefined)
  return kinds.flatMap((kind) => {
    const times = [...successes.filter(({ traffic }) => traffic === kind).map(({ at }) => at), period.until]
    return times.map((until, index) => ({ from: times[index - 1] ?? period.from, until }))
  })
}

const isOutage = (gap: Period): boolean => lengthOf(gap) > MIN_OUTAGE_MS

/** The periods in which one of these kinds of traffic had no success. */
export const outagesIn = (
  observations: readonly Observation[],
  kinds: readonly string[],
  period: Period,
): readonly Period[] => gapsIn(observations, kinds, period).filter(isOutage)

/** How long an outage lasted after ioredis had resumed, from its last outage or from a shorter pause at the same time. */
const latenessOf = ({ from, until }: Period, baselineGaps: readonly Period[]): number => {
  const pauses = baselineGaps.filter((gap) => !isOutage(gap) && gap.from < until && gap.until > from)
  const outageEnds = baselineGaps.filter(isOutage).map((gap) => gap.until)
  return until - Math.max(from + Math.max(0, ...pauses.map(lengthOf)), ...outageEnds)
}

/** With default options, the client rejects no more commands than ioredis, apart from `UNCERTAIN_WRITE`, and resumes no later. */
export const baseline: RoundCheck = ({ observations, hasDefaultOptions, rounds }, round) => {
  if (!hasDefaultOptions) return []
  const ours = rejectionsIn(observations.default, round).filter((error) => error !== 'UNCERTAIN_WRITE')
  const theirs = rejectionsIn(observations.ioredis, round)
  const rejected = ours.length > theirs.length ? [`rejected ${tally(ours)}, and ioredis ${theirs.length}`] : []
  // The processes do not start at the same moment, and have nothing to resume from.
  const flows = round === rounds[0] ? [] : Object.entries(FLOWS)
  const late = flows.flatMap(([flow, kinds]) => {
    const baselineGaps = gapsIn(observations.ioredis, kinds, round)
    const outages = outagesIn(observations.default, kinds, round)
    const lateMs = Math.max(...outages.map((outage) => latenessOf(outage, baselineGaps)))
    return lateMs > RESUME_MARGIN_MS ? [`${flow} resumed ${duration(lateMs)} later than with ioredis`] : []
  })
  return [...rejected, ...late].map((line) => `default: ${line}`)
}
