import type { Clock } from '../base/clock.js'
import { promotionPending, withOutcome } from '../delivery/errors.js'
import type { Ledger } from '../delivery/ledger.js'
import { membershipOf } from '../delivery/transactions/transaction.js'
import { notAcknowledging, notReached } from '../durable/errors.js'
import type { Acknowledgements } from './acknowledgements.js'
import type { Backlog } from './backlog.js'
import { type Entry, isWrite } from './entry.js'
import { undecidedInTime } from './errors.js'
import { obstacleOf } from './outcome.js'

/** How long a refused write waits for its next attempt, and how often the limits are checked. */
export const RETRY_MS = 20

export interface Limits {
  /** For a write that may have been executed, and for every write of a durable client. */
  readonly doubtMs: number
  /** For the other writes. */
  readonly waitMs: number
}

export interface ObstaclesParts {
  readonly clock: Clock
  readonly limits: Limits
  readonly ledger: Ledger
  readonly backlog: Backlog
  readonly acknowledgements: Acknowledgements
  readonly reject: (entry: Entry, error: Error) => void
  /** Makes the error for a marker that the user may not use. */
  readonly forbidden: (cause: Error) => Error
}

/** Follows what keeps the writes of one connection waiting, and rejects those that have waited for too long. */
export class Obstacles {
  /** Whether the server has said that it is not the master. */
  hasMoved = false
  readonly #parts: ObstaclesParts
  #refusal: { readonly error: Error; readonly since: number; readonly at: number } | undefined
  #failoverSince: number | undefined

  constructor(parts: ObstaclesParts) {
    this.#parts = parts
  }

  get mayWrite(): boolean {
    if (this.#failoverSince !== undefined) return false
    return this.#refusal === undefined || this.#parts.clock.now() - this.#refusal.at >= RETRY_MS
  }

  /** While the master is being replaced, a reply does not show that the next master has the write. */
  setFailingOver(isFailingOver: boolean): void {
    this.#failoverSince = isFailingOver ? (this.#failoverSince ?? this.#parts.clock.now()) : undefined
  }

  accepted(): void {
    this.#refusal = undefined
  }

  /** Nothing is being retried, so what the server has said last may be out of date by the next attempt. */
  forget(): void {
    this.#refusal = undefined
    this.#parts.acknowledgements.shortage = undefined
  }

  refused(error: Error): void {
    const { clock, backlog, reject, forbidden } = this.#parts
    const obstacle = obstacleOf(error)
    const at = clock.now()
    this.hasMoved ||= obstacle === 'moved'
    if (obstacle === 'moved' || obstacle === 'not-now') {
      this.#refusal = { error, since: this.#refusal?.since ?? at, at }
      return
    }
    this.#refusal = undefined
    const failure = obstacle === 'forbidden' ? forbidden(error) : error
    for (const entry of backlog) {
      if (entry.hasReply || entry.isSent) continue
      if (!isWrite(entry)) entry.doubt = undefined
      else if (obstacle === 'full' && !entry.doubt) entry.needsNoMarker = true
      else reject(entry, withOutcome(failure, this.#mayHaveRun(entry)))
    }
  }

  /** Rejects the writes whose limit has passed. The time runs only while something is known to be in their way. */
  expire(releasable: number): void {
    const { clock, backlog, limits, acknowledgements, reject } = this.#parts
    const { shortage } = acknowledgements
    if (!shortage && !this.#refusal && this.#failoverSince === undefined) return
    const now = clock.now()
    const since = Math.min(shortage?.since ?? now, this.#refusal?.since ?? now, this.#failoverSince ?? now)
    const shortest = Math.min(limits.doubtMs, limits.waitMs)
    for (const entry of backlog) {
      const waited = now - Math.max(since, entry.since)
      if (waited < shortest) return
      if (!isWrite(entry) || (entry.hasReply ? entry.ticket <= releasable : entry.isSent)) continue
      const mayHaveRun = this.#mayHaveRun(entry)
      if (waited >= (mayHaveRun ? limits.doubtMs : limits.waitMs)) reject(entry, this.#errorFor(entry, mayHaveRun))
    }
  }

  #mayHaveRun({ command, hasReply }: Entry): boolean {
    return hasReply || this.#parts.ledger.mayHaveRun(membershipOf(command)?.transaction.end ?? command)
  }

  #errorFor({ command, hasReply }: Entry, mayHaveRun: boolean): Error {
    const { limits, acknowledgements } = this.#parts
    const { shortage } = acknowledgements
    const refusal = this.#refusal?.error
    if (hasReply && shortage) return notReached(shortage.required, limits.doubtMs, shortage.reached)
    if (mayHaveRun) return undecidedInTime(command.name, limits.doubtMs, refusal)
    if (shortage) return notAcknowledging(shortage.required, shortage.reached, limits.waitMs)
    return refusal ? withOutcome(refusal, false) : promotionPending()
  }
}
