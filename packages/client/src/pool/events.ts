import type { ProtectionChangedEvent } from '../delivery/protection.js'
import type { PopUncertainEvent } from '../durable/uncertain-pop.js'
import type { WritesLostEvent } from '../loss/report.js'

/** A connection was not released within `borrowLimitMs`. */
export interface BorrowOverdueEvent {
  /** How long the connection has been in use, in milliseconds. */
  readonly heldMs: number
  /** The stack trace of the `use()` call. */
  readonly borrowedAt: string
}

/** The events of a pool, by name. */
export interface PoolEvents {
  /** Emitted once for each borrower that exceeds `borrowLimitMs`. */
  'borrow-overdue': (event: BorrowOverdueEvent) => void
  /** A connection emitted an error. It reconnects automatically. */
  error: (error: unknown) => void
  /** A new master lacks, or may lack, acknowledged writes of one of the pool's connections. */
  'writes-lost': (event: WritesLostEvent) => void
  /** The protection of writes has changed on one of the pool's connections. */
  'protection-changed': (event: ProtectionChangedEvent) => void
  /** A pop on one of the pool's connections may have taken an element that no caller received. */
  'pop-uncertain': (event: PopUncertainEvent) => void
}

/** A pool's counters. */
export interface PoolStats {
  readonly min: number
  readonly max: number
  /** All connections, including those being opened. */
  readonly size: number
  /** Idle connections. */
  readonly idle: number
  /** Connections in use, and those being reset after use. */
  readonly borrowed: number
  /** Callers waiting for a connection. */
  readonly waiting: number
  /** Connections opened since the pool was created. */
  readonly created: number
  /** Connections closed since the pool was created, for any reason. */
  readonly destroyed: number
  /** Closed connections that could not be reused, because they were dead or could not be reset. */
  readonly replaced: number
  /** Successful acquisitions. */
  readonly served: number
  /** Acquisitions that rejected with `POOL_TIMEOUT`. */
  readonly timeouts: number
  /** Acquisitions that rejected with `POOL_EXHAUSTED`. */
  readonly exhausted: number
  /** Borrowers that were reported as overdue. */
  readonly overdue: number
}
