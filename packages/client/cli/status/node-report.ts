import type { Address } from '#library/base/address.js'
import type { Progress } from '../cluster/progress.js'

/** A data node: what it says itself, and what the sentinels say where it says nothing. */
export interface NodeReport extends Address {
  /**
   * `unlinked`: a replica that is not connected to its master. `other-role`: a master that calls itself a replica, or the
   * reverse, as the former master does for some ten seconds after a failover.
   */
  readonly state: 'up' | 'unlinked' | 'other-role' | 'unreachable'
  /** `master` or `slave`, by its own word; `null` where it does not answer. */
  readonly role: string | null
  readonly runId: string | null
  readonly version: string | null
  /** Bytes of the replication stream that it has. */
  readonly offset: number | null
  /** Bytes behind the master; `null` for the master itself, and where one of the two did not say. */
  readonly lag: number | null
  /** `replica-priority`, as the sentinels know it; `null` for the master, which does not tell. */
  readonly priority: number | null
  /** For how many milliseconds a sentinel has held it to be down, or its link has been down; `null` where neither is. */
  readonly downMs: number | null
  readonly problem: string | null
  readonly progress: Progress | null
}
