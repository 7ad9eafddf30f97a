import { count } from '@switchmaster/e2e/internal'
import { type Estimate, meanOf, ratioOfMeans } from '../../statistics.js'
import { type RatioGoal, type ResultTable, showRatio } from '../measuring/result-table.js'
import type { Usage } from '../measuring/server-usage.js'

const LABELS = { ioredis: 'ioredis', plain: '`durable: false`', durable: 'Switchmaster' } as const

export type Contestant = keyof typeof LABELS

export const CONTESTANTS = Object.keys(LABELS) as readonly Contestant[]

export interface FleetSample {
  /** The acknowledged writes per service and second. */
  readonly writes: number
  readonly master: Usage
  readonly sentinel: Usage
}

/** The fleets at one rate. Samples with the same index belong to the same round. */
export interface FleetCase {
  readonly perSecond: number
  readonly samples: Readonly<Record<Contestant, readonly FleetSample[]>>
}

const MIN_SERVED_SHARE = 0.95
const MAX_CPU_RATIO = 1.25
const MAX_BYTES_RATIO = 5

const againstIoredis = ({ samples }: FleetCase, name: Contestant, field: keyof Usage): Estimate =>
  ratioOfMeans(
    samples[name].map(({ master }) => master[field]),
    samples.ioredis.map(({ master }) => master[field]),
  )

/** The cells are means, because a median would hide what a client sends only every few seconds. */
const rowsOf = (one: FleetCase): readonly (readonly string[])[] =>
  CONTESTANTS.map((name) => {
    const mean = (server: 'master' | 'sentinel', field: keyof Usage): number =>
      meanOf(one.samples[name].map((sample) => sample[server][field]))
    const ratio = (field: keyof Usage): string =>
      name === 'ioredis' ? '' : showRatio(againstIoredis(one, name, field))
    return [
      `${LABELS[name]}, ${one.perSecond}/s`,
      meanOf(one.samples[name].map(({ writes }) => writes)).toFixed(1),
      mean('master', 'cpuMs').toFixed(2),
      ratio('cpuMs'),
      count(mean('master', 'bytesSent')),
      ratio('bytesSent'),
      mean('master', 'commands').toFixed(1),
      mean('sentinel', 'cpuMs').toFixed(2),
      mean('sentinel', 'commands').toFixed(1),
    ]
  })

const targetsOf = (one: FleetCase): readonly RatioGoal[] => {
  const offered = one.samples.plain.map(() => one.perSecond)
  const served = ratioOfMeans(
    one.samples.plain.map(({ writes }) => writes),
    offered,
  )
  // A fleet that falls behind costs the master less, which must not count as meeting the goals.
  if (served.median < MIN_SERVED_SHARE)
    return [
      {
        title: `durable: false, ${one.perSecond}/s, served share of the offered rate`,
        ratio: served,
        atLeast: MIN_SERVED_SHARE,
      },
    ]
  const title = (what: string): string => `durable: false, ${one.perSecond}/s, the master's ${what} relative to ioredis`
  return [
    { title: title('CPU time'), ratio: againstIoredis(one, 'plain', 'cpuMs'), atMost: MAX_CPU_RATIO },
    { title: title('bytes sent'), ratio: againstIoredis(one, 'plain', 'bytesSent'), atMost: MAX_BYTES_RATIO },
  ]
}

export const fleetTable = (title: string, cases: readonly FleetCase[]): ResultTable => ({
  title,
  headings: [
    'Client, offered',
    'Writes',
    'Master CPU (ms)',
    'Against ioredis',
    'Bytes sent',
    'Against ioredis',
    'Commands',
    'Sentinel CPU (ms)',
    'Sentinel commands',
  ],
  rows: cases.flatMap(rowsOf),
  targets: cases.flatMap(targetsOf),
})
