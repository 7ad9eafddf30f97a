import { duration } from '@switchmaster/e2e/internal'
import type { Metric } from '../benchmark.js'
import type { Figure } from '../figures.js'
import type { KindSetName } from '../kind/metrics.js'
import type { Environment } from '../local/environment.js'
import type { Kind, SetName } from '../local/jobs/job.js'
import type { Run } from '../local/jobs/run-jobs.js'
import { NONDURABLE, OURS, PLAIN, POLLING, TIMEOUT_VARIANTS, TUNED, WITH_WAIT } from '../local/setup/clients.js'
import type { Machine } from '../machine.js'
import { showValue } from '../show-value.js'

export interface Figures {
  readonly figures: readonly Figure[]
}

/** What `--json` writes for every benchmark. */
export interface Results extends Figures {
  readonly runs: number
}

export interface LocalResults extends Results, Environment {
  readonly all: readonly Run[]
}

/** The result file of each set of scenarios. */
export type ResultSets = Readonly<Record<SetName, LocalResults>>

export interface KindResults extends Results, Machine {
  readonly kinds: readonly string[]
  readonly kubernetes: string
}

export type KindResultSets = Readonly<Record<KindSetName, KindResults>>

/** The names of the clients in the pages, in the order of the rows. */
const LABELS: Readonly<Record<string, string>> = {
  [OURS]: 'Switchmaster',
  [NONDURABLE]: 'Switchmaster, durable: false',
  [PLAIN]: 'ioredis',
  [TUNED]: 'ioredis, tuned',
  [WITH_WAIT]: 'ioredis, tuned, WAIT',
  'iovalkey-tuned': 'iovalkey, tuned',
  'node-redis': 'node-redis',
  [POLLING]: 'node-redis, tuned',
}

/** No scenario has a tuned peer both with and without timeouts, so the pages treat the two as one client. */
const baseOf = (client = ''): string =>
  Object.keys(TIMEOUT_VARIANTS).find((name) => TIMEOUT_VARIANTS[name] === client) ?? client

export const labelOf = (client: string): string => LABELS[baseOf(client)] ?? client

/** Every client that has this metric, so that a page cannot leave one out. */
export const clientsOf = ({ figures }: Figures, metric: string): readonly string[] => {
  const order = Object.keys(LABELS)
  const clients = figures.flatMap((figure) => (figure.metric === metric && figure.client ? [figure.client] : []))
  return clients.sort((a, b) => order.indexOf(baseOf(a)) - order.indexOf(baseOf(b)))
}

export const figureOf = ({ figures }: Figures, metric: string, client?: string): Figure => {
  const figure = figures.find((one) => one.metric === metric && baseOf(one.client) === baseOf(client))
  if (figure) return figure
  throw new Error(`The result file has no ${metric}${client ? ` for ${client}` : ''}. Run its whole set of scenarios.`)
}

/** A count, summed over all runs of these scenarios. A median would hide what happens only in a few runs. */
export const totalOf = (results: Figures, scenarios: readonly string[], impact: string, client?: string): number =>
  scenarios
    .flatMap((name) => figureOf(results, `${name}-${impact}`, client).values)
    .reduce<number>((sum, value) => sum + (value ?? 0), 0)

/** The cells of one column in the stored table of a scenario. */
export const columnOf = ({ all }: LocalResults, kind: Kind, heading: string): readonly string[] => {
  const table = all.find((run) => run.kind === kind)?.table
  const index = table?.headings.indexOf(heading) ?? -1
  if (!table || index < 0) throw new Error(`The result file has no column ${heading} for ${kind}.`)
  return table.rows.map((row) => row[index] ?? '')
}

/** A value with no-break spaces, so that a narrow table keeps it on one line. */
export const show = (value: number | null, unit: Metric['unit']): string => {
  if (value === null) return 'no recovery'
  return (unit === 'ms' ? duration(value) : showValue(value, unit)).replace(' ', '\u00a0')
}

/** The median, and the worst run in parentheses if it differs. */
export const medianAndWorst = (figure: Figure, unit: Metric['unit']): string => {
  const [median, worst] = [show(figure.median, unit), show(figure.worst, unit)]
  return median === worst ? median : `${median} (${worst})`
}
