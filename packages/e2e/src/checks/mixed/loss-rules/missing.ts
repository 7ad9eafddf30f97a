import type { Call } from '../../../recording/format.js'
import { type Acknowledged, isAcknowledged, type Recording } from '../../../recording/read.js'
import { countElements, executionsIn } from '../executions.js'

/** The element that a pop has returned, if any. */
export const poppedBy = ({ traffic, settled }: Call): string | undefined => {
  if (settled.how !== 'acknowledged' || settled.answer === null) return undefined
  if (traffic === 'blpop') return (settled.answer as readonly string[])[1]
  return traffic === 'brpoplpush' ? String(settled.answer) : undefined
}

/** Whether a call has ended after its process began to stop. */
export const isAfterStop = ({ reports }: Recording, { settled }: Call): boolean =>
  'at' in settled && settled.at >= (reports.find((report) => report.kind === 'closed')?.issuedAt ?? Infinity)

/** A stopping worker gets its job before the pop is confirmed. The reply bypasses ioredis, so its server is not recorded. */
export const isLastPop = (recording: Recording, call: Call): boolean =>
  poppedBy(call) !== undefined && isAfterStop(recording, call)

/** Pops that a failover has undone: an element was returned more often than the final data shows it removed. */
const undonePops = ({ run, calls, final }: Recording): readonly Acknowledged[] => {
  const elements = countElements(final.contents)
  const countIn = (key: string, element: string): number => elements.get(key)?.get(element) ?? 0
  const removals = (key: string, element: string): number => {
    if (key === 'moved') return countIn('arrived', element)
    // Earlier versions kept no list `offered`.
    return (run.cluster === undefined ? 1 : countIn('offered', element)) - countIn('taken', element)
  }
  return [...Map.groupBy(calls.filter(isAcknowledged), poppedBy)].flatMap(([element, pops]) =>
    element === undefined ? [] : pops.slice(0, Math.max(0, pops.length - removals(pops[0]?.key ?? '', element))),
  )
}

/** The acknowledged writes that the final master lacks, including `durable()` writes, queue pushes and pops. */
export const missingWrites = (recording: Recording): readonly Acknowledged[] => {
  const executions = executionsIn(recording)
  const missing = recording.calls.filter(isAcknowledged).filter((call) => executions(call) === 0)
  return [...missing, ...undonePops(recording)]
}

/**
 * The pushes of queue elements that BLPOP removed and no consumer received. A pop that was rejected as uncertain has told
 * the application so, and accounts for one element that was pushed before it settled.
 */
export const droppedElements = (recording: Recording): readonly Acknowledged[] => {
  const { calls, final } = recording
  const executions = executionsIn(recording)
  const accounted = new Set([...calls.map(poppedBy), ...(final.contents.taken ?? [])])
  const uncertainAt = calls.flatMap(({ traffic, settled }) =>
    traffic === 'blpop' && settled.how === 'rejected' && settled.outcome !== 'not-executed' ? [settled.at] : [],
  )
  return calls.filter(isAcknowledged).filter((call) => {
    if (call.traffic !== 'queue' || call.key !== 'taken' || !executions(call) || accounted.has(call.value)) return false
    const index = uncertainAt.findIndex((at) => at >= call.issuedAt)
    if (index >= 0) uncertainAt.splice(index, 1)
    return index < 0
  })
}

/** Names a write in a failure. */
export const describeWrite = ({ traffic, id, settled }: Acknowledged): string =>
  `${traffic} ${id}, acknowledged by ${settled.server}`

/** Whether a call was outstanding at some time in a range. The server executed it between its issue and its reply. */
export const overlaps = ({ issuedAt, settled }: Acknowledged, from: number, until: number): boolean =>
  issuedAt <= until && settled.at >= from
