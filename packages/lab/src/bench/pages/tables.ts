import { count } from '@switchmaster/e2e/internal'
import type { Metric } from '../benchmark.js'
import { SIZED_SCENARIOS } from '../local/full-size/full-size.js'
import { type Kind, RECOMMENDED_FAULTS, SETS } from '../local/jobs/job.js'
import { MACHINE_KINDS, MACHINE_SCENARIOS } from '../local/lost-machine/scenarios.js'
import { electionsOf } from '../local/lost-machine/summary.js'
import { ratioOf } from '../local/measuring/interleave.js'
import { markdownTable, showRatio } from '../local/measuring/result-table.js'
import { PACKAGES } from '../local/setup/clients.js'
import { compare, medianTurn, throughputCases } from '../local/speed/throughput-report.js'
import { DEFAULTS, rowCalled } from '../local/speed/throughput-rows.js'
import {
  clientsOf,
  columnOf,
  type Figures,
  figureOf,
  type KindResultSets,
  type LocalResults,
  labelOf,
  medianAndWorst,
  show,
  totalOf,
} from './results.js'

const COUNTS = { Lost: 'lost', Repeated: 'repeated', Rejected: 'errors' } as const

export const COUNT_HEADINGS: readonly string[] = Object.keys(COUNTS)

/** The cells under {@link COUNT_HEADINGS}. */
export const countsOf = (results: Figures, scenarios: readonly string[], client: string): readonly string[] =>
  Object.values(COUNTS).map((impact) => count(totalOf(results, scenarios, impact, client)))

const downtimeOf = (results: Figures, scenario: string, client: string): string =>
  medianAndWorst(figureOf(results, `${scenario}-downtime`, client), 'ms')

export const recommendedTable = (results: Figures): string =>
  markdownTable(
    ['Fault', 'Client', ...COUNT_HEADINGS, 'Downtime'],
    [...RECOMMENDED_FAULTS].flatMap(([kind, title]) =>
      clientsOf(results, `${kind}-lost`).map((client, index) => [
        index === 0 ? title : '',
        labelOf(client),
        ...countsOf(results, [kind], client),
        downtimeOf(results, kind, client),
      ]),
    ),
  )

export const plainTable = (results: Figures): string =>
  markdownTable(
    ['Client', ...COUNT_HEADINGS, 'Downtime, planned', 'Downtime, crash'],
    clientsOf(results, 'planned-lost').map((client) => [
      labelOf(client),
      ...countsOf(results, SETS.plain.kinds, client),
      ...SETS.plain.kinds.map((kind) => downtimeOf(results, kind, client)),
    ]),
  )

/** Each client's downtime in each scenario, with one fact about the servers, and each client's totals in the last row. */
const downtimeTable = (
  results: Figures,
  factHeading: string,
  scenarios: readonly { readonly name: string; readonly title: string; readonly fact: string }[],
): string => {
  const names = scenarios.map(({ name }) => name)
  const clients = clientsOf(results, `${names[0]}-lost`)
  return markdownTable(
    ['Downtime', ...clients.map(labelOf), factHeading],
    [
      ...scenarios.map(({ name, title, fact }) => [
        title,
        ...clients.map((client) => downtimeOf(results, name, client)),
        fact,
      ]),
      [
        `**${COUNT_HEADINGS.join(' / ')}**`,
        ...clients.map((client) => countsOf(results, names, client).join(' / ')),
        '',
      ],
    ],
  )
}

export const fullSizeTable = (results: Figures): string =>
  downtimeTable(
    results,
    'Three copies',
    SIZED_SCENARIOS.map(({ name, fault, size }) => ({
      name,
      title: `${fault.title}, ${size.label}`,
      fact: show(figureOf(results, `${name}-recovery`).median, 'ms'),
    })),
  )

export const lostMachineTable = (...sets: readonly Figures[]): string => {
  const results = { figures: sets.flatMap(({ figures }) => figures) }
  return downtimeTable(
    results,
    'Failed elections',
    MACHINE_KINDS.filter((kind) => !RECOMMENDED_FAULTS.has(kind)).map((name) => ({
      name,
      title: MACHINE_SCENARIOS[name].title,
      fact: electionsOf(figureOf(results, `${name}-elections`).values),
    })),
  )
}

