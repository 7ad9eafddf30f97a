import type { Clock } from '../base/clock.js'
import type { SwitchmasterError } from '../base/errors.js'
import type { Reading } from '../base/reading.js'
import type { WaitFacts } from '../base/wait-reason.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { Item, Sendable } from '../ioredis/command.js'
import type { Failover, Resend } from '../options/types.js'
import type { Session } from '../session/session.js'
import type { Size } from './held-limit.js'

/**
 * What is known of a command that was in flight when its connection was lost. A `tracked` one may be sent again,
 * because the policy can find out whether it was executed. An `executed` one is untracked, and the policy has withheld its reply.
 */
export type Tracking = 'unsent' | 'tracked' | 'untracked' | 'executed'

/** How a connection has ended. */
export interface Departure {
  /** The client was leaving it, or knew that a failover was under way. */
  readonly isPlanned: boolean
  /** Another node had become the master. */
  readonly isReplaced: boolean
  /** The replaced master has closed it in an orderly way without another reply: it had executed nothing more. */
  readonly isRestUnexecuted: boolean
}

export type PolicyWaitFacts = Pick<WaitFacts, 'hold' | 'refusal' | 'shortage' | 'isConfirming'>

/** How a client finds out whether a command without a trustworthy reply was executed. */
export interface RetryPolicy {
  /** Whether a reply that reaches delivery can stem from a replaced master, or from a second execution. */
  readonly hasDoubtfulReplies: boolean
  /** Whether a transaction without its EXEC starts over after every lost connection, and not only in a planned failover. */
  readonly resumesTransactions: boolean
  /** Whether the policy sends the suspects of `suspects.ts` one at a time by itself. */
  readonly isolatesSuspects?: boolean
  /** Defined if writes are never sent without a lease. Each waits for it for this long, and then rejects with the error. */
  readonly leaseLimit?: { readonly ms: number; error(): SwitchmasterError } | undefined
  /** A connection is ready, and nothing has been sent on it since the handshake. */
  connected(): void
  lost(departure: Departure): (command: Sendable) => Tracking
  /** The commands in flight to which the server has replied, and whose replies are being withheld. */
  answered?(): readonly Sendable[]
  /** The client has ended, and the commands that still wait are about to be rejected. */
  ending?(): void
  /** Prepares a queued command to follow those that a lost connection has left behind. */
  requeue(item: Item): Item
  /** Whether the gate must go on holding a command that may have run. The policy then rejects it at its own limit. */
  keepsWaiting(command: Sendable): boolean
  /** The command with this promise, if it is in ioredis' queue and has not been sent. */
  findUnsent(reply: Promise<unknown>): Sendable | undefined
  /** Frees what the settled commands in ioredis' queue occupy. Only a policy that writes to the socket itself has it. */
  sweep?(): void
  /** Whether a message is unanswered that the policy would have to reject if the connection were dropped now. */
  awaitsMessage?(): boolean
  /** How much of what such a policy has taken over counts toward the limit on held commands. */
  heldSize?(): Size | undefined
  /** What keeps the commands waiting that such a policy has taken over. */
  waitFacts?(): PolicyWaitFacts | undefined
}

/** The default policy finds out nothing, so each command's own nature and the option `resend` decide. */
export const UNTRACKED: RetryPolicy = {
  hasDoubtfulReplies: true,
  resumesTransactions: false,
  connected: () => {},
  lost: () => () => 'untracked',
  requeue: (item) => item,
  keepsWaiting: () => false,
  findUnsent: () => undefined,
}

/** What a client with subscriptions does besides when it moves to another connection. */
export interface SubscriberMove {
  /** The connection to a replaced master that still responds is about to be closed. This may detach it from the client. */
  leave(unanswered: readonly Item[]): Promise<void>
  /** The next connection has all subscriptions. */
  resubscribed(): void
}

/** What all parts of one client's delivery share. */
export interface DeliveryOptions {
  readonly redis: Adapter
  readonly session: Session
  readonly connector: TopologyConnector
  readonly policy: RetryPolicy
  readonly subscriberMove?: SubscriberMove
  readonly failover: Failover
  readonly resend: Resend
  readonly clock: Clock
  readonly reading: Pick<Reading, 'isRecent' | 'whenRecent' | 'unreadMs'>
  /** Whether the master had no replica in the latest sample of its offsets. */
  readonly isMasterAlone?: () => boolean
  /** For how long a command has been the first in flight. */
  readonly waitedMs: (command: Sendable) => number
}
