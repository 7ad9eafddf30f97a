import type { Call, ListedCommand, LossReport } from '../../../recording/format.js'
import { type Acknowledged, isAcknowledged, type Recording } from '../../../recording/read.js'
import { recordsIn } from '../choices.js'
import { executionsIn } from '../executions.js'
import { Histories } from '../histories.js'
import { describeWrite, overlaps } from './missing.js'

const POPS = ['blpop', 'brpoplpush']

/** A call and its command in the journal have the same signature. That of a pop is not unique. */
const signatureOfCall = ({ traffic, key, value }: Call): string => {
  if (POPS.includes(traffic)) return traffic
  return traffic === 'incr' ? key : `${key} ${value}`
}

const signatureOfCommand = ({ name, args }: ListedCommand): string => {
  if (POPS.includes(name)) return name
  return name === 'incr' ? `${args[0]}` : `${args[name.startsWith('eval') ? 2 : 0]} ${args.at(-1)}`
}

export const lossReportsIn = ({ reports }: Recording): readonly LossReport[] =>
  reports.filter((report) => report.kind === 'writes-lost')

/** Rule 1, first half: a report lists each missing write, covers its time, and counts it toward `atMost`. */
export const unreported = (recording: Recording, missing: readonly Acknowledged[]): readonly string[] => {
  // Loss reports need INFO.
  if (recording.run.cluster?.denies === 'info-and-role') return []
  const reports = lossReportsIn(recording).map(({ since, until, atMost, commands }) => ({
    since,
    until,
    left: atMost,
    listed: Map.groupBy(commands, signatureOfCommand),
  }))
  return missing.flatMap((call) => {
    const signature = signatureOfCall(call)
    const report = reports.find(
      ({ since, until, left, listed }) => left > 0 && listed.get(signature)?.length && overlaps(call, since, until),
    )
    if (report === undefined) return [`lost but not reported: ${describeWrite(call)}`]
    report.left--
    report.listed.get(signature)?.pop()
    return []
  })
}

/**
 * A report describes the master `to`. The final data cannot refute it if Sentinel recorded that promotion and later
 * discarded that master's whole history, because the data then comes from another branch.
 */
const describesDiscardedMaster = (recording: Recording, { to, at }: LossReport): boolean => {
  const histories = new Histories(recording)
  const recorded = recordsIn(recording).findLast((one) => one.candidate === to && one.at <= at)
  const master = recorded && histories.before(to, recorded.at)
  return master?.role === 'master' && histories.keptUpTo(master.replid) === 0
}

/** Rule 1, second half: no write that is reported as certainly lost is present, and `atLeast` counts no others. */
export const overstated = (recording: Recording): readonly string[] => {
  const executions = executionsIn(recording)
  const present = new Set(
    recording.calls.filter((call) => isAcknowledged(call) && executions(call)).map(signatureOfCall),
  )
  return lossReportsIn(recording).flatMap((report) => {
    const found = report.commands.filter((command) => present.has(signatureOfCommand(command)))
    const wrong = found
      .filter(({ certain }) => certain)
      .map((command) => `reported as certainly lost but present: ${command.name} ${signatureOfCommand(command)}`)
    const possible = report.atMost - found.length
    if (report.atLeast > possible)
      wrong.push(`a report has atLeast ${report.atLeast}, but at most ${possible} are lost`)
    if (report.unreplicated !== undefined && report.unreplicated > possible)
      wrong.push(`a report has ${report.unreplicated} unreplicated commands, but at most ${possible} are lost`)
    return wrong.length > 0 && describesDiscardedMaster(recording, report) ? [] : wrong
  })
}

/** A command that waits for data cannot run in one step with the marker's update. */
const BLOCKING = [...POPS, 'xreadgroup']

/** The marker cannot show whether a master has such a command if it is the first behind the marker's position. */
const isExact = ({ atLeast, atMost, commands }: LossReport): boolean => {
  const [first] = commands
  const undecided = first && !first.certain && BLOCKING.includes(first.name) ? 1 : 0
  return atLeast === atMost - undecided && commands.slice(undecided).every(({ certain }) => certain)
}

/** A client with a marker reports the exact number. The reports of earlier versions have no reason, and did not. */
export const inexact = (recording: Recording): readonly string[] =>
  lossReportsIn(recording)
    .filter((report) => recording.run.client.resend === 'once' && report.reason !== undefined && !isExact(report))
    .map(({ atLeast, atMost, reason }) => `a client with a marker reported ${atLeast} to ${atMost} writes (${reason})`)
