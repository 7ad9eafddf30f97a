import type { Address } from '../base/address.js'

/** A completed step of a switchover. `atMs` is the time since the call, in milliseconds. */
export type SwitchoverProgress = { readonly atMs: number } & SwitchoverStep

export type SwitchoverStep =
  /** Nothing speaks against it. `candidates` may become master: one, or several that are equally good. */
  | { readonly type: 'planned'; readonly from: Address; readonly candidates: readonly Address[] }
  /** The sentinel that will lead knows which replica to choose. */
  | { readonly type: 'steered'; readonly to: Address }
  /** The master holds writes back. */
  | { readonly type: 'paused' }
  /** The candidates have everything that was acknowledged. */
  | { readonly type: 'caught-up' }
  /** A sentinel has begun the failover: it cannot be given up any more. */
  | { readonly type: 'accepted'; readonly sentinel: string }
  /** The replica says that it is master. */
  | { readonly type: 'promoted'; readonly to: Address }
  /** The old master follows the new one, has disconnected its clients, and is no longer paused. */
  | { readonly type: 'released'; readonly pausedMs: number }
  /** A majority of the sentinels names the new master. */
  | { readonly type: 'confirmed' }
  /** It was given up; what had been changed is as it was before, except for `left`. */
  | { readonly type: 'undone'; readonly left: readonly string[] }

/** Receives, in words, what a switchover waits for. The wait lasts until the next step or another text. */
export type OnWait = (what: string) => void

/** The result of a switchover. */
export interface Switchover {
  readonly from: Address
  /** The new master. */
  readonly to: Address
  /** How long the old master paused writes, in milliseconds. */
  readonly pausedMs: number
  /** The total duration, in milliseconds. */
  readonly tookMs: number
  /**
   * Whether the old master is known to have paused writes without interruption. It is `false` if this process stalled
   * for longer than the pause. Acknowledged writes may then be missing on the new master, and the sentinels demote the
   * old one in about ten seconds.
   */
  readonly sealed: boolean
  /** Descriptions of settings that could not be restored and replicas that could not be repointed, because a server failed. */
  readonly left: readonly string[]
}
