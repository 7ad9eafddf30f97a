import type { ScenarioVerdict } from '../checks/scenario/record.js'
import type { Figures } from '../checks/writers/judge.js'
import { printable } from '../terminal/escape.js'
import { count, duration } from '../terminal/format.js'

/** What happened, in one sentence or two. */
export const sentenceOf = ({ longestGapMs, floorMs, lost, acknowledged }: Figures): string => {
  const floor = floorMs === undefined ? '' : ` (${duration(floorMs)} without a master)`
  return `Downtime ${duration(longestGapMs)}${floor}. ${count(lost)} of ${count(acknowledged)} acknowledged writes lost.`
}

/** The word for a verdict. */
export const wordOf = ({ passed }: Pick<ScenarioVerdict, 'passed'>): 'passed' | 'failed' | 'no verdict' =>
  passed === null ? 'no verdict' : passed ? 'passed' : 'failed'

/** A verdict as it is printed: the sentence, and each check that was not passed. */
export const describeRun = (verdict: ScenarioVerdict): readonly string[] => {
  const { figures, unjudged, checks } = verdict
  const failed = checks.filter(({ passed }) => !passed)
  return [
    `${wordOf(verdict)}. ${sentenceOf(figures)}`,
    ...(unjudged === undefined ? [] : [`  The run is inconclusive: ${unjudged}.`]),
    ...failed.map(({ name, expected, found }) => `  ${name}: expected ${expected}, found ${found}`),
  ].map(printable)
}
