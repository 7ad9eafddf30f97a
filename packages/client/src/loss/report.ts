import type { Address } from '../base/address.js'
import type { ClientEventBase } from '../base/client-name.js'

/** A journaled write that is, or may be, missing on the new master. */
export interface LostCommand {
  readonly name: string
  /** The arguments as they were sent, including `keyPrefix`. */
  readonly args: readonly (string | Buffer)[]
  /** The database in which the command was executed. */
  readonly db: number
  /** `true` if the command counts toward `atLeast`. Otherwise the new master may have it. */
  readonly certain: boolean
  /** The commands of one MULTI/EXEC have the same number. */
  readonly transaction: number | undefined
}

/**
 * What the bounds of a report rest on.
 *
 * - `marker`: the marker of `resend: 'once'` or `durable`. The count is exact.
 * - `replication-offset`: the offset at which the new master's history parted from the old one's.
 * - `restart`: the master has restarted from its append-only file, which may lack the last writes.
 * - `empty-restart`: the master has restarted without data.
 * - `unknown-history`: the histories cannot be compared, so the loss can be far above `atLeast`.
 * - `unconfirmed-master`: the client was closed during a failover that could still be rolled back.
 */
export type LossReason = (typeof LOSS_REASONS)[number]

export const LOSS_REASONS = [
  'marker',
  'replication-offset',
  'restart',
  'empty-restart',
  'unknown-history',
  'unconfirmed-master',
] as const

/** The event `writes-lost` of a client, and the message on the channel `switchmaster:writes-lost`. */
export interface WritesLostEvent extends ClientEventBase {
  /** The new master lacks at least this many of this client's acknowledged writes. */
  readonly atLeast: number
  /** It lacks at most this many. Never 0. */
  readonly atMost: number
  /** This many certainly did not reach it. Unlike `atLeast`, it counts scripts and other commands that may have changed nothing. */
  readonly unreplicated: number
  readonly reason: LossReason
  /** The previous master. After a restart it equals `to`. */
  readonly from: Address
  readonly to: Address
  /** The writes were acknowledged between `since` and `until`, which are `Date.now()` values. */
  readonly since: number
  readonly until: number
  /** With `failover.journal`: the writes in order. There are fewer than `atMost` if the journal has dropped the oldest. */
  readonly commands: readonly LostCommand[] | undefined
}
