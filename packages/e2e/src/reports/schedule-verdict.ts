import type { DurableFigures, ScheduleVerdict } from '../checks/mixed/verdict.js'
import { ACTIVITIES } from '../clusters/activity.js'
import { count } from '../terminal/format.js'

const DURABLE_COUNTS = [
  ['repeated', 'repeated'],
  ['uncertain', 'uncertain'],
  ['uncertainMessages', 'uncertain messages'],
  ['repeatedMessages', 'repeated messages'],
  ['executed', 'executed without a reply'],
  ['notExecuted', 'not executed'],
] as const

const describeDurable = (all: readonly DurableFigures[]): readonly string[] =>
  DURABLE_COUNTS.map(([name, label]) => `${count(all.reduce((sum, one) => sum + one[name], 0))} ${label}`)

/** The totals of the schedules with durable clients: one line for those that may lose nothing, and one for the others. */
export const describeDurableTotals = (verdicts: readonly ScheduleVerdict[]): readonly string[] =>
  [false, true].flatMap((mayLose) => {
    const all = verdicts.map(({ figures }) => figures).filter(({ durable }) => durable?.mayLose === mayLose)
    if (all.length === 0) return []
    const totals = (['acknowledged', 'lost'] as const).map(
      (name) => `${count(all.reduce((sum, one) => sum + one[name], 0))} ${name}`,
    )
    const parts = [...totals, ...describeDurable(all.flatMap(({ durable }) => durable ?? []))]
    return [`${all.length} ${mayLose ? 'with overlapping faults' : 'that may lose nothing'}: ${parts.join(', ')}`]
  })

/** In how many schedules the lease's bound was checked, and the longest loss in them. */
export const describeLeaseTotals = (verdicts: readonly ScheduleVerdict[]): string => {
  const lostMs = verdicts.flatMap(({ figures }) => figures.leaseLostMs ?? [])
  const longest = lostMs.length === 0 ? '' : `, which lost at most ${count(Math.max(...lostMs))} ms of writes under it`
  return `the lease's bound applied in ${lostMs.length} of ${verdicts.length} schedules${longest}`
}

/** With slow data, how many schedules had a fault during each activity. */
export const describeActivityTotals = (verdicts: readonly ScheduleVerdict[]): readonly string[] => {
  if (!verdicts.some(({ figures }) => figures.faultsDuring)) return []
  const all = verdicts.flatMap(({ figures }) => figures.faultsDuring ?? [])
  const counts = ACTIVITIES.map((activity) => `a ${activity}: ${all.filter((one) => one === activity).length}`)
  return [`schedules with a fault during ${counts.join(', ')}`]
}

/** The counts of a schedule in one line. */
export const describeFigures = ({
  figures: { acknowledged, lost, reported, reportReasons = [], leaseLostMs, durable, faultsDuring = [] },
}: ScheduleVerdict): string =>
  [
    `${count(acknowledged)} acknowledged`,
    `${count(lost)} lost`,
    ...(reported.atMost > 0 ? [`${count(reported.atLeast)} to ${count(reported.atMost)} reported`] : []),
    ...reportReasons,
    ...(leaseLostMs === undefined ? [] : [`${count(leaseLostMs)} ms lost under the lease`]),
    ...(durable ? describeDurable([durable]).filter((part) => !part.startsWith('0 ')) : []),
    ...(faultsDuring.length > 0 ? [`faults during a ${faultsDuring.join(' and a ')}`] : []),
  ].join(', ')

/** What a reader should know about a schedule besides its failures. */
export const describeNotes = ({ unjudged, unmet, windows, excused }: ScheduleVerdict): readonly string[] => [
  ...(unjudged === undefined ? [] : [unjudged]),
  ...(unmet.length > 0 ? [`condition not met: ${unmet.join(', ')}`] : []),
  ...(windows.length > 0 ? [`loss window: ${windows.join(', ')}`] : []),
  ...excused,
]
