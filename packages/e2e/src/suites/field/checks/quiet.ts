import type { FieldEvidence, Incident, Round } from '../record.js'
import { isBlockedWarning, mayBlockWrites } from './blocked.js'
import { observedIn, quietPartOf, type RoundCheck, TESTED, tally } from './check.js'

/**
 * A large value keeps the replicas behind for seconds. A durable client then asks the master on a temporary connection
 * whether they are resyncing, and BullMQ disconnects a blocking pop whose reply is overdue. A lost data connection is
 * older than the round and was not disconnected, so it is not taken for either.
 */
const isDueToLag = ({ rounds, isDurable }: FieldEvidence, round: Round, incident: Incident): boolean => {
  const { at, openedAt = -Infinity, isRequested = false } = incident
  return isDurable && round !== rounds[0] && at < round.quietFrom && (openedAt > round.from || isRequested)
}

/** Without a fault, no connection closes, no `error` is emitted, no warning is logged and the lease holds no write. */
export const quiet: RoundCheck = (evidence, round) =>
  TESTED.flatMap((role) => {
    const period = round.fault === 'none' ? round : quietPartOf(round)
    const texts = observedIn(evidence.observations[role], 'incident', period)
      .filter((incident) => !isDueToLag(evidence, round, incident))
      // The check `blocked` compares these with the application's writes.
      .filter((incident) => !(mayBlockWrites(round) && isBlockedWarning(incident)))
      .map(({ what, detail }) => `${what} (${detail})`)
    return texts.length === 0 ? [] : [`${role}: without a fault, ${tally(texts)}`]
  })
