import type { FieldEvidence, Incident, Round } from '../record.js'
import { type Check, observedIn, quietPartOf, TESTED, tally } from './check.js'

/**
 * A large value keeps the replicas behind for seconds. A durable client then asks the master on a temporary connection
 * whether they are resyncing. A lost data connection is older than the round, so it is not taken for one.
 */
const isTemporary = ({ rounds, isDurable }: FieldEvidence, round: Round, { at, openedAt }: Incident): boolean =>
  isDurable && round !== rounds[0] && openedAt !== undefined && openedAt > round.from && at < round.quietFrom

/** Without a fault, no connection closes, no `error` is emitted and no warning is logged. */
export const quiet: Check = (evidence, round) =>
  TESTED.flatMap((role) => {
    const period = round.fault === 'none' ? round : quietPartOf(round)
    const texts = observedIn(evidence.observations[role], 'incident', period)
      .filter((incident) => !isTemporary(evidence, round, incident))
      .map(({ what, detail }) => `${what} (${detail})`)
    return texts.length === 0 ? [] : [`${role}: without a fault, ${tally(texts)}`]
  })
