import type { Call } from '../../../recording/format.js'
import { type Acknowledged, isAcknowledged, type Recording, type Rule } from '../../../recording/read.js'
import { failoversIn } from '../loss-rules/failovers.js'
import { ANNOUNCEMENT_MS } from '../loss-rules/limits.js'
import { isLastPop } from '../loss-rules/missing.js'
import { nodeAt } from '../notifications.js'

/** A wait that has timed out says only that nothing was delivered, and a message leaves nothing in the data. */
const showsData = ({ traffic, value, settled }: Acknowledged): boolean =>
  traffic === 'read' || (traffic !== 'publish' && (value !== '' || settled.answer !== null))

/** Once a promotion has had the time to become known, the old master answers no new read or write, until it is promoted again. */
export const replacedMaster: Rule = (recording) => {
  if (recording.run.client.failover.isolation === 'serve') return []
  // Only INFO tells a master whose replicas have left it from one whose sentinels are down.
  const checksReads = recording.run.cluster?.denies !== 'info-and-role'
  const failovers = failoversIn(recording)
  const raised = recording.evidence.filter((line) => line.kind === 'played').filter(({ type }) => type === 'raise')
  return failovers.flatMap(({ master, selectedAt, promoted, adoptedAt }) => {
    if (promoted === undefined) return []
    const from = Math.max(promoted.at + ANNOUNCEMENT_MS, adoptedAt)
    const promotions = [
      ...failovers.filter(({ candidate }) => candidate === master).map((next) => next.selectedAt),
      ...raised.filter(({ on }) => on.includes(master)).map(({ at }) => at),
    ]
    const until = Math.min(...promotions.filter((at) => at > selectedAt))
    return recording.calls
      .filter(isAcknowledged)
      .filter(showsData)
      .filter((call) => !isLastPop(recording, call) && (checksReads || call.traffic !== 'read'))
      .filter(({ issuedAt, settled }) => issuedAt > from && settled.at < until)
      .filter(({ settled }) => nodeAt(recording, settled.server) === master)
      .map(
        ({ traffic, id, issuedAt }) =>
          `replaced master: ${master} answered ${traffic} ${id}, issued ${Math.round(issuedAt - promoted.at)} ms after the promotion`,
      )
  })
}

/** How many masters were replaced between the issue of a call and its end. */
export const replacedDuring = (recording: Recording, { issuedAt, settled }: Call): number =>
  failoversIn(recording).filter(
    ({ promoted, selectedAt }) => promoted && issuedAt < selectedAt && !('at' in settled && settled.at < selectedAt),
  ).length

/** A slow script is sent again at most once, so it takes down at most two masters. */
export const stalledMasters: Rule = (recording) =>
  recording.calls
    .filter(({ key }) => key === 'slow')
    .flatMap((call) => {
      const count = replacedDuring(recording, call)
      return count > 2 ? [`the slow script ${call.id} stalled ${count} masters in turn`] : []
    })
