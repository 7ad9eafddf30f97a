import { type Estimate, ratioOfMeans } from '../../statistics.js'
import { type RatioGoal, type ResultTable, showRate } from '../measuring/result-table.js'
import type { ServerSample } from '../measuring/server-usage.js'

/** `second` is configured like the reference, so its difference is noise. */
export type Variant = 'on' | 'journal' | 'second'

/** A client and the reference without accounting, measured at the same time. */
export interface Pair {
  readonly own: ServerSample
  readonly off: ServerSample
}

export interface CostCase {
  readonly inFlight: number
  readonly pairs: Readonly<Record<Variant, Pair[]>>
}

const MIN_ACCOUNTING_RATIO = 0.97
const MIN_JOURNAL_RATIO = 0.85

const perSecond = ({ opsPerSecond }: ServerSample): number => opsPerSecond

/** The scheduler's shares of the core have no influence on this rate, but it does not show the time that a client waits. */
const perCpuSecond = ({ cpuPerOpUs, serverCpuPerOpUs }: ServerSample): number => 1e6 / (cpuPerOpUs + serverCpuPerOpUs)

const ratioIn = (pairs: readonly Pair[], rate = perSecond): Estimate =>
  ratioOfMeans(
    pairs.map(({ own }) => rate(own)),
    pairs.map(({ off }) => rate(off)),
  )

/** Two decimals would be too coarse for a goal of 3 %. */
const show = ({ median, margin }: Estimate): string => `${median.toFixed(3)}× ± ${margin.toFixed(3)}`

export const lossCostTable = (title: string, cases: readonly CostCase[]): ResultTable => ({
  title,
  headings: [
    'In flight',
    'Accounting off (ops/s)',
    'Accounting on',
    'Accounting on, per CPU second',
    'With the journal',
    'Second client, accounting off',
  ],
  rows: cases.map(({ inFlight, pairs: { on, journal, second } }) => [
    String(inFlight),
    showRate(on.map(({ off }) => off)),
    ...[ratioIn(on), ratioIn(on, perCpuSecond), ratioIn(journal), ratioIn(second)].map(show),
  ]),
  targets: cases.flatMap(({ inFlight, pairs: { on, journal } }): RatioGoal[] => [
    { title: `Accounting on, ${inFlight}`, ratio: ratioIn(on), atLeast: MIN_ACCOUNTING_RATIO },
    {
      title: `Accounting on per CPU second, ${inFlight}`,
      ratio: ratioIn(on, perCpuSecond),
      atLeast: MIN_ACCOUNTING_RATIO,
    },
    { title: `Journal, ${inFlight}`, ratio: ratioIn(journal), atLeast: MIN_JOURNAL_RATIO },
  ]),
})
