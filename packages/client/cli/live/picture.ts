import { type Address, formatAddress, sameAddress } from '#library/base/address.js'
import { isGettingData, progressAsText } from '../cluster/progress.js'
import { printable } from '../printable.js'
import { bytes, duration } from '../quantities.js'
import type { NodeReport } from '../status/node-report.js'
import { type Report, refusesWrites, type SentinelReport } from '../status/report.js'
import { table } from '../table.js'
import { type LogLine, timeOfDay } from './happening.js'

const BARS = '▁▂▃▄▅▆▇█'

/** What stands where there was no answer. */
const MISSING = '×'

/** The last of these numbers as bars, the highest of them full; one for each column. */
export const sparkline = (samples: ReadonlyArray<number | undefined>, columns: number): string => {
  const shown = samples.slice(Math.max(0, samples.length - Math.max(0, columns)))
  const highest = Math.max(...shown.map((sample) => sample ?? 0), Number.MIN_VALUE)
  return shown
    .map((sample) =>
      sample === undefined ? MISSING : BARS[Math.min(BARS.length - 1, Math.floor((sample / highest) * BARS.length))],
    )
    .join('')
}

/** All that `watch` shows at one moment. */
export interface Scene {
  readonly name: string
  /** Milliseconds since 1970. */
  readonly at: number
  /** What was seen last, or why nothing was. */
  readonly seen: Report | { readonly problem: string }
  /** To the master, in milliseconds, oldest first; `undefined` where it did not answer. */
  readonly roundTrips: ReadonlyArray<number | undefined>
  /** Oldest first. */
  readonly happenings: readonly LogLine[]
}

/** A line, and whether it is good news. */
export interface Line {
  readonly text: string
  readonly tone: 'plain' | 'quiet' | 'bad'
}

const plain = (text: string): Line => ({ text, tone: 'plain' })
const bad = (text: string): Line => ({ text, tone: 'bad' })

/** One cell for the state and the lag, or since when: a long state would push the lags of the others off a narrow screen. */
const nodeRow = (role: string, node: NodeReport): string[] => {
  const progress = node.progress ? progressAsText(node.progress) : ''
  if (isGettingData(node.progress)) return [role, formatAddress(node), progress]
  if (refusesWrites(node)) return [role, formatAddress(node), `up  ${node.problem}`]
  const lag = node.lag === null ? '' : bytes(node.lag)
  const since = node.downMs === null ? '' : duration(node.downMs)
  return [
    role,
    formatAddress(node),
    [node.state, node.state === 'up' ? lag : since, progress].filter(Boolean).join('  '),
  ]
}

const sentinelRow = ({ host, port, state, master }: SentinelReport, named: Address): string[] => {
  const dissent = master && !sameAddress(master, named) ? formatAddress(master) : ''
  return ['sentinel', formatAddress({ host, port }), `${state}  ${dissent}`]
}

const servers = ({ master, replicas, sentinels }: Report): Line[] => {
  const rows = [
    nodeRow('master', master),
    ...replicas.map((replica) => nodeRow('replica', replica)),
    ...sentinels.map((sentinel) => sentinelRow(sentinel, master)),
  ]
  const texts = table(rows).trimEnd().split('\n')
  const states = [master, ...replicas, ...sentinels].map(({ state }) => state)
  return texts.map((text, index) => (states[index] === 'up' ? plain(text) : bad(text)))
}

const roundTripLine = (samples: Scene['roundTrips'], columns: number): Line => {
  const last = samples.at(-1)
  const head = `round trip ${last === undefined ? '-' : `${last.toFixed(1)} ms`} `
  return plain(`${head}${sparkline(samples, columns - head.length)}`)
}

const cut = (text: string, columns: number): string => (text.length > columns ? `${text.slice(0, columns - 1)}…` : text)

/** Whether the next event says the same anew: in a failover one sentinel after the other finds out which replicas are up. */
const isOutdated = ({ event }: LogLine, index: number, happenings: readonly LogLine[]): boolean =>
  (event === 'replicas-changed' || event === 'sentinels-changed') && happenings[index + 1]?.event === event

/** What fits on the screen: the state first, then as many of the latest events as there is room for. */
export const picture = (scene: Scene, { columns, rows }: { columns: number; rows: number }): Line[] => {
  const { name, at, seen, roundTrips, happenings } = scene
  const epoch = 'problem' in seen ? '' : `  epoch ${seen.epoch}`
  const state =
    'problem' in seen ? [bad(seen.problem)] : [...servers(seen), ...seen.missing.map((what) => bad(`missing: ${what}`))]
  const head = [plain(`${timeOfDay(at)}  ${name}${epoch}`), roundTripLine(roundTrips, columns), plain(''), ...state]
  const room = Math.max(0, rows - head.length - 1)
  const latest = happenings.filter((...one) => !isOutdated(...one))
  const events = latest
    .slice(Math.max(0, latest.length - room))
    .map((happening): Line => ({ text: `${timeOfDay(happening.at)}  ${happening.text}`, tone: 'quiet' }))
  return [...head, ...(events.length > 0 ? [plain(''), ...events] : [])]
    .slice(0, rows)
    .map(({ text, tone }) => ({ text: cut(printable(text), columns), tone }))
}

/** The same in one line, without what changes all the time. */
export const summary = (seen: Scene['seen']): string => {
  if ('problem' in seen) return seen.problem
  const { master, replicas, quorum } = seen
  const up = replicas.filter(({ state }) => state === 'up').length
  return (
    `master ${formatAddress(master)} ${master.state}${refusesWrites(master) ? ' but refuses writes' : ''}, ${up} of ${replicas.length} replicas up, ` +
    `${quorum.reachable} of ${quorum.known} sentinels reachable`
  )
}
