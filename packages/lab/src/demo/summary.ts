import { type Column, count, duration, paint, table, WRITERS, wrap } from '@switchmaster/e2e/internal'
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

const EXPLANATION =
  `The clients ran through the same faults at the same time, with ${WRITERS} writers each. "downtime" is the longest ` +
  'time without an acknowledged write ("over" means that the client had not recovered when the round ended). ' +
  '"lost" counts the acknowledged writes that were missing when the data was read back. ' +
  '"reported" is the range that Switchmaster gave the application in its writes-lost event; ioredis has no such event. ' +
  'In a planned failover or a partition, the old master keeps acknowledging writes that the new master never receives. ' +
  'Switchmaster holds its writes instead: before a planned promotion, and in a partition once its write lease has ' +
  'expired, after about a quarter of a second.'

const DURABLE_EXPLANATION =
  `"once + durable" is Switchmaster with resend: 'once' and durable: { replicas: 1 }: it acknowledges a write only when a ` +
  'replica has it, and sends the others to the new master.'

const gap = ({ gapMs, ended }: Outcome): string => (ended ? duration(gapMs) : paint('red', `over ${duration(gapMs)}`))

const lost = ({ lost: { size } }: Outcome): string => paint(size === 0 ? 'green' : 'red', count(size))

const rowsOf = ({ fault, outcomes, reports }: Round): readonly (readonly string[])[] =>
  outcomes.map((outcome, index) => [
    index === 0 ? fault : '',
    outcome.client,
    gap(outcome),
    count(outcome.acknowledged),
    lost(outcome),
    outcome.client === 'plain ioredis'
      ? '-'
      : showBounds(sumOf(reports.filter(({ client }) => client === outcome.client))),
  ])

/** The table at the end, and what it says. */
export const summary = (rounds: readonly Round[], width: number): readonly string[] => {
  const [headings = '', rule = '', ...rows] = table(COLUMNS, rounds.flatMap(rowsOf))
  const hasDurable = rounds.some(({ outcomes }) => outcomes.some(({ client }) => client === 'once + durable'))
  const explanation = hasDurable ? `${EXPLANATION} ${DURABLE_EXPLANATION}` : EXPLANATION
  return [paint('bold', headings), paint('dim', rule), ...rows, '', ...wrap(explanation, width)]
}
