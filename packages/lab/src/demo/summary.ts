import { type Column, count, duration, paint, table, wrap } from '@switchmaster/e2e/internal'
import type { Label } from './contender.js'
import type { Outcome } from './outcome.js'
import { showBounds, sumOf } from './reports.js'
import type { RoundResult } from './round.js'

/** A fault and what it meant to each client. */
export interface Round extends RoundResult {
  readonly fault: string
}

const COLUMNS: readonly Column[] = [
  { heading: 'fault', align: 'left' },
  { heading: 'client', align: 'left' },
  { heading: 'downtime', align: 'right' },
  { heading: 'rejected', align: 'right' },
  { heading: 'repeated', align: 'right' },
  { heading: 'lost', align: 'right' },
  { heading: 'reported', align: 'right' },
]

const LEGEND = [
  'downtime: the longest time without an acknowledged write; "over" if the client had not recovered by the end.',
  'rejected: writes that ended with an error. A writer then starts its next one.',
  'repeated: writes that ran twice.',
  'lost: acknowledged writes that were missing when the data was read back.',
  "reported: the loss that the client's writes-lost event told the application. ioredis has no such event.",
]

const gap = ({ gapMs, ended }: Outcome): string => (ended ? duration(gapMs) : paint('red', `over ${duration(gapMs)}`))

const badWrites = (writes: number): string => paint(writes === 0 ? 'green' : 'red', count(writes))

const rowsOf = ({ fault, outcomes, reports }: Round): readonly (readonly string[])[] =>
  outcomes.map((outcome, index) => [
    index === 0 ? fault : '',
    outcome.client,
    gap(outcome),
    ...[outcome.rejected, outcome.repeated, outcome.lost.size].map(badWrites),
    outcome.client === 'ioredis' ? '-' : showBounds(sumOf(reports.filter(({ client }) => client === outcome.client))),
  ])

/** The table at the end, and what it says. */
export const summary = (rounds: readonly Round[], width: number): readonly string[] => {
  const [headings = '', rule = '', ...rows] = table(COLUMNS, rounds.flatMap(rowsOf))
  return [paint('bold', headings), paint('dim', rule), ...rows, '', ...LEGEND.flatMap((line) => wrap(line, width))]
}

const SUBJECTS: Readonly<Record<Label, string>> = {
  switchmaster: 'Switchmaster',
  ioredis: 'ioredis',
}

/** The end of the demo: a sentence with each client's totals of all rounds. */
export const conclusion = (rounds: readonly Round[]): readonly string[] =>
  Object.entries(SUBJECTS).map(([label, subject]) => {
    const outcomes = rounds.flatMap((round) => round.outcomes).filter(({ client }) => client === label)
    const reports = rounds.flatMap((round) => round.reports).filter(({ client }) => client === label)
    const total = (of: (outcome: Outcome) => number): number => outcomes.reduce((sum, one) => sum + of(one), 0)
    const lost = total((one) => one.lost.size)
    const reported = lost > 0 && label !== 'ioredis' ? ` (it reported ${showBounds(sumOf(reports))})` : ''
    const others = `repeated ${count(total((one) => one.repeated))} and rejected ${count(total((one) => one.rejected))}`
    return `${subject} lost ${count(lost)} ${lost === 1 ? 'write' : 'writes'}${reported}, ${others}.`
  })
