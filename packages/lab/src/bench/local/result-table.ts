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

export const showRatio = ({ median, margin }: Estimate): string => `${median.toFixed(2)} ± ${margin.toFixed(2)}`

export const showRate = (samples: readonly Sample[]): string =>
  count(Math.round(medianOf(samples.map(({ opsPerSecond }) => opsPerSecond))))

const verdictOn = ({ title, ratio: { median, margin }, atLeast }: Target): string => {
  const verdict = median >= atLeast ? 'met' : 'missed'
  const doubt = Math.abs(median - atLeast) < margin ? ', within the noise' : ''
  return `${title}: ${median.toFixed(3)}, goal ${atLeast.toFixed(2)}: ${verdict}${doubt}`
}

/** The table is Markdown, so that it can be pasted into docs/benchmarks.md as it is. */
export const showTable = ({ title, headings, rows, targets }: ResultTable): readonly string[] => {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`
  const rule = `|${'---|'.repeat(headings.length)}`
  return [title, '', line(headings), rule, ...rows.map(line), '', ...targets.map(verdictOn)]
}
