import type { Address } from '../base/address.js'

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

/** The event `writes-lost` of a client, and the message on the channel `switchmaster:writes-lost`. */
export interface WritesLostEvent {
  /** The master name, as configured in Sentinel. */
  readonly masterName: string
  /** The new master lacks at least this many of this client's acknowledged writes. */
  readonly atLeast: number
  /** It lacks at most this many. Never 0. */
  readonly atMost: number
  /** The previous master. After a restart it equals `to`. */
  readonly from: Address
  readonly to: Address
  /** The writes were acknowledged between `since` and `until`, which are `Date.now()` values. */
  readonly since: number
  readonly until: number
  /** With `failover.journal`: the writes in order. There are fewer than `atMost` if the journal has dropped the oldest. */
  readonly commands: readonly LostCommand[] | undefined
}
