import type { Clock } from '../base/clock.js'
import type { SwitchmasterError } from '../base/errors.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { Internals, Item, Sendable } from '../ioredis/internals.js'
import type { Failover, Resend } from '../options/types.js'

/**
 * What is known of a command that was in flight when its connection was lost. A `tracked` one may be sent again,
 * because the marker shows whether it was executed.
 */
export type Tracking = 'unsent' | 'tracked' | 'untracked'

/** Decides on late replies and lost connections for a client with `resend: 'once'`. */
export interface Tracker {
  /** `isRestUnexecuted` means that the server has executed no command to which it has not replied. */
  lost(isRestUnexecuted: boolean): (command: Sendable) => Tracking
  /** Whether the gate must go on holding a command that may have run. The tracker then rejects it at its own limit. */
  keepsWaiting(command: Sendable): boolean
  /** The single command with this promise, if it is in ioredis' queue and has not been sent. */
  findUnsent(reply: Promise<unknown>): Sendable | undefined
}

export interface DeliveryOptions {
  readonly redis: Internals
  readonly connector: TopologyConnector
  readonly failover: Failover
  readonly resend: Resend
  readonly clock: Clock
  /** ioredis' own way of sending, past the gate. */
  readonly send: (command: Sendable, stream: unknown) => unknown
  /** ioredis' own way of handling an error reply. */
  readonly fail: (error: Error, item: Item) => void
  /** Since when the first command in flight has been the first. */
  readonly waitedMs: (command: Sendable) => number
  /** How late this process may be in reading what the sentinels have sent, for example after a stall. */
  readonly behindMs: () => number
  /** Tells the program of a command that is given up, and its name: perhaps nobody waits for the answer. */
  readonly tellRejected: (error: SwitchmasterError, name: string) => void
}
