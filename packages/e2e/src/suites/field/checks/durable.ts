import type { Operation, Round } from '../record.js'
import { observedIn, type RoundCheck, TESTED, tally } from './check.js'

/** The documented rejections after a lost connection, by kind of traffic. */
const UNAVOIDABLE: Readonly<Record<string, readonly string[]>> = {
  // A blocking pop that had to wait runs outside a batch, so neither its reply nor its outcome is always known.
  xreadgroup: ['REPLY_LOST', 'UNCERTAIN_WRITE'],
  // The subscribers of a lost master may have received the message.
  publish: ['UNCERTAIN_WRITE'],
}

const isUnavoidable = ({ fault, quietFrom }: Round, { at, traffic, error }: Operation): boolean =>
  fault === 'unplanned' && at < quietFrom && UNAVOIDABLE[traffic]?.includes(String(error)) === true

/**
 * Every event ends within a durable client's limit, so it only delays commands. The explorer's judge cannot require this,
 * because it excuses a timeout before the cluster's last recovery, and does not see all of the traffic.
 */
export const durable: RoundCheck = ({ observations, isDurable }, round) =>
  (isDurable ? TESTED : []).flatMap((role) => {
    const rejected = observedIn(observations[role], 'operation', round)
      .filter((operation) => operation.error !== undefined && !isUnavoidable(round, operation))
      .map(({ traffic, error }) => `${traffic} (${error})`)
    return rejected.length === 0 ? [] : [`${role}: rejected ${tally(rejected)}`]
  })
