import type { StallReport } from '../../recording/format.js'

/**
 * The application's processes. `ioredis` is the baseline, and the others use the client under test. Each has a folder
 * that the explorer's judge can read, which also holds its {@link Observation}s in `observations.jsonl`.
 */
export const ROLES = ['default', 'caching', 'ioredis'] as const

export type Role = (typeof ROLES)[number]

/** Each process has its own database, so that all can use the same keys. */
export const databaseOf = (role: Role): number => ROLES.indexOf(role)

export const hasDurable = (options: Readonly<Record<string, unknown>>): boolean => Boolean(options.durable)

/** The number of keys `catalog:N` in each database. They never change, so a scan has to find them all. */
export const CATALOG_KEYS = 2000

/** The steady kinds of traffic, by the connection that they depend on. */
export const FLOWS = {
  commands: ['set', 'incr', 'overwrite', 'read', 'multi', 'eval', 'xadd', 'session', 'scan'],
  'cached reads': ['product'],
  'pub/sub': ['publish', 'message'],
  'stream consumer': ['xreadgroup'],
  'job queue': ['enqueue', 'job'],
} as const

export const STEADY_TRAFFIC: readonly string[] = Object.values(FLOWS).flat()

/** A command that has settled, a message that has arrived, or a job that has run. */
export interface Operation {
  readonly kind: 'operation'
  readonly at: number
  readonly traffic: string
  /** The error's code, or the start of its message. Absent after a success. */
  readonly error?: string
  /** When the application issued a command that was rejected. */
  readonly issuedAt?: number
}

/** Something that an operator would see and ask about. */
export interface Incident {
  readonly kind: 'incident'
  readonly at: number
  readonly what: 'close' | 'error' | 'warning' | 'lease-expired'
  readonly detail: string
  /** When the connection that has closed was opened. */
  readonly openedAt?: number
  /** Whether the application has closed it with `disconnect()`. */
  readonly isRequested?: boolean
}

/** What the process holds just after a garbage collection. */
export interface Resources {
  readonly kind: 'resources'
  readonly at: number
  /** The JavaScript heap and the buffers, without compiled code. */
  readonly heapBytes: number
  /** The size of the values whose commands have not settled. The client has to keep those. */
  readonly unsettledBytes: number
  readonly sockets: number
  readonly timers: number
  readonly lookups: number
}

/** A look-up of a healthy name that has nothing to do with Redis. A pending one is recorded again each second. */
export interface OwnLookup {
  readonly kind: 'lookup'
  readonly at: number
  readonly tookMs: number
}

/** A reply that cannot be right, such as a finished scan that missed keys. */
export interface WrongReply {
  readonly kind: 'wrong-reply'
  readonly at: number
  readonly detail: string
}

export type Observation = Operation | Incident | Resources | OwnLookup | WrongReply | StallReport

/** A range of time on the clock that all processes share. */
export interface Period {
  readonly from: number
  readonly until: number
}

/** One event, the recovery from it, and the quiet time that follows. */
export interface Round extends Period {
  readonly name: string
  /** `none`: nothing fails, and no connection has a reason to close. */
  readonly fault: 'none' | 'planned' | 'unplanned'
  /** From then until the end of the round, the cluster is healthy and left alone. */
  readonly quietFrom: number
  /** A time in which the client has to be working again, although the fault lasts. */
  readonly resumed?: Period
  /** When the leader of a `SENTINEL FAILOVER` announced its choice, and the application's round trip to the servers. */
  readonly notice?: { readonly sentAt: number; readonly roundTripMs: number }
  /** How many full resyncs the data nodes needed after the event. */
  readonly fullResyncs?: number
}

/** All that the field checks read. The first round is the start of the processes. */
export interface FieldEvidence {
  readonly rounds: readonly Round[]
  readonly observations: Readonly<Record<Role, readonly Observation[]>>
  /** Whether the `default` process really has the default options, which the comparison with ioredis requires. */
  readonly hasDefaultOptions: boolean
  /** Whether all clients under test have the option `durable`. */
  readonly isDurable: boolean
  /** Whether the servers run with the failover hook and the supervisor. */
  readonly hasHooks?: boolean
}
