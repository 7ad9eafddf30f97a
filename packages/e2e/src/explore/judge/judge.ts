import { durabilityOf } from '../plan/durable.js'
import { diagnose } from './diagnosis.js'
import { judgeDurable } from './durable/durable.js'
import { ending } from './ending.js'
import { healthy, unhealed } from './healthy.js'
import { falseSuccesses } from './loss-rules/false-success.js'
import { isolationsIn, lostMsIn } from './loss-rules/lease.js'
import { droppedElements, missingWrites } from './loss-rules/missing.js'
import { inexact, lossReportsIn, overstated, unreported } from './loss-rules/reported.js'
import { lossWindows } from './loss-rules/windows.js'
import { droppedWithoutFault, isWithin, outsideWindows, unmetPreconditions } from './loss-rules/within-windows.js'
import { messages, missedMessages } from './messages.js'
import { misled } from './misled.js'
import { order } from './order.js'
import { ownWrites } from './own-writes.js'
import { isAcknowledged, type Played } from './played.js'
import { clusterFaultsIn, writesPerSecondIn } from './precision.js'
import { repeated } from './repeated.js'
import { leftPaused, secondMaster } from './server-scripts.js'
import { settled } from './settled.js'
import { unhandled } from './unhandled.js'
import type { RuleId, Verdict, Violations } from './verdict.js'
import { whole } from './whole.js'
import { wrongClaims } from './wrong-claims.js'

/** The first of many, and how many there are. */
const summary = (broken: readonly string[]): string =>
  broken.length === 1 ? `${broken[0]}` : `${broken[0]} (and ${broken.length - 1} more)`

const NO_REPORTS =
  'An earlier version recorded this schedule without loss reports, so its lost writes cannot be checked. Run its plan.json again with explore --plan.'

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0)

/** Judges a schedule by its evidence alone. */
export const judge = (played: Played): Verdict => {
  const missing = missingWrites(played)
  const { cluster, client } = played.run
  // Earlier versions recorded neither the reports nor the settings that the windows depend on.
  const windows = cluster ? lossWindows(played, cluster) : []
  const dropped = droppedWithoutFault(played, droppedElements(played), windows)
  const durability = durabilityOf(client)
  const durable = durability && judgeDurable(played, durability, missing)
  const violations: Violations = {
    ...durable?.rules,
    losses: cluster ? [...outsideWindows(played, missing, windows), ...dropped] : [],
    falseSuccesses: falseSuccesses(played, missing),
    unreported: cluster ? unreported(played, missing) : [],
    overstated: overstated(played),
    inexact: inexact(played),
    wrongClaims: wrongClaims(played),
    repeated: repeated(played),
    order: order(played),
    whole: whole(played),
    messages: messages(played),
    missedMessages: missedMessages(played),
    ownWrites: ownWrites(played),
    settled: settled(played),
    unhandled: unhandled(played),
    ending: ending(played),
    misled: misled(played),
    healthy: healthy(played),
    ...(cluster?.hooks && { leftPaused: leftPaused(played), secondMaster: secondMaster(played) }),
  }
  const broken = Object.entries(violations).filter(([, lines]) => lines.length > 0)
  const canJudge = cluster !== undefined || missing.length === 0
  const used = windows.filter((window) => missing.some((call) => isWithin(played, call, window)))
  const reports = lossReportsIn(played)
  const reportReasons = [...new Set(reports.flatMap(({ reason }) => reason ?? []))]
  const reasons = diagnose(played, missing)
  const lostMs = isolationsIn(played).map((isolation) => lostMsIn(played, missing, isolation))
  return {
    passed: broken.length > 0 ? false : canJudge || null,
    ...(canJudge ? {} : { unjudged: NO_REPORTS }),
    broken: broken.map(([id]) => id as RuleId),
    failures: broken.map(([, lines]) => summary(lines)),
    excused: unhealed(played),
    unmet: unmetPreconditions(played, windows),
    windows: [...new Set(used.map(({ cause }) => cause))],
    figures: {
      acknowledged: played.calls.filter(isAcknowledged).length,
      lost: missing.length,
      reported: { atLeast: sum(reports.map((one) => one.atLeast)), atMost: sum(reports.map((one) => one.atMost)) },
      ...(reportReasons.length > 0 && { reportReasons }),
      explained: sum(Object.values(reasons)),
      reasons,
      faults: clusterFaultsIn(played),
      writesPerSecond: writesPerSecondIn(played),
      ...(lostMs.length > 0 && { leaseLostMs: Math.max(...lostMs) }),
      ...(durable && { durable: durable.figures }),
    },
  }
}
