import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { durabilityOf } from '../../recording/client-options.js'
import { isAcknowledged, type Recording, readRecording } from '../../recording/read.js'
import { activitiesAtFaults } from './activities.js'
import { order, ownWrites, repeated, whole, wrongClaims } from './consistency.js'
import { diagnose } from './diagnosis/diagnose.js'
import { judgeDurable } from './durable/durable.js'
import { withVisitors } from './durable/visitors.js'
import { falseSuccesses } from './loss-rules/false-success.js'
import { isLatePop } from './loss-rules/late-pops.js'
import { isolationsIn, lostMsIn } from './loss-rules/lease.js'
import { droppedElements, missingWrites } from './loss-rules/missing.js'
import { inexact, lossReportsIn, overstated, unreported } from './loss-rules/reported.js'
import { isDueToSlowTurns } from './loss-rules/slow-turns.js'
import { lossWindows } from './loss-rules/windows.js'
import { droppedWithoutFault, isWithin, outsideWindows, unmetPreconditions } from './loss-rules/within-windows.js'
import { withoutMajority } from './majority.js'
import { lateCopiesIn, messages, missedMessages } from './messages.js'
import { clusterFaultsIn, writesPerSecondIn } from './precision.js'
import { healthy, unhealed } from './recovery.js'
import { leftPaused, secondMaster } from './server-scripts.js'
import { misled } from './switchover.js'
import { ending, settled, unhandled } from './termination.js'
import { unknownOutcomes } from './unknown-outcomes.js'
import type { RuleId, ScheduleVerdict, Violations } from './verdict.js'

/** The first of many, and how many there are. */
const summary = (broken: readonly string[]): string =>
  broken.length === 1 ? `${broken[0]}` : `${broken[0]} (and ${broken.length - 1} more)`

const NO_REPORTS =
  'An earlier version recorded this schedule without loss reports, so its lost writes cannot be checked. Run its plan.json again with explore --plan.'

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0)

/** Judges a schedule by its evidence alone. */
export const judge = (recording: Recording): ScheduleVerdict => {
  const missing = missingWrites(recording)
  const { cluster, client } = recording.run
  // Earlier versions recorded neither the reports nor the settings that the windows depend on.
  const windows = cluster ? lossWindows(recording, cluster) : []
  const dropped = droppedWithoutFault(recording, droppedElements(recording), windows)
  const durability = durabilityOf(client)
  const durable = durability && judgeDurable(recording, durability, missing)
  const timely = missing.filter((call) => !isLatePop(recording, call))
  const outside = cluster ? outsideWindows(recording, timely, windows) : []
  const wasSlow = outside.length > 0 && isDueToSlowTurns(recording, timely)
  const violations: Violations = {
    ...durable?.rules,
    losses: cluster ? [...(wasSlow ? [] : outside), ...dropped] : [],
    falseSuccesses: falseSuccesses(recording, missing),
    withoutMajority: withoutMajority(recording),
    unreported: cluster ? unreported(recording, missing) : [],
    overstated: overstated(recording),
    inexact: inexact(recording),
    wrongClaims: wrongClaims(recording),
    unknownOutcomes: unknownOutcomes(recording),
    repeated: repeated(recording),
    order: order(recording),
    whole: whole(recording),
    messages: messages(recording),
    missedMessages: missedMessages(recording),
    ownWrites: ownWrites(recording),
    settled: settled(recording),
    unhandled: unhandled(recording),
    ending: ending(recording),
    misled: misled(recording),
    healthy: healthy(recording),
    ...(cluster?.hooks && { leftPaused: leftPaused(recording), secondMaster: secondMaster(recording) }),
  }
  const all = durability ? withVisitors(violations, recording, durability) : violations
  const broken = Object.entries(all).filter(([, lines]) => lines.length > 0)
  const canJudge = cluster !== undefined || missing.length === 0
  const used = windows.filter((window) => missing.some((call) => isWithin(recording, call, window)))
  const reports = lossReportsIn(recording)
  const reportReasons = [...new Set(reports.flatMap(({ reason }) => reason ?? []))]
  const reasons = diagnose(recording, missing)
  const lostMs = isolationsIn(recording).map((isolation) => lostMsIn(recording, missing, isolation))
  return {
    passed: broken.length > 0 ? false : canJudge || null,
    ...(canJudge ? {} : { unjudged: NO_REPORTS }),
    broken: broken.map(([id]) => id as RuleId),
    failures: broken.map(([, lines]) => summary(lines)),
    excused: unhealed(recording),
    unmet: [
      ...unmetPreconditions(recording, windows),
      ...(durable?.unmet ?? []),
      ...(lateCopiesIn(recording).length > 0 ? ['a message was retried during a partition'] : []),
      ...(timely.length < missing.length ? ['a stalled process had a pop behind a slow script'] : []),
      ...(wasSlow ? ["slow turns of the client's event loop"] : []),
    ],
    windows: [...new Set(used.map(({ cause }) => cause))],
    figures: {
      acknowledged: recording.calls.filter(isAcknowledged).length,
      lost: missing.length,
      reported: { atLeast: sum(reports.map((one) => one.atLeast)), atMost: sum(reports.map((one) => one.atMost)) },
      ...(reportReasons.length > 0 && { reportReasons }),
      explained: sum(Object.values(reasons)),
      reasons,
      faults: clusterFaultsIn(recording),
      ...(cluster?.slowData && { faultsDuring: activitiesAtFaults(recording) }),
      writesPerSecond: writesPerSecondIn(recording),
      ...(lostMs.length > 0 && { leaseLostMs: Math.max(...lostMs) }),
      ...(durable && { durable: durable.figures }),
    },
  }
}

/** Judges the schedule that was kept in a folder, and leaves the verdict beside it, as `verdict.json`. */
export const judgeFolder = async (folder: string): Promise<ScheduleVerdict> => {
  const verdict = judge(await readRecording(folder))
  await writeFile(join(folder, 'verdict.json'), `${JSON.stringify(verdict, null, 2)}\n`)
  return verdict
}
