import { type Check, observedIn, quietPartOf, TESTED, tally } from './check.js'

/** Without a fault, no connection closes, no `error` is emitted and no warning is logged. */
export const quiet: Check = ({ observations }, round) =>
  TESTED.flatMap((role) => {
    const incidents = observedIn(observations[role], 'incident', round.fault === 'none' ? round : quietPartOf(round))
    const texts = incidents.map(({ what, detail }) => `${what} (${detail})`)
    return texts.length === 0 ? [] : [`${role}: without a fault, ${tally(texts)}`]
  })
