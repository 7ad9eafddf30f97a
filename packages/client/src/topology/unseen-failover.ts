import type { Address } from '../base/address.js'
import type { Contact } from '../sentinels/link.js'
import type { View } from './state.js'
import { namesAsMaster } from './views.js'

/** A failover goes on when its cause has ended. By this time, its leader has told the other sentinels of the promotion. */
export const SPREAD_MS = 3000

/** The sentinels can differ in `down-after`, so a long one is not relied on. */
const MAX_TRUST_MS = 2000

export interface FailoverEvidence {
  readonly master: Address | undefined
  readonly views: ReadonlyMap<string, View>
  readonly contactWith: (sentinel: string) => Contact | undefined
  /** So many sentinels that the others cannot start a failover. */
  readonly enough: number
  readonly downAfterMs: number
  /** When a sentinel was last known to suspect this master. */
  readonly suspectedAt: number
}

/** For how long a sentinel's word holds. A partition that begins right after it causes no failover before `down-after`. */
export const trustMs = (downAfterMs: number): number => Math.min(downAfterMs / 2, MAX_TRUST_MS)

/**
 * Whether sentinels that do not suspect the master show that no failover was under way at the time `at`. Only its leader
 * knows of one, so that takes all of them, or enough that have been undisturbed for longer than a failover stays unknown.
 */
export const rulesOutFailover = (evidence: FailoverEvidence, at: number): boolean => {
  const { master, views, contactWith, enough, downAfterMs, suspectedAt } = evidence
  let heard = 0
  let undisturbed = 0
  for (const [sentinel, view] of views) {
    const contact = namesAsMaster(view, master) ? contactWith(sentinel) : undefined
    if (contact === undefined || contact.until < at - trustMs(downAfterMs)) continue
    heard++
    if (contact.until >= Math.max(contact.since, suspectedAt) + SPREAD_MS) undisturbed++
  }
  return undisturbed >= enough || heard >= Math.max(enough, views.size)
}
