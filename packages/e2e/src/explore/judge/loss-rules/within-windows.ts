import { nodeAt } from '../hearing.js'
import type { Acknowledged, Played } from '../played.js'
import { failoversIn } from './failovers.js'
import type { LossWindow } from './limits.js'
import { describeWrite, overlaps } from './missing.js'
import { isDuring, outagesIn } from './outages.js'

export const isWithin = (
  played: Played,
  call: Acknowledged,
  { node, from, until, lastReplyAt = Infinity }: LossWindow,
): boolean =>
  overlaps(call, from, until) && call.settled.at <= lastReplyAt && nodeAt(played, call.settled.server) === node

/** Rules 3 and 4: each missing write lies in a loss window of the node that acknowledged it. A healthy cluster has none. */
export const outsideWindows = (
  played: Played,
  missing: readonly Acknowledged[],
  windows: readonly LossWindow[],
): readonly string[] =>
  missing.flatMap((call) => {
    if (windows.some((window) => isWithin(played, call, window))) return []
    const why = windows.length === 0 ? 'although no fault permits a loss' : 'outside the loss window of every fault'
    return [`lost: ${describeWrite(call)}, ${why}`]
  })

/** Rule 5: a retried BLPOP can drop an element, but only if a fault has broken its connection or its master. */
export const droppedWithoutFault = (
  played: Played,
  dropped: readonly Acknowledged[],
  windows: readonly LossWindow[],
): readonly string[] => {
  const outages = outagesIn(played)
  return dropped.flatMap((push) => {
    const node = nodeAt(played, push.settled.server)
    // The consumer waits for each element, so the pop in flight or the next one took it.
    const next = played.calls.find(({ traffic, issuedAt }) => traffic === 'blpop' && issuedAt > push.settled.at)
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
export const unmetPreconditions = (played: Played, windows: readonly LossWindow[]): readonly string[] => {
  if (played.run.class !== 'healthy') return []
  const unmet = [
    ...(failoversIn(played).length === 0 ? ['no failover took place'] : []),
    ...outagesIn(played).map(({ type, on }) => `${type} of ${on.join(' and ')}`),
    ...windows.map(({ cause }) => cause),
  ]
  return [...new Set(unmet)]
}
