import type { Metric } from '../benchmark.js'
import { DURABLE, OURS, PACKAGES, PLAIN, POLLING, TUNED, WITH_WAIT } from '../local/clients.js'
import { type FaultKind, scenarioOf } from '../local/faults/scenarios.js'
import { SETS } from '../local/job.js'
import { markdownTable } from '../local/result-table.js'
import { clientsOf, type Figures, figureOf, labelOf, medianAndWorst, type Results, show } from './results.js'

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
    ['Pause', `${kind}-gap`, 'ms'],
    ['Ran twice', `${kind}-repeated`, 'count'],
  ])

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

export const headlineTable = (results: Figures, runs: string): string => {
  const clients = [OURS, DURABLE, PLAIN, TUNED, WITH_WAIT, POLLING]
  const row = (kind: FaultKind, metric: 'lost' | 'downtime'): readonly string[] => [
    `${scenarioOf(kind).title}: ${metric === 'lost' ? 'writes lost' : metric}`,
    ...clients.map((client) =>
      show(figureOf(results, `${kind}-${metric}`, client).median, metric === 'lost' ? 'count' : 'ms'),
    ),
  ]
  return markdownTable(
    [`Median of ${runs} runs`, ...clients.map(labelOf)],
    [
      row('planned', 'lost'),
      row('planned', 'downtime'),
      row('kill', 'downtime'),
      row('partition', 'lost'),
      row('partition-long', 'lost'),
      row('partition-long-min-replicas', 'lost'),
    ],
  )
}

const KUBERNETES_FAULTS = {
  deleted: 'Master pod deleted',
  drained: "Master's node drained",
  scaled: 'Five pods scaled to three, master removed',
  killed: 'Master process killed',
  gone: "Master's node disconnected",
} as const

export const kubernetesTables = (results: Results): string => {
  const cell = (metric: string, unit: Metric['unit']): string => medianAndWorst(figureOf(results, metric), unit)
  const faults = Object.entries(KUBERNETES_FAULTS).map(([kind, title]) => [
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
