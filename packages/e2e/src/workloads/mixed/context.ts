import type { Pool, Redis } from '@switchmaster/client'
import type { Durability, ReceivedMessage } from '../../recording/format.js'
import type { Ledger } from './ledger.js'

/** The client and the ledger that all workers share. */
export interface WorkerContext {
  readonly redis: Redis
  readonly ledger: Ledger
  /** The channel of the numbered messages. */
  readonly channel: string
  /** The steady traffic begins no new round while this has an entry. */
  readonly pauses: Set<object>
  /** A connection of its own, for what blocks or subscribes. Closed with the others. */
  open(): Redis
  hear(message: Omit<ReceivedMessage, 'kind' | 'at'>): void
}

/** Adds what plain ioredis does not have. */
export interface SwitchmasterWorkerContext extends WorkerContext {
  readonly pool: Pool
  /** What the `durable()` writes ask for. */
  readonly durability: Durability
}

/** One kind of traffic: `begin` gives what is done over and over, with a rest of `restMs` after each time. */
export interface Worker<Needs extends WorkerContext = WorkerContext> {
  readonly restMs: number
  /** How many of them there are. */
  readonly count: number
  /** The next round does not wait for the replies to this one. */
  readonly isOpenLoop?: boolean
  readonly begin: (context: Needs, worker: number) => () => Promise<unknown>
}
