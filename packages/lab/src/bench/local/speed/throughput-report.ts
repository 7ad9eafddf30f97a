import { count } from '@switchmaster/e2e/internal'
import { type Estimate, meanOf, medianOf } from '../../statistics.js'
import { ratioOf } from '../measuring/interleave.js'
import { type RatioGoal, type ResultTable, showRatio } from '../measuring/result-table.js'
import { CONTESTANT_LABELS, CONTESTANTS, type Contestant, PEERS } from './contestants.js'
import type { ThroughputCase, Turn } from './throughput.js'
import { type Row, rowCalled } from './throughput-rows.js'

/** What kept our client from being faster. With `Round trip`, it and the master mostly waited for each other. */
export type Limit = 'Machine' | 'Master' | 'Client' | 'Round trip'

/** Our client beside the fastest peer of one row. In both ratios, more is better for our client. */
export interface Comparison {
  readonly row: Row
  readonly peer: Contestant
  readonly throughput: Estimate
  /** The peer's CPU time per command, divided by ours. */
  readonly cpu: Estimate
  /** How busy each part was during our client's turns. */
  readonly busy: { readonly client: number; readonly master: number; readonly machine: number }
  readonly limit: Limit
}

/** A part that is busy for this share of the time counts as the limit. */
const SATURATED = 0.9

/** Joins the rounds of all runs, row by row. */
export const throughputCases = (
  runs: readonly { readonly throughput?: readonly ThroughputCase[] }[],
): readonly ThroughputCase[] => {
  const cases = runs.flatMap(({ throughput = [] }) => throughput)
  return [...Map.groupBy(cases, ({ row }) => row)].map(([row, own]) => {
    const entries = CONTESTANTS.map((name) => [name, own.flatMap(({ turns }) => turns[name] ?? [])] as const)
    return { row, turns: Object.fromEntries(entries.filter(([, turns]) => turns.length > 0)) }
  })
}

export const medianTurn = (turns: readonly Turn[] = [], field: keyof Turn = 'opsPerSecond'): number =>
  medianOf(turns.map((turn) => turn[field]))

const limitOf = ({ client, master, machine }: Comparison['busy']): Limit => {
  if (machine >= SATURATED) return 'Machine'
  if (master >= SATURATED) return 'Master'
  return client >= SATURATED ? 'Client' : 'Round trip'
}

/** The fastest peer is the one that our client compares worst with. */
export const compare = ({ row, turns }: ThroughputCase): Comparison => {
  const ours = turns.switchmaster ?? []
  const { peer, throughput } = PEERS.filter((name) => turns[name])
    .map((name) => ({ peer: name, throughput: ratioOf(ours, turns[name] ?? []) }))
    .reduce((a, b) => (b.throughput.median < a.throughput.median ? b : a))
  // These are means, because the kernel counts idle time in steps of 10 ms.
  const busy = {
    client: meanOf(ours.map(({ opsPerSecond, cpuPerOpUs }) => (opsPerSecond * cpuPerOpUs) / 1e6)),
    master: meanOf(ours.map(({ masterShare }) => masterShare)),
    machine: meanOf(ours.map(({ machineShare }) => machineShare)),
  }
  const cpu = ratioOf(turns[peer] ?? [], ours, 'cpuPerOpUs')
  return { row: rowCalled(row), peer, throughput, cpu, busy, limit: limitOf(busy) }
}

const targetsOf = ({ row: { title, atLeast }, peer, throughput, cpu, limit }: Comparison): RatioGoal[] => [
  { title: `${title}, throughput relative to ${peer}`, ratio: throughput, atLeast },
  ...(limit === 'Machine' || limit === 'Master'
    ? [{ title: `  the ${limit.toLowerCase()} is the limit; commands per CPU second`, ratio: cpu, atLeast }]
    : []),
]

const percent = (share: number): string => `${Math.round(share * 100)}\u00a0%`

/** Our client against the fastest peer of each row. */
export const comparisonTable = (cases: readonly ThroughputCase[]): ResultTable => {
  const comparisons = cases.map(compare)
  return {
    title: 'throughput: against the fastest peer, on a master with two replicas',
    headings: [
      'Workload, in flight',
      'Fastest peer',
      'Throughput',
      'Per CPU second',
      'Client busy',
      'Master busy',
      'Machine busy',
      'Limit',
    ],
    rows: comparisons.map(({ row, peer, throughput, cpu, busy, limit }) => [
      row.title,
      CONTESTANT_LABELS[peer],
      ...[throughput, cpu].map(showRatio),
      ...[busy.client, busy.master, busy.machine].map(percent),
      limit,
    ]),
    targets: comparisons.flatMap(targetsOf),
  }
}

const showFigure = (value: number): string =>
  value < 99.95 ? value.toFixed(value < 0.995 ? 2 : 1) : count(Math.round(value))

/** The medians of every client. */
export const ratesTable = (cases: readonly ThroughputCase[]): ResultTable => {
  const names = CONTESTANTS.filter((name) => cases.some(({ turns }) => turns[name]))
  const cell = (turns: readonly Turn[] | undefined): string =>
    turns ? `${showFigure(medianTurn(turns) / 1000)} (${showFigure(medianTurn(turns, 'cpuPerOpUs'))})` : ''
  return {
    title: 'throughput: thousands of commands a second (client CPU in µs per command)',
    headings: ['Workload, in flight', ...names.map((name) => CONTESTANT_LABELS[name])],
    rows: cases.map(({ row, turns }) => [rowCalled(row).title, ...names.map((name) => cell(turns[name]))]),
    targets: [],
  }
}
