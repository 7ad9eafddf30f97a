import type { Acknowledged, Recording } from '../../../recording/read.js'
import { nodeAt } from '../notifications.js'
import { failoversIn } from './failovers.js'
import type { LossWindow } from './limits.js'
import { describeWrite, overlaps } from './missing.js'
import { isDuring, outagesIn } from './outages.js'

export const isWithin = (
  recording: Recording,
  call: Acknowledged,
  { node, from, until, lastReplyAt = Infinity }: LossWindow,
): boolean =>
  overlaps(call, from, until) && call.settled.at <= lastReplyAt && nodeAt(recording, call.settled.server) === node

/** Rules 3 and 4: each missing write lies in a loss window of the node that acknowledged it. A healthy cluster has none. */
export const outsideWindows = (
  recording: Recording,
  missing: readonly Acknowledged[],
  windows: readonly LossWindow[],
): readonly string[] =>
  missing.flatMap((call) => {
    if (windows.some((window) => isWithin(recording, call, window))) return []
    const why = windows.length === 0 ? 'although no fault permits a loss' : 'outside the loss window of every fault'
    return [`lost: ${describeWrite(call)}, ${why}`]
  })

/** Rule 5: a retried BLPOP can drop an element, but only if a fault has broken its connection or its master. */
export const droppedWithoutFault = (
  recording: Recording,
  dropped: readonly Acknowledged[],
  windows: readonly LossWindow[],
): readonly string[] => {
  const outages = outagesIn(recording)
  return dropped.flatMap((push) => {
    const node = nodeAt(recording, push.settled.server)
    // The consumer waits for each element, so the pop in flight or the next one took it.
    const next = recording.calls.find(({ traffic, issuedAt }) => traffic === 'blpop' && issuedAt > push.settled.at)
    const until = next !== undefined && 'at' in next.settled ? next.settled.at : Infinity
    const isBroken = outages.some(
      (outage) =>
        outage.on.every((name) => name === node || name === 'client') && isDuring(outage, push.issuedAt, until),
    )
    const isInWindow = windows.some((window) => window.from <= until && window.until >= push.issuedAt)
    return isBroken || isInWindow ? [] : [`lost: queue element ${push.value} was popped, but no consumer received it`]
  })
}

/** Why a schedule of the class `healthy` did not test a failover on a healthy cluster, according to the servers' logs. */
export const unmetPreconditions = (recording: Recording, windows: readonly LossWindow[]): readonly string[] => {
  if (recording.run.class !== 'healthy') return []
  const unmet = [
    ...(failoversIn(recording).length === 0 ? ['no failover took place'] : []),
    ...outagesIn(recording).map(({ type, on }) => `${type} of ${on.join(' and ')}`),
    ...windows.map(({ cause }) => cause),
  ]
  return [...new Set(unmet)]
}
