// Each limit follows from a timer of Redis, Sentinel or the client. None of them is fitted to observed runs.

/** Replicas acknowledge once a second, so Redis itself cannot tell a shorter lag from none. */
export const REPLICATION_LAG_MS = 1000

/** Sentinel's timer runs at least every 100 ms, and promotes one tick after it has selected a replica. */
export const TICK_MS = 100

/** Sentinels exchange their configuration every 2 s. */
export const HELLO_MS = 2000

/** The leader reads the candidate's INFO within 1 s, and the other sentinels learn the result with its next hello. */
export const ANNOUNCEMENT_MS: number = 1000 + HELLO_MS

/** The default of `failover.confirmTimeoutMs`. */
export const CONFIRM_MS = 3000

/** The client keeps a recorded promotion for four more hellos, because no sentinel demotes a master sooner. */
export const RECORDED_MS: number = CONFIRM_MS + 4 * HELLO_MS

/** The client returns to the old master without evidence after this time at the earliest. */
export const ABANDONED_MS = 10_000

/** Outside a failover, Sentinel reads the role of a node every 10 s. */
export const INFO_PERIOD_MS = 10_000

/** The default of `failover.leaseMs`, plus 50 ms for the round trip of the last write and for late timers. */
export const LEASE_MS = 300

/** The default of `failover.leaseTimeoutMs`. */
export const LEASE_TIMEOUT_MS = 15_000

/** The client's longest reconnection backoff for a sentinel, plus the attempt itself. */
export const RECONNECT_MS = 6000

const seconds = (ms: number): string => `${ms / 1000} s`

/** The loss window of each fault, as docs/without-durable-writes.md#worst-cases states it. A test compares the two. */
export const STATED_WINDOWS: Readonly<Record<Cause, string>> = {
  'master crash': `The last ${seconds(REPLICATION_LAG_MS)} before the crash`,
  'master restart without persistence': 'All data',
  'master freeze or partition': `From ${seconds(REPLICATION_LAG_MS)} before the fault until it ends`,
  'client isolated with the master': `From ${seconds(REPLICATION_LAG_MS)} before the fault until ${LEASE_MS} ms after the first write in it`,
  'client reconnecting to the sentinels': `Until it has reconnected to the sentinels, up to ${seconds(RECONNECT_MS)} after the fault ends`,
  'stale replica promoted': `From the replica's last sync until ${TICK_MS} ms after Sentinel selects it`,
  'leader not heard': `Up to ${seconds(ANNOUNCEMENT_MS)} after the promotion`,
  'promotion interrupted': `The first ${seconds(CONFIRM_MS)} on the new master, or ${seconds(RECORDED_MS)} if the leader had recorded the promotion`,
  'leader unreachable': `From ${seconds(ABANDONED_MS)} after the fault until the leader returns`,
  'overlapping failovers': `From the first failover until \`failover-timeout\` plus ${seconds(INFO_PERIOD_MS)} after the second`,
}

export type Cause =
  | 'master crash'
  | 'master restart without persistence'
  | 'master freeze or partition'
  | 'client isolated with the master'
  | 'client reconnecting to the sentinels'
  | 'stale replica promoted'
  | 'leader not heard'
  | 'promotion interrupted'
  | 'leader unreachable'
  | 'overlapping failovers'

/** A time in which the writes that one node acknowledged may be lost. */
export interface LossWindow {
  readonly cause: Cause
  readonly node: string
  readonly from: number
  readonly until: number
  /** A write that was acknowledged later is outside the window, even if it was issued in it. */
  readonly lastReplyAt?: number
}
