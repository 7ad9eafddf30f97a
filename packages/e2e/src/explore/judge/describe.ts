import { count } from '../../terminal/numbers.js'
import type { Verdict } from './verdict.js'

/** The counts of a schedule in one line. */
export const describeFigures = ({ figures: { acknowledged, lost, reported } }: Verdict): string =>
  [
    `${count(acknowledged)} acknowledged`,
    `${count(lost)} lost`,
    ...(reported.atMost > 0 ? [`${count(reported.atLeast)} to ${count(reported.atMost)} reported`] : []),
  ].join(', ')

/** What a reader should know about a schedule besides its failures. */
export const describeNotes = ({ unjudged, unmet, windows, excused }: Verdict): readonly string[] => [
  ...(unjudged === undefined ? [] : [unjudged]),
  ...(unmet.length > 0 ? [`precondition of the class healthy not met: ${unmet.join(', ')}`] : []),
  ...(windows.length > 0 ? [`loss window: ${windows.join(', ')}`] : []),
  ...excused,
]
