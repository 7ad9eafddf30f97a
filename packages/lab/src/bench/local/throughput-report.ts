import { type Column, paint, table } from '../../harness.js'
import { medianOf } from '../statistics.js'
import type { Sample } from './closed-loop.js'
import { ratioOf } from './interleave.js'
import { type Target, verdictOn } from './result-table.js'
import { CONTESTANTS, type Contestant, type ThroughputCase } from './throughput.js'

/** A contestant beside bare ioredis: medians over the rounds, ratios being those of the rounds. */
export interface Comparison {
  readonly opsPerSecond: number
  readonly ratio: number
  readonly worstRatio: number
  /** The share of what a socket without a client reaches. */
  readonly share: number
  readonly cpuPerOpUs: number
  readonly cpuRatio: number
  readonly p50Ms: number
  readonly p99Ms: number
  readonly worstP99Ms: number
}

export const compare = ({ samples }: ThroughputCase, contestant: Contestant): Comparison => {
  const own = samples[contestant]
  const of = (name: keyof Sample): number[] => own.map((sample) => sample[name])
  const to = (other: Contestant, name: keyof Sample): number[] =>
    own.map((sample, round) => sample[name] / (samples[other][round]?.[name] ?? Number.NaN))
  const toBare = (name: keyof Sample): number[] => to('bare', name)
  return {
    opsPerSecond: medianOf(of('opsPerSecond')),
    ratio: medianOf(toBare('opsPerSecond')),
    worstRatio: Math.min(...toBare('opsPerSecond')),
    share: medianOf(to('limit', 'opsPerSecond')),
    cpuPerOpUs: medianOf(of('cpuPerOpUs')),
    cpuRatio: medianOf(toBare('cpuPerOpUs')),
    p50Ms: medianOf(of('p50Ms')),
    p99Ms: medianOf(of('p99Ms')),
    worstP99Ms: Math.max(...of('p99Ms')),
  }
}

/** The share of bare ioredis' throughput that is asked for. */
export const throughputGoal = ({ inFlight }: Omit<ThroughputCase, 'samples'>): number => {
  if (inFlight >= 512) return 2.5
  return inFlight >= 64 ? 2 : 0.98
}

const COLUMNS: readonly Column[] = [
  { heading: 'command, in flight', align: 'left' },
  { heading: 'client', align: 'left' },
  { heading: 'ops/s', align: 'right' },
  { heading: 'vs. ioredis', align: 'right' },
  { heading: 'worst', align: 'right' },
  { heading: 'goal', align: 'left' },
  { heading: 'vs. raw socket', align: 'right' },
  { heading: 'CPU us/op', align: 'right' },
  { heading: 'vs. ioredis', align: 'right' },
  { heading: 'p50 ms', align: 'right' },
  { heading: 'p99 ms', align: 'right' },
  { heading: 'worst', align: 'right' },
]

const LABELS: Readonly<Record<Contestant, string>> = {
  bare: 'ioredis',
  ours: 'switchmaster',
  pipelined: 'ioredis, auto-pipelining',
  second: 'ioredis, second instance (noise)',
  iovalkey: 'iovalkey, auto-pipelining',
  nodeRedis: 'node-redis',
  glide: 'valkey-glide',
  limit: 'raw socket (upper limit)',
}

/** To the hundredth: what is less is noise. */
const goalOf = (result: ThroughputCase, ratio: number): string => {
  const goal = throughputGoal(result)
  const met = Math.round(ratio * 100) >= Math.round(goal * 100)
  return `${goal.toFixed(2)}: ${met ? paint('green', 'met') : paint('red', 'missed')}`
}

const rowsOf = (result: ThroughputCase): string[][] =>
  CONTESTANTS.map((contestant) => {
    const found = compare(result, contestant)
    const toBare = (value: number): string => (contestant === 'bare' ? '' : value.toFixed(2))
    return [
      `${result.command}, ${result.inFlight}`,
      LABELS[contestant],
      found.opsPerSecond.toFixed(0),
      toBare(found.ratio),
      toBare(found.worstRatio),
      contestant === 'ours' ? goalOf(result, found.ratio) : '',
      found.share.toFixed(2),
      found.cpuPerOpUs.toFixed(2),
      toBare(found.cpuRatio),
      found.p50Ms.toFixed(3),
      found.p99Ms.toFixed(3),
      found.worstP99Ms.toFixed(3),
    ]
  })

const PEERS = ['bare', 'pipelined', 'iovalkey', 'nodeRedis', 'glide'] as const

/** This client relative to the peer that it compares worst with. */
export const againstFastestPeer = ({ command, inFlight, samples }: ThroughputCase): Target => ({
  title: `${command}, ${inFlight}, relative to the fastest peer`,
  ratio: PEERS.map((peer) => ratioOf(samples.ours, samples[peer])).reduce((a, b) => (b.median < a.median ? b : a)),
  atLeast: inFlight >= 64 ? 1.5 : 0.98,
})

/** The lines of the table, and the comparison with the fastest peer. */
export const throughputReport = (cases: readonly ThroughputCase[]): readonly string[] => [
  ...table(COLUMNS, cases.flatMap(rowsOf)),
  '',
  ...cases.map(againstFastestPeer).map(verdictOn),
]
