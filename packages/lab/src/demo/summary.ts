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
  { heading: 'acknowledged', align: 'right' },
  { heading: 'lost', align: 'right' },
  { heading: 'reported', align: 'right' },
]

const LEGEND = [
  'downtime: the longest time without an acknowledged write; "over" if the client had not recovered by the end.',
  'lost: acknowledged writes that were missing when the data was read back.',
  "reported: the loss that the client's writes-lost event told the application. ioredis has no such event.",
]

const gap = ({ gapMs, ended }: Outcome): string => (ended ? duration(gapMs) : paint('red', `over ${duration(gapMs)}`))

const lost = ({ lost: { size } }: Outcome): string => paint(size === 0 ? 'green' : 'red', count(size))

const rowsOf = ({ fault, outcomes, reports }: Round): readonly (readonly string[])[] =>
  outcomes.map((outcome, index) => [
    index === 0 ? fault : '',
    outcome.client,
    gap(outcome),
    count(outcome.acknowledged),
    lost(outcome),
    outcome.client === 'ioredis' ? '-' : showBounds(sumOf(reports.filter(({ client }) => client === outcome.client))),
  ])

/** The table at the end, and what it says. */
export const summary = (rounds: readonly Round[], width: number): readonly string[] => {
  const [headings = '', rule = '', ...rows] = table(COLUMNS, rounds.flatMap(rowsOf))
  return [paint('bold', headings), paint('dim', rule), ...rows, '', ...LEGEND.flatMap((line) => wrap(line, width))]
}

/** The last sentence of the demo, with what each client lost in all rounds. */
export const conclusion = (rounds: readonly Round[]): string => {
  const lostBy = (label: Label): number =>
    rounds.flatMap(({ outcomes }) => outcomes).reduce((sum, one) => sum + (one.client === label ? one.lost.size : 0), 0)
  const told = (label: Label): string => {
    if (lostBy(label) === 0) return 'none'
    const reports = rounds.flatMap(({ reports }) => reports).filter(({ client }) => client === label)
    return `${count(lostBy(label))} (it reported ${showBounds(sumOf(reports))})`
  }
  return (
    `In these ${rounds.length} faults, ioredis lost ${count(lostBy('ioredis'))} acknowledged writes, Switchmaster lost ` +
    `${told('switchmaster')}, and with durable: true it lost ${told('durable: true')}.`
  )
}