/** Every row without options other than our `durable: false`. */
export const throughputTable = ({ all }: LocalResults): string =>
  markdownTable(
    ['Workload, in flight', 'Commands/s', 'Against ioredis', 'Against the fastest peer', 'The same, per CPU second'],
    throughputCases(all)
      .filter(({ row }) => rowCalled(row).setup === DEFAULTS)
      .map((one) => {
        const { row, throughput, cpu } = compare(one)
        const { switchmaster = [], ioredis = [], 'ioredis-pipelining': pipelining = [] } = one.turns
        const againstIoredis = Math.min(...[ioredis, pipelining].map((peer) => ratioOf(switchmaster, peer).median))
        return [
          row.title,
          count(Math.round(medianTurn(switchmaster))),
          `${againstIoredis.toFixed(1)}×`,
          showRatio(throughput),
          `${cpu.median.toFixed(1)}×`,
        ]
      }),
  )

const fromColumns = (headings: readonly string[], columns: readonly (readonly string[])[]): string =>
  markdownTable(
    headings,
    (columns[0] ?? []).map((_, row) => columns.map((cells) => cells[row] ?? '')),
  )

/** Some columns of the table that a scenario has stored. */
export const storedTable = (results: LocalResults, kind: Kind, headings: readonly string[]): string =>
  fromColumns(
    headings,
    headings.map((heading) => columnOf(results, kind, heading)),
  )

/** One client's cell for each mixed workload. */
const mixedColumn = (results: LocalResults, client: string, heading: string): readonly string[] => {
  const clients = columnOf(results, 'mixed', 'Client')
  if (!clients.includes(client)) throw new Error(`The result file has no client ${client} for mixed.`)
  return columnOf(results, 'mixed', heading).filter((_, row) => clients[row] === client)
}

export const mixedTable = (results: LocalResults): string => {
  const clients = ['Switchmaster', '`durable: false`', 'ioredis, `WAIT` per tick', 'ioredis, one `WAIT` at a time']
  const latencies = (client: string): readonly string[] => {
    const tails = mixedColumn(results, client, 'p99 (ms)')
    return mixedColumn(results, client, 'Median (ms)').map((median, row) => `${median} (${tails[row]})`)
  }
  const workloads = columnOf(results, 'mixed', 'Workload, offered').filter(Boolean)
  return fromColumns(['Workload', ...clients], [workloads, ...clients.map(latencies)])
}

export const memoryTable = (results: Figures): string =>
  markdownTable(
    ['Package', 'Heap', 'Resident', 'Import'],
    clientsOf(results, 'memory-heap').map((client) => {
      const cell = (metric: string, unit: Metric['unit']): string =>
        show(figureOf(results, metric, client).median, unit)
      return [
        `\`${PACKAGES[client]}\``,
        cell('memory-heap', 'bytes'),
        cell('memory-rss', 'bytes'),
        cell('import', 'ms'),
      ]
    }),
  )

const KUBERNETES_FAULTS = {
  deleted: 'Master pod deleted',
  drained: "Master's node drained",
  scaled: 'Five pods scaled to three, master removed',
  killed: 'Master process killed',
  'container-killed': 'Master container killed',
  gone: "Master's node disconnected",
} as const

export const kubernetesTables = (sets: KindResultSets): string => {
  const results = { figures: Object.values(sets).flatMap(({ figures }) => figures) }
  const measured = Object.values(sets).flatMap(({ kinds }) => kinds)
  const cell = (metric: string, unit: Metric['unit']): string => medianAndWorst(figureOf(results, metric), unit)
  const faults = Object.entries(KUBERNETES_FAULTS)
    .filter(([kind]) => measured.includes(kind))
    .map(([kind, title]) => [
      title,
      count(totalOf(results, [kind], 'lost')),
      count(totalOf(results, [kind], 'errors')),
      cell(`${kind}-gap`, 'ms'),
    ])
  const others = [
    ['Installation until healthy, with the images present', cell('cold-start', 'ms')],
    ['All pods deleted by force, until healthy', cell('outage', 'ms')],
    ['CPU of six idle pods', cell('idle-cpu', 'cores')],
    ['Memory of six idle pods', cell('idle-memory', 'bytes')],
  ]
  return `${markdownTable(['Event', 'Lost', 'Rejected', 'Downtime'], faults)}\n\n${markdownTable(['Cluster', 'Result'], others)}`
}
