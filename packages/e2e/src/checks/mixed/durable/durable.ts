import type { Call, Durability, Settlement } from '../../../recording/format.js'
import type { Acknowledged, Recording } from '../../../recording/read.js'
import { order } from '../consistency.js'
import { executionsIn } from '../executions.js'
import { describeWrite, droppedElements } from '../loss-rules/missing.js'
import { isDuring, outagesIn } from '../loss-rules/outages.js'
import { unreported } from '../loss-rules/reported.js'
import { heardIn } from '../messages.js'
import type { DurableFigures, Violations } from '../verdict.js'
import { hasOneFaultAtATime, recoveredAt, servedThroughPartition, wasReducedAt } from './conditions.js'
import { replacedDuring, replacedMaster, stalledMasters } from './masters.js'
import { staleReads, wrongReplies } from './replies.js'

type Rejected = Call & { readonly settled: Extract<Settlement, { how: 'rejected' }> }

const isRejected = (call: Call): call is Rejected => call.settled.how === 'rejected'

/** Node.js rounds the start of a timer down to a whole millisecond. */
const TIMER_ROUNDING_MS = 1

/** The outcome `executed` promises as much as a reply. */
const asAcknowledged = (call: Rejected): Acknowledged => ({
  ...call,
  settled: { how: 'acknowledged', at: call.settled.at, answer: null, server: call.settled.code },
})

/** A message leaves nothing in the data, and the subscribers of a lost server may have received it. */
const isUncertainMessage = ({ traffic, settled }: Rejected): boolean =>
  traffic === 'publish' && settled.code === 'UNCERTAIN_WRITE'

const isUncertainWrite = (call: Rejected): boolean =>
  call.settled.outcome === 'unknown' && call.traffic !== 'read' && !isUncertainMessage(call)

/** A move or XREADGROUP that waits cannot run in one step with the marker's update. Only a fault may interrupt it. */
const isInterruptedWait = (recording: Recording, { traffic, issuedAt, settled }: Rejected): boolean =>
  (traffic === 'brpoplpush' || traffic === 'xreadgroup') &&
  settled.message.includes('served while it waited') &&
  outagesIn(recording).some((outage) => isDuring(outage, issuedAt, settled.at))

/** Without a marker, a pop that loses its connection resolves with what it has taken. The loss reports must cover that. */
const isUnmarkedPop = ({ run }: Recording, { traffic }: Call): boolean =>
  run.cluster?.denies === 'marker' && (traffic === 'blpop' || traffic === 'brpoplpush')

/** A script that was unanswered on two masters in succession is not sent to a third. */
const hasStalledTwice = (recording: Recording, call: Rejected): boolean =>
  call.traffic === 'eval' && call.settled.message.includes('stopped replying') && replacedDuring(recording, call) >= 2

/** A failover that may lose writes can also lose a new process's marker or consumer group. */
const followsFromLoss = ({ settled }: Rejected): boolean => /marker key is missing|^NOGROUP /.test(settled.message)

/**
 * A master that went on without a replica has been replaced. The next one lacks a marker or group that was created meanwhile, and no marker
 * repeats a write for which the method `durable()` has been waiting by itself.
 */
const hasOutlivedWaiver = (recording: Recording, call: Rejected): boolean =>
  (followsFromLoss(call) || (call.settled.code === 'DURABILITY_NOT_REACHED' && replacedDuring(recording, call) > 0)) &&
  wasReducedAt(recording, call.settled.at)

/** A call may end uncertain, or at its limit, only if it waited for as long as it could and the cluster had not recovered. */
const givenUp = (recording: Recording, rejected: readonly Rejected[], { timeoutMs }: Durability): readonly string[] => {
  const recovered = recoveredAt(recording)
  const closedAt = recording.reports.find((report) => report.kind === 'closed')?.issuedAt ?? Infinity
  return rejected.flatMap((call) => {
    const { traffic, id, issuedAt, settled } = call
    const limit = issuedAt + timeoutMs - TIMER_ROUNDING_MS
    const hasWaited = settled.at >= Math.min(limit, closedAt)
    if (settled.outcome === 'executed' || !(hasWaited || isUncertainWrite(call))) return []
    const isExplained =
      recording.run.cluster?.denies === 'marker' ||
      isInterruptedWait(recording, call) ||
      hasOutlivedWaiver(recording, call) ||
      hasStalledTwice(recording, call)
    if (hasWaited ? recovered > limit : isExplained) return []
    const what = settled.outcome === 'unknown' ? 'uncertain' : 'timed out'
    const why = hasWaited
      ? `although the cluster had recovered after ${Math.round(recovered - issuedAt)} ms`
      : 'before its limit'
    return [`${what}: ${traffic} ${id} (${settled.code}) after ${Math.round(settled.at - issuedAt)} ms, ${why}`]
  })
}

/** The additional rules for clients with `resend: 'once'` and `durable`, by name, and what they counted. */
export const judgeDurable = (
  recording: Recording,
  durability: Durability,
  missing: readonly Acknowledged[],
): { readonly rules: Violations; readonly unmet: readonly string[]; readonly figures: DurableFigures } => {
  const executions = executionsIn(recording)
  const rejected = recording.calls.filter(isRejected)
  const executed = rejected.filter(({ settled }) => settled.outcome === 'executed').map(asAcknowledged)
  const lost = [...missing, ...executed.filter((call) => executions(call) === 0)]
  const isOnEveryReplica = durability.replicas === 'all'
  const overlapped = !isOnEveryReplica && !hasOneFaultAtATime(recording)
  const isUnmet = !isOnEveryReplica && !overlapped && lost.length > 0 && servedThroughPartition(recording)
  const isExcused = overlapped || isUnmet
  const unprotected = lost.filter((call) => wasReducedAt(recording, call.settled.at) || isUnmarkedPop(recording, call))
  const mayLose = isExcused || unprotected.length > 0
  const heard = heardIn(recording)
  const inOrder = { ...recording, calls: [...recording.calls, ...executed] }
  return {
    rules: {
      durableLosses: isExcused
        ? unreported(recording, lost)
        : lost
            .filter((call) => !unprotected.includes(call))
            .map((call) => `durable write lost: ${describeWrite(call)}`),
      // Without a marker, a waiting pop is retried as with `durable: false`, and the rule for that client applies.
      droppedElements:
        mayLose || recording.run.cluster?.denies === 'marker'
          ? []
          : droppedElements(recording).map(
              ({ value }) => `queue element ${value} was popped, but no consumer received it`,
            ),
      givenUp: givenUp(recording, mayLose ? rejected.filter((call) => !followsFromLoss(call)) : rejected, durability),
      wrongReplies: wrongReplies(recording),
      staleReads: mayLose ? [] : staleReads(recording),
      replacedMaster: replacedMaster(recording),
      stalledMasters: stalledMasters(recording),
      executedOrder: executed.length > 0 ? order(inOrder) : [],
    },
    unmet: isUnmet ? ["durable writes with isolation 'serve' in a partition"] : [],
    figures: {
      mayLose,
      repeated: recording.calls.filter((call) => (executions(call) ?? 0) > 1).length,
      executed: executed.length,
      notExecuted: rejected.filter(({ settled }) => settled.outcome === 'not-executed' && settled.code !== 'CHANGED')
        .length,
      uncertain: rejected.filter(isUncertainWrite).length,
      uncertainMessages: rejected.filter(isUncertainMessage).length,
      repeatedMessages: heard.length - new Set(heard).size,
    },
  }
}
