import { sameAddress } from '../base/address.js'
import { isExact, lineageOf, sharedBy } from '../replication/lineage.js'
import { FLUSH_MS, type Milestone } from '../replication/sample-log.js'
import { hasParent, type Sighting } from '../server/sightings.js'
import type { Evidence } from './bounds.js'
import type { LossReason } from './report.js'

/** What the samples of a master have shown. */
export interface Past {
  readonly master: Sighting
  /** It was still running at this time. */
  readonly seenAt: number
  /** The last known size of its append-only file; `undefined` without one. */
  readonly aofBytes: number | undefined
  /** The last point that all of its replicas have had the time to store. */
  readonly everywhere: Milestone | undefined
}

/** What the process knows about the current master. */
export interface Present {
  readonly master: Sighting
  /** It has been the master since this time at the latest. */
  readonly masterSince: number
  readonly sightings: readonly Sighting[]
}

export interface Comparison {
  readonly evidence: Evidence
  readonly reason: LossReason
}

/** Collects the evidence on the writes of a past master, besides a marker. */
export const compare = (past: Past, { master, masterSince, sightings }: Present): Comparison => {
  const { runId, replication } = master
  const shared = sharedBy(lineageOf(sightings), past.master.replication.history, replication.history)
  if (isExact(shared)) return { evidence: { shared }, reason: 'replication-offset' }

  // The first sighting of a restarted master precedes the writes of this process.
  const { persistence } =
    sightings.find((one) => one.runId === runId && one.replication.role === 'master' && one.persistence) ?? master
  const isSameNode = sameAddress(past.master.address, master.address)
  const isRestart = isSameNode && past.master.runId !== runId && !hasParent(replication)
  if (isRestart && persistence?.hasLoadedKeys === false)
    return { evidence: { shared: { least: -1, most: -1 } }, reason: 'empty-restart' }

  /** Other clients may have written to a master that has lost its file, so a size above 0 is not enough. */
  const hasKeptAof = (bytesBefore: number | undefined): boolean =>
    bytesBefore !== undefined &&
    persistence?.aofBytes !== undefined &&
    (persistence.hasLoadedKeys ?? persistence.aofBytes >= bytesBefore / 2)
  // A node that was a replica in between has given up its own data.
  const isReloaded = isRestart && masterSince <= past.seenAt && hasKeptAof(past.aofBytes)
  const { offset, aofBytes } = past.everywhere ?? {
    offset: past.master.replication.offset,
    aofBytes: past.master.persistence?.aofBytes,
  }
  // A master that started empty would have begun with the offset 0.
  const isIntact = hasKeptAof(aofBytes) || (hasParent(replication) && replication.formerEnd > offset)
  return {
    evidence: {
      shared,
      lostSince: isSameNode ? undefined : masterSince,
      storedBy: isReloaded ? past.seenAt - FLUSH_MS : undefined,
      everywhereUpTo: isIntact ? (past.everywhere?.offset ?? -1) : undefined,
    },
    reason: isReloaded ? 'restart' : 'unknown-history',
  }
}
