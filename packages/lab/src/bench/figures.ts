import type { Benchmark, Sample } from './benchmark.js'
import { type Summary, summarize } from './statistics.js'

/** One client's figures for one metric. */
export interface Figure extends Summary {
  readonly metric: string
  readonly client: string | undefined
  readonly values: readonly (number | null)[]
  /** Whether the goal is met; only where there is one for this client. */
  readonly met?: boolean
}

const within = (value: number | null, limit: number | undefined): boolean =>
  limit === undefined || (value !== null && value <= limit)

/** The figures of all clients, in the order in which they are reported. */
export const figuresOf = (samples: readonly Sample[], { metrics, first, goalIsFor }: Benchmark): readonly Figure[] => {
  // The others by name: they take turns at being measured first.
  const rank = (name = ''): number => (first.includes(name) ? first.indexOf(name) : first.length)
  const byRank = ([a = '']: readonly [string | undefined, unknown], [b = '']: readonly [string | undefined, unknown]) =>
    rank(a) - rank(b) || a.localeCompare(b)
  return metrics.flatMap((metric) => {
    const { name, goal } = metric
    const byClient = Map.groupBy(
      samples.filter((sample) => sample.metric === name),
      ({ client }) => client,
    )
    return [...byClient].sort(byRank).map(([client, own]): Figure => {
      const values = own.map(({ value }) => value)
      const summary = summarize(values)
      const figure = { metric: name, client, values, ...summary }
      if (goal === undefined || !goalIsFor(metric, client)) return figure
      return { ...figure, met: within(summary.median, goal.median) && within(summary.worst, goal.worst) }
    })
  })
}
