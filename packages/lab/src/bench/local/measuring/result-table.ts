import { count } from '@switchmaster/e2e/internal'
import { type Estimate, medianOf } from '../../statistics.js'
import type { LoadSample } from './closed-loop.js'

/** A ratio that should reach a limit, or stay within one. */
export type RatioGoal = { readonly title: string; readonly ratio: Estimate } & (
  | { readonly atLeast: number }
  | { readonly atMost: number }
)

/** The result of a scenario in which clients take turns. */
export interface ResultTable {
  readonly title: string
  readonly headings: readonly string[]
  readonly rows: readonly (readonly string[])[]
  readonly targets: readonly RatioGoal[]
}

export const showRatio = ({ median, margin }: Estimate): string => `${median.toFixed(2)}× ± ${margin.toFixed(2)}`

export const showRate = (samples: readonly LoadSample[]): string =>
  count(Math.round(medianOf(samples.map(({ opsPerSecond }) => opsPerSecond))))

export const verdictOn = (target: RatioGoal): string => {
  const { median, margin } = target.ratio
  const [limit, isMet, bound] =
    'atLeast' in target
      ? [target.atLeast, median >= target.atLeast, '']
      : [target.atMost, median <= target.atMost, 'at most ']
  const doubt = Math.abs(median - limit) < margin ? ', within the noise' : ''
  return `${target.title}: ${median.toFixed(3)}, goal ${bound}${limit.toFixed(2)}: ${isMet ? 'met' : 'missed'}${doubt}`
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
