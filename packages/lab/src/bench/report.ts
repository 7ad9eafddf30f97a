import { type Column, count, duration, paint, table } from '@switchmaster/e2e/internal'
import type { Goal, Metric } from './benchmark.js'
import type { Figure } from './figures.js'
import { showValue } from './show-value.js'

const columnsFor = (who: string): readonly Column[] => [
  { heading: who, align: 'left' },
  { heading: 'median', align: 'right' },
  { heading: 'worst', align: 'right' },
  { heading: 'runs', align: 'right' },
  { heading: 'goal', align: 'left' },
]

const inWords = ({ median, worst }: Goal, unit: Metric['unit']): string => {
  // Goals are round numbers.
  const show = (value: number): string => (unit === 'ms' ? duration(value) : showValue(value, unit))
  if (worst === 0) return count(0)
  const parts = [
    median === undefined ? '' : `median ${show(median)}`,
    worst === undefined ? '' : `${median === undefined ? 'at most' : 'worst'} ${show(worst)}`,
  ]
  return parts.filter(Boolean).join(', ')
}

const verdictOn = ({ met, median }: Figure, goal: Goal): string => {
  if (met) return paint('green', 'met')
  // What must never happen is not half met.
  const limit = goal.median ?? goal.worst
  return limit && median !== null && median <= limit
    ? paint('yellow', 'met by the median only')
    : paint('red', 'missed')
}

const cellsOf = (figure: Figure, { goal, unit }: Metric): readonly string[] => [
  showValue(figure.median, unit),
  showValue(figure.worst, unit),
  String(figure.count),
  figure.met === undefined || goal === undefined ? '' : `${inWords(goal, unit)}: ${verdictOn(figure, goal)}`,
]

/** The table: a line for each metric, or a group of lines where several clients are compared. */
export const report = (figures: readonly Figure[], metrics: readonly Metric[]): readonly string[] => {
  const groups = metrics
    .map((metric) => ({ metric, own: figures.filter((figure) => figure.metric === metric.name) }))
    .filter(({ own }) => own.length > 0)
  if (groups.length === 0) return []
  const isCompared = figures.some(({ client }) => client !== undefined)
  const [headings = '', rule = '', ...lines] = table(
    columnsFor(isCompared ? 'client' : ''),
    groups.flatMap(({ metric, own }) =>
      own.map((figure) => [figure.client ? `  ${figure.client}` : metric.title, ...cellsOf(figure, metric)]),
    ),
  )
  let next = 0
  const body = groups.flatMap(({ metric, own }) => {
    const from = next
    next += own.length
    const title = isCompared ? [paint('bold', metric.title)] : []
    return [...title, ...lines.slice(from, next)]
  })
  return [headings, rule, ...body]
}
