import type { Pace } from '../base/clock.js'
import { unlessAborted } from '../base/unless-aborted.js'
import { within } from '../base/within.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { Session } from '../session/session.js'

/** How long a connection may take to be reset. A healthy server needs one round trip. */
const RESET_MS = 250

/** What a pool looks at to tell whether the next borrower can have a connection. */
export interface Pooled {
  readonly redis: Adapter
  readonly session: Session
  readonly connector: TopologyConnector | undefined
}

/** What becomes of a connection that is given back. A command's name means that it is kept if that command cleans it up. */
export type Handback = 'keep' | 'replace' | 'discard' | 'unwatch' | 'ping'

/** Whether the connection is ready, and leads to the right node. */
export const isFit = ({ redis, connector }: Pooled): boolean =>
  redis.status === 'ready' && (connector === undefined || connector.leadsTo === 'right')

/** `isAbandoned` means that the callback was given up while it ran, and may still use the connection. */
export const judgeReturn = ({ redis, session }: Pooled, isAbandoned: boolean): Handback => {
  if (isAbandoned || !session.isOpen || session.isSubscribed || session.isAltered) return 'replace'
  // DISCARD ends a WATCH as well.
  if (session.isInMulti) return 'discard'
  if (session.transactions.isUnderWay || session.isWatchedOnServer) return 'unwatch'
  return redis.queues.has('in-flight') || session.isBlocked ? 'ping' : 'keep'
}

/** Resolves with whether the command that `send` issues succeeds in time. */
export const undo = ({ clock, withLatency }: Pace, send: () => Promise<unknown>): Promise<boolean> =>
  within({ clock, ms: withLatency(RESET_MS) }, (signal) => unlessAborted(send(), signal)).then(
    () => true,
    () => false,
  )
