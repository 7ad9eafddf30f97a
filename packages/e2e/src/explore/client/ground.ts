import type { Pool, Redis } from '@switchmaster/client'
import type { Durability, Message } from '../record.js'
import type { Ledger } from './ledger.js'

/** What the kinds of traffic have in common. */
export interface Ground {
  readonly redis: Redis
  readonly pool: Pool
  readonly ledger: Ledger
  /** What the `durable()` writes ask for. */
  readonly durability: Durability
  /** The steady traffic begins no new round while this has an entry. */
  readonly pauses: Set<object>
  /** A connection of its own, for what blocks or subscribes. Closed with the others. */
  open(): Redis
  hear(message: Omit<Message, 'kind' | 'at'>): void
}

/** One kind of traffic: `begin` gives what is done over and over, with a rest of `restMs` after each time. */
export interface Worker {
  readonly restMs: number
  /** How many of them there are. */
  readonly count: number
  readonly begin: (ground: Ground, worker: number) => () => Promise<unknown>
}
