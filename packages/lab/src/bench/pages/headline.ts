import { WRITES_PER_SECOND } from '../local/faults/scenarios.js'
import { type Kind, SETS } from '../local/jobs/job.js'
import { markdownTable } from '../local/measuring/result-table.js'
import { HEADLINE_CLIENTS } from '../local/setup/clients.js'
import { paragraph, range } from './prose.js'
import { columnOf, figureOf, type LocalResults, labelOf, type ResultSets, show } from './results.js'
import { COUNT_HEADINGS, countsOf, mixedColumn } from './tables.js'

const DOWNTIMES: Readonly<Record<string, Kind>> = {
  'Downtime: planned': 'planned-recommended',
  Crash: 'kill-recommended',
  'Lost machine': 'machine-recommended',
}

/** Compares `durable: true` with `durable: false`, row by row, in both tables of the set `durable`. */
const durableCost = (results: LocalResults): string => {
  const againstDefault = (cellsOf: (client: string) => readonly string[]): string => {
    const reference = cellsOf('Switchmaster').map(Number.parseFloat)
    return range(
      cellsOf('`durable: true`').map((cell, row) => Number.parseFloat(cell) / (reference[row] ?? Number.NaN)),
      1,
    )
  }
  const throughput = againstDefault((client) => columnOf(results, 'exactly-once', client))
  const latency = againstDefault((client) => mixedColumn(results, client, 'Median (ms)'))
  return `Durable writes have ${throughput} times the throughput, and ${latency} times the median latency.`
}

/** The README's block. It states only figures and their conditions, so that it is true of any run. */
export const headline = ({ recommended, durable }: ResultSets): string => {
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
  return `${table}\n\n${paragraph(`${conditions} ${durableCost(durable)}`)}`
}
