import { count } from '../../harness.js'
import { type Estimate, medianOf } from '../statistics.js'
import type { Sample } from './closed-loop.js'

/** A ratio that should reach a limit. */
export interface Target {
  readonly title: string
  readonly ratio: Estimate
  readonly atLeast: number
}

/** The result of a scenario in which clients take turns. */
export interface ResultTable {
  readonly title: string
  readonly headings: readonly string[]
  readonly rows: readonly (readonly string[])[]
  readonly targets: readonly Target[]
}

export const showRatio = ({ median, margin }: Estimate): string => `${median.toFixed(2)}× ± ${margin.toFixed(2)}`

export const showRate = (samples: readonly Sample[]): string =>
  count(Math.round(medianOf(samples.map(({ opsPerSecond }) => opsPerSecond))))

export const verdictOn = ({ title, ratio: { median, margin }, atLeast }: Target): string => {
  const verdict = median >= atLeast ? 'met' : 'missed'
  const doubt = Math.abs(median - atLeast) < margin ? ', within the noise' : ''
  return `${title}: ${median.toFixed(3)}, goal ${atLeast.toFixed(2)}: ${verdict}${doubt}`
}

export const markdownTable = (headings: readonly string[], rows: ResultTable['rows']): string => {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`
  return [line(headings), `|${'---|'.repeat(headings.length)}`, ...rows.map(line)].join('\n')
}

export const showTable = ({ title, headings, rows, targets }: ResultTable): readonly string[] => [
  title,
  '',
  ...markdownTable(headings, rows).split('\n'),
  '',
  ...targets.map(verdictOn),
]
