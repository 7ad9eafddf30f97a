import { atMostOf, type Check, type Evidence } from './evidence.js'
import { accountFor, lostWrites } from './lost-writes.js'

/**
 * Acknowledged writes that are gone. Redis replicates asynchronously, so a crash may lose the last few; a planned
 * failover need not lose any.
 */
export const ackedSet = (evidence: Evidence, maxLost: number): Check => {
  const lost = lostWrites(evidence).map(({ op, node }) => (node === undefined ? op.id : `${op.id} on ${node}`))
  return atMostOf('lost-writes', lost, maxLost)
}

/** Ids that nobody wrote: a fault of the harness, or of what it reads. */
export const nothingUnexpected = ({ history, final }: Evidence): Check =>
  atMostOf('unexpected-ids', accountFor(history, final).unexpected, 0)

/** Writes that the client said were not executed, and that were. */
export const nothingRefuted = ({ history, final }: Evidence): Check => {
  const refuted = accountFor(history, final).refuted.map((op) => op.id)
  return atMostOf('refuted-writes', refuted, 0)
}

/** Writes that were executed more than once. */
export const executedOnce = ({ history, final }: Evidence): Check =>
  atMostOf('repeated-writes', accountFor(history, final).repeated, 0)

/** Writes whose fate the client could not tell. */
export const uncertainAtMost = ({ history, final }: Evidence, max: number): Check => {
  const uncertain = accountFor(history, final).uncertain.map((op) => op.id)
  return atMostOf('uncertain-writes', uncertain, max)
}
