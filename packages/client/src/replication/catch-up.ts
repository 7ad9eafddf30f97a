import { formatAddress } from '../base/address.js'
import type { ConnectedReplica } from '../server/replication.js'

/** A replica reports its offset once a second. */
const REPORT_MS = 1500

/** Its offset moves only when it has a whole command, so it gets the time that a link of 1 MB/s would take. */
const BYTES_PER_MS = 1000

/** Fewer bytes than this cannot explain why a replica is silent. */
const LEAST_LAG_BYTES = 65_536

/** What is known of the replicas that lack a write. */
export interface CatchUp {
  readonly offsets: ReadonlyMap<string, number>
  /** They count as making progress until this time. */
  readonly until: number
}

/** `before` is `undefined` at the first count that falls short. `behind` are the live replicas that lack `offset`. */
export const catchUpAfter = (
  before: CatchUp | undefined,
  behind: readonly ConnectedReplica[],
  offset: number,
  now: number,
): CatchUp => {
  const offsets = new Map(behind.map((replica) => [formatAddress(replica.address), replica.offset]))
  if (offsets.size === 0) return { offsets, until: now }
  const hasAdvanced = [...offsets].some(([replica, at]) => at > (before?.offsets.get(replica) ?? at))
  if (before && !hasAdvanced) return { offsets, until: before.until }
  const lagBytes = offset - Math.max(...offsets.values())
  if (!hasAdvanced && lagBytes < LEAST_LAG_BYTES) return { offsets, until: now }
  return { offsets, until: now + REPORT_MS + lagBytes / BYTES_PER_MS }
}
