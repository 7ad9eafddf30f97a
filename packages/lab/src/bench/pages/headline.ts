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

/** Compares the default with ioredis in the table of services. */
const costOf = (results: LocalResults): string => {
  const clients = columnOf(results, 'service', 'Client')
  const [latency, requests, , jobs] = SERVICE_COLUMNS.map(({ heading }) => {
    const cells = columnOf(results, 'service', heading).map((cell) => Number(cell.replaceAll(',', '')))
    return (Number(cells[clients.indexOf('Switchmaster')]) / Number(cells[clients.indexOf('ioredis')])).toFixed(1)
  })
  return `**The cost** against ioredis, at [a round trip of 1\u00a0ms](docs/benchmarks.md#services): an HTTP service has ${latency} times the latency
    and ${requests} times the throughput, and BullMQ ${jobs} times.`
}

/** The README's block. It states only figures and their conditions, so that it is true of any run. */
export const headline = ({ recommended, service }: ResultSets): string => {
  const seconds = (kind: Kind, client: string): string => {
    const { median } = figureOf(recommended, `${kind}-downtime`, client)
    return median === null ? show(median, 'ms') : `${(median / 1000).toFixed(1)}\u00a0s`
  }
  const rows = HEADLINE_CLIENTS.map((client) => [
    labelOf(client),
    ...countsOf(recommended, SETS.recommended.kinds, client),
    ...Object.values(DOWNTIMES).map((kind) => seconds(kind, client)),
  ])
  const conditions = `Each client made ${WRITES_PER_SECOND} writes a second on the recommended servers. Counts are totals of
    [${recommended.all.length}\u00a0faults](docs/benchmarks.md#failovers), and downtimes are medians.`
  const table = markdownTable(['Client', ...COUNT_HEADINGS, ...Object.keys(DOWNTIMES)], rows)
  return `${table}\n\n${paragraph(conditions)}\n\n${paragraph(costOf(service))}`
}
