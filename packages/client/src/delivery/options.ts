import type { Clock } from '../base/clock.js'
import type { SwitchmasterError } from '../base/errors.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { Internals, Item, Sendable } from '../ioredis/internals.js'
import type { Failover, Resend } from '../options/types.js'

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
