import type { Metric } from '../benchmark.js'
import type { FaultKind } from '../local/faults/scenarios.js'
import { SIZED_SCENARIOS } from '../local/full-size/full-size.js'
import { SETS } from '../local/jobs/job.js'
import { MACHINE_KINDS, MACHINE_SCENARIOS } from '../local/lost-machine/scenarios.js'
import { electionsOf } from '../local/lost-machine/summary.js'
import { markdownTable } from '../local/measuring/result-table.js'
import { DURABLE, OURS, PACKAGES, POLLING, TUNED, WITH_WAIT } from '../local/setup/clients.js'
import {
  clientsOf,
  type Figures,
  faultsOf,
  figureOf,
  type KindResultSets,
  labelOf,
  medianAndWorst,
  type ResultSets,
  type Results,
  show,
} from './results.js'

type Column = readonly [heading: string, metric: string, unit: Metric['unit']]

const byClient = (results: Figures, columns: readonly [Column, ...Column[]], label = labelOf): string =>
  markdownTable(
    ['Client', ...columns.map(([heading]) => heading)],
    clientsOf(results, columns[0][1]).map((client) => [
      label(client),
      ...columns.map(([, metric, unit]) => medianAndWorst(figureOf(results, metric, client), unit)),
    ]),
  )

export const faultTable = (results: Figures, kind: FaultKind): string =>
  byClient(results, [
    ['Lost', `${kind}-lost`, 'count'],
    ...(SETS.losses.kinds.includes(kind) ? [['Span', `${kind}-span`, 'ms'] as const] : []),
    ['Errors', `${kind}-errors`, 'count'],
    ['Downtime', `${kind}-downtime`, 'ms'],
    ['Ran twice', `${kind}-repeated`, 'count'],
  ])

export const fullSizeTable = (results: Figures): string =>
  markdownTable(
    ['Fault', 'Three copies', 'Client', 'Downtime', 'Lost', 'Errors'],
    SIZED_SCENARIOS.flatMap(({ name, fault, size }) => {
      const cell = (impact: string, unit: Metric['unit'], client?: string): string =>
        medianAndWorst(figureOf(results, `${name}-${impact}`, client), unit)
      return clientsOf(results, `${name}-lost`).map((client, index) => [
        ...(index === 0 ? [`${fault.title}, ${size.label}`, cell('recovery', 'ms')] : ['', '']),
        labelOf(client),
        cell('downtime', 'ms', client),
        cell('lost', 'count', client),
        cell('errors', 'count', client),
      ])
    }),
  )

export const lostMachineTable = (results: Figures): string =>
  markdownTable(
    ['Scenario', 'Failed elections', 'Client', 'Downtime', 'Lost', 'Errors', 'Ran twice'],
    MACHINE_KINDS.flatMap((kind) =>
      clientsOf(results, `${kind}-lost`).map((client, index) => [
        ...(index === 0
          ? [MACHINE_SCENARIOS[kind].title, electionsOf(figureOf(results, `${kind}-elections`).values)]
          : ['', '']),
        labelOf(client),
        medianAndWorst(figureOf(results, `${kind}-downtime`, client), 'ms'),
        ...['lost', 'errors', 'repeated'].map((impact) =>
          medianAndWorst(figureOf(results, `${kind}-${impact}`, client), 'count'),
        ),
      ]),
    ),
  )

export const replicaKillTable = (results: Results): string =>
  byClient(results, [
    ['Failed reads', 'replica-kill-failed', 'count'],
    ['p99', 'replica-kill-p99', 'ms'],
    ['Slowest read', 'replica-kill-worst', 'ms'],
  ])

export const memoryTable = (results: Results): string =>
  byClient(
    results,
    [
      ['Heap', 'memory-heap', 'bytes'],
      ['Resident', 'memory-rss', 'bytes'],
      ['Import', 'import', 'ms'],
    ],
    (client) => `\`${PACKAGES[client]}\``,
  )

/** A column of the headline. Not every fault is measured with the server scripts. */
type HeadlineColumn = readonly [...Column, metricWithScripts?: string]

const HEADLINE_COLUMNS: readonly HeadlineColumn[] = [
  ['Writes lost in a planned failover', 'planned-min-replicas-lost', 'count', 'planned-scripts-lost'],
  ['Downtime in a crash', 'kill-min-replicas-downtime', 'ms', 'kill-scripts-downtime'],
  ['Lost in a crash, replicas 500\u00a0ms behind', 'kill-lagging-min-replicas-lost', 'count'],
  ['Lost in a partition of 8\u00a0s', 'partition-min-replicas-lost', 'count'],
]

/** Each peer appears only in its best configurations, and the servers have the recommended settings. */
export const headlineTable = (sets: ResultSets): string => {
  const cell = (client: string, [, metric, unit, withScripts]: HeadlineColumn): string => {
    const plain = show(figureOf(faultsOf(sets), metric, client).median, unit)
    return withScripts ? `${plain} → ${show(figureOf(sets.scripts, withScripts, client).median, unit)}` : plain
  }
  return markdownTable(
    ['Plain servers → with the scripts', ...HEADLINE_COLUMNS.map(([heading]) => heading)],
    [OURS, DURABLE, TUNED, WITH_WAIT, POLLING].map((client) => [
      labelOf(client),
      ...HEADLINE_COLUMNS.map((column) => cell(client, column)),
    ]),
  )
}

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
      cell(`${kind}-lost`, 'count'),
      cell(`${kind}-errors`, 'count'),
      cell(`${kind}-gap`, 'ms'),
    ])
  const others = [
    ['Installation until healthy, with the images present', cell('cold-start', 'ms')],
    ['All pods deleted by force, until healthy', cell('outage', 'ms')],
    ['CPU of six idle pods', cell('idle-cpu', 'cores')],
    ['Memory of six idle pods', cell('idle-memory', 'bytes')],
  ]
  return `${markdownTable(['Event', 'Lost', 'Errors', 'Pause'], faults)}\n\n${markdownTable(['Cluster', 'Result'], others)}`
}
