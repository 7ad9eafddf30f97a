import type { FaultRecord } from '../../faults/context.js'
import type { FaultKind } from '../../faults/fault.js'
import { disturbsCluster } from '../../faults/fault.js'
import type { ScheduleClass } from '../../recording/format.js'
import { type Acknowledged, isAcknowledged, type Recording } from '../../recording/read.js'
import { count } from '../../terminal/format.js'
import { faultsIn } from './notifications.js'
import type { ScheduleVerdict } from './verdict.js'

type Figures = ScheduleVerdict['figures']

/** A schedule that has been judged. */
export interface Judged {
  readonly seed: number
  readonly class: ScheduleClass
  readonly figures: Pick<Figures, 'lost' | 'reported' | 'reportReasons' | 'faults' | 'writesPerSecond'>
}

/** The bounds of a precise report are at most this many milliseconds of writes apart. */
const MAX_WIDTH_MS = 300

/** The cuts of one partition are made one after another, within this time. */
const PARTITION_SETUP_MS = 250

/** Every step that had an effect on the cluster, oldest first. */
export const disturbancesIn = (recording: Recording): readonly (FaultRecord & { readonly type: FaultKind })[] =>
  faultsIn(recording)
    .flatMap(({ type, ...fault }) => (type === undefined || type === 'settle' ? [] : [{ type, ...fault }]))
    .filter(({ type, on }) => on.length > 0 && disturbsCluster(type, on.includes('client')))
    .sort((one, other) => one.at - other.at)

/**
 * The faults that hit the cluster. The cuts of one partition count once. A cut between the master and its replicas counts
 * only if nothing else happens, because it merely provides the replication lag for a crash or a failover.
 */
export const clusterFaultsIn = (recording: Recording): readonly FaultKind[] => {
  const all = disturbancesIn(recording)
  const withoutLag = all.filter(({ detail }) => detail !== 'from replicas')
  return (withoutLag.length > 0 ? withoutLag : all)
    .filter(({ type, at }, index, faults) => {
      const previous = faults[index - 1]
      return !(type === 'cut' && previous?.type === 'cut' && at - previous.at < PARTITION_SETUP_MS)
    })
    .map(({ type }) => type)
}

/** The write commands behind a call, as a report counts them. Two kinds of transaction have two, and XACK follows a read. */
const commandsOf = (call: Acknowledged): readonly Acknowledged[] => {
  const { traffic, key, settled } = call
  if (traffic === 'read' || traffic === 'publish' || settled.answer === null) return []
  const isPair = traffic === 'watch' || traffic === 'xreadgroup' || (traffic === 'queue' && key === 'taken')
  return isPair ? [call, call] : [call]
}

/** The median of the acknowledged writes in each second that has any, so that neither outages nor batches distort it. */
export const writesPerSecondIn = ({ calls }: Recording): number => {
  const writes = calls.filter(isAcknowledged).flatMap(commandsOf)
  const start = writes[0]?.settled.at ?? 0
  const seconds = Map.groupBy(writes, ({ settled }) => Math.floor((settled.at - start) / 1000))
  const counts = [...seconds.values()].map(({ length }) => length).sort((one, other) => one - other)
  return counts[counts.length >> 1] ?? 0
}

const hasReport = ({ figures }: Judged): boolean => figures.reported.atMost > 0

const widthMs = ({ figures: { reported, writesPerSecond } }: Judged): number =>
  Math.ceil((1000 * (reported.atMost - reported.atLeast)) / Math.max(1, writesPerSecond))

const isPrecise = (one: Judged): boolean => hasReport(one) && widthMs(one) <= MAX_WIDTH_MS

const share = (all: readonly Judged[], what: string, matches: (one: Judged) => boolean): readonly string[] => {
  const some = all.filter(matches).length
  return all.length === 0 ? [] : [`${some} of ${all.length} ${what} (${Math.round((100 * some) / all.length)}%)`]
}

const describeMiss = (one: Judged): string => {
  const { faults, lost, reported, reportReasons = [] } = one.figures
  const bounds = `${count(reported.atLeast)} to ${count(reported.atMost)} reported (${count(widthMs(one))} ms apart)`
  return `    seed ${one.seed}, ${one.class} (${faults.join(', ')}): ${[`${count(lost)} lost`, bounds, ...reportReasons].join(', ')}`
}

/** How well the `writes-lost` reports bound a loss. The share is followed by the schedules that miss. */
export const describePrecision = (schedules: readonly Judged[]): readonly string[] => {
  const bySeed = schedules.toSorted((one, other) => one.seed - other.seed)
  const simple = bySeed.filter(({ figures }) => figures.lost > 0 && figures.faults.length === 1)
  return [
    ...share(simple, `schedules with one fault and a loss had bounds within ${MAX_WIDTH_MS} ms of writes`, isPrecise),
    ...simple.filter((one) => !isPrecise(one)).map(describeMiss),
  ]
}
