import { SERVICE_COLUMNS } from '../local/durable/service.js'
import { WRITES_PER_SECOND } from '../local/faults/scenarios.js'
import { type Kind, SETS } from '../local/jobs/job.js'
import { markdownTable } from '../local/measuring/result-table.js'
import { HEADLINE_CLIENTS } from '../local/setup/clients.js'
import { paragraph } from './prose.js'
import { columnOf, figureOf, type LocalResults, labelOf, type ResultSets, show } from './results.js'
import { COUNT_HEADINGS, countsOf } from './tables.js'

const DOWNTIMES: Readonly<Record<string, Kind>> = {
  'Downtime: planned': 'planned-recommended',
  Crash: 'kill-recommended',
  'Lost machine': 'machine-recommended',
}

/** The default beside ioredis, from the table of services. */
export const costTable = (results: LocalResults): string => {
  const clients = columnOf(results, 'service', 'Client')
  const [latency, requests, , jobs] = SERVICE_COLUMNS.map(({ heading }) =>
    ['Switchmaster', 'ioredis', 'ioredis, WAIT'].map(
      (client) => columnOf(results, 'service', heading)[clients.indexOf(client)],
    ),
  )
  const rows = Object.entries({ 'HTTP latency, ms': latency, 'HTTP requests/s': requests, 'BullMQ jobs/s': jobs })
  return markdownTable(
    ['[Cost at a 1\u00a0ms round trip](docs/benchmarks.md#services)', 'Default', 'ioredis', 'With WAIT'],
    rows.map(([title, cells = []]) => [title, ...cells.map(String)]),
  )
}

/** The README's block. It states only figures and their conditions, so that it is true of any run. */
export const headline = ({ recommended }: ResultSets): string => {
  const seconds = (kind: Kind, client: string): string => {
    const { median } = figureOf(recommended, `${kind}-downtime`, client)
    return median === null ? show(median, 'ms') : `${(median / 1000).toFixed(1)}\u00a0s`
  }
  const rows = HEADLINE_CLIENTS.map((client) => [
    labelOf(client),
    ...countsOf(recommended, SETS.recommended.kinds, client),
    ...Object.values(DOWNTIMES).map((kind) => seconds(kind, client)),
  ])
  const conditions = `Each client made ${WRITES_PER_SECOND} writes a second on the recommended servers, over loopback. The counts are totals of
    [${recommended.all.length}\u00a0faults](docs/benchmarks.md#failovers): planned failovers, crashes with and without lagging replicas, partitions and
    lost machines. Downtimes are medians.`
  const table = markdownTable(['Client', ...COUNT_HEADINGS, ...Object.keys(DOWNTIMES)], rows)
  return `${table}\n\n${paragraph(conditions)}`
}
