import type { Load } from '../plan/fault.js'
import type { ClientOptions } from '../record.js'

/**
 * What the client's process is started with, as JSON in its only argument. The sentinels and passwords are in its
 * environment, as in a pod; a changed password is read from `REDIS_PASSWORD_FILE` and needs no order.
 */
export interface ClientSettings {
  /** The file that it writes its history to. */
  readonly history: string
  readonly options: ClientOptions
}

/** A line on its standard input. */
export type Order =
  /** Begins all kinds of traffic. */
  | { readonly order: 'start' }
  /** Computes for so long, without looking at a socket. */
  | { readonly order: 'block'; readonly ms: number }
  | { readonly order: 'load'; readonly load: Load }
  /** `to`: the replica's address; the client's choice without it. */
  | { readonly order: 'switchover'; readonly timeoutMs: number; readonly to?: string }
  /** Ends the traffic, closes everything; the process then has to end by itself. */
  | { readonly order: 'stop' }

/** A line on its standard output. */
export type Word =
  /** Every kind of traffic has been acknowledged once. */
  | { readonly word: 'started' }
  /** A switchover has been settled; the history has its result. */
  | { readonly word: 'switched' }
  /** `close()` has resolved and the history is written: whatever keeps the process from ending is left behind. */
  | { readonly word: 'closed' }
