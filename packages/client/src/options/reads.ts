import { configError } from '../base/errors.js'
import { anything, atLeast, type Group, group } from './group.js'
import { show } from './show.js'

/**
 * Which nodes serve reads.
 *
 * - `'master'`: only the master.
 * - `'masterPreferred'`: the master, or replicas while it is unavailable.
 * - `'replica'`: only replicas. If none is eligible, reads wait up to `timing.discoveryTimeoutMs` and then reject with
 *   `NO_REPLICA_AVAILABLE`.
 * - `'replicaPreferred'`: a replica, or the master if none is eligible.
 * - `'nearest'`: the node with the lowest latency and those within 10 ms of it, including the master.
 *
 * Until its first connection, the client cannot tell which commands are read-only and sends all of them to the master.
 */
export type ReadFrom = 'master' | 'masterPreferred' | 'replica' | 'replicaPreferred' | 'nearest'

/**
 * Which replicas are eligible to serve reads.
 *
 * @example
 * ```ts
 * new Redis({ readFrom: 'replicaPreferred', reads: { maxLagMs: 500, zone: 'eu-west-1a' } })
 * ```
 */
export interface Reads {
  /**
   * The maximum staleness of a replica, in milliseconds; at least 20. It is measured from the last time the replica was
   * known to be up to date, so a partitioned replica is excluded in time. If the master is unreachable for longer than
   * this, no replica is eligible.
   * @default none: a replica is excluded once its measured lag reaches ten seconds
   */
  readonly maxLagMs?: number | undefined
  /** The maximum replication lag in bytes, as last measured. */
  readonly maxLagBytes?: number | undefined
  /**
   * The availability zone of this process. The client prefers replicas (and with `'nearest'`, the master) whose
   * announced host name contains the zone, as `redis-1.eu-west-1a.example` contains `eu-west-1a`.
   * @default REDIS_ZONE
   */
  readonly zone?: string | undefined
}

/** Options of {@link Redis.from}. Omitted options default to the client's `reads`. */
export interface FromOptions extends Reads {
  /** A write that the reads must see. They go to the master until a replica is known to have it. */
  readonly after?: PromiseLike<unknown> | undefined
}

/** A client's resolved read settings. */
export interface ResolvedReads extends Reads {
  readonly from: ReadFrom
}

const FROM: readonly ReadFrom[] = ['master', 'masterPreferred', 'replica', 'replicaPreferred', 'nearest']
/** Closer than this it cannot be measured: the master would be asked for little else. */
const LEAST_LAG_MS = 20

export const checkReadFrom = (given: unknown, what = 'readFrom'): ReadFrom => {
  const from = FROM.find((choice) => choice === given)
  if (from) return from
  throw configError(`Expected ${what} to be ${FROM.map((name) => `'${name}'`).join(', ')}, got ${show(given)}.`)
}

const NEEDS = {
  maxLagMs: [undefined, atLeast(LEAST_LAG_MS)],
  maxLagBytes: [undefined, atLeast(0)],
  zone: [
    undefined,
    { expected: 'the name of a zone', allows: (value: unknown) => typeof value === 'string' && value !== '' },
  ],
} as const

/** Which replicas are fit, for all reads of a client. */
const READS = group<Reads>('reads', NEEDS)

/** The same for some of them. */
export const FROM_OPTIONS: Group<FromOptions> = group<FromOptions>('from()', { ...NEEDS, after: [undefined, anything] })

/** The options `readFrom` and `reads`, checked. */
export const resolveReads = (
  { readFrom, reads, role }: { readonly readFrom?: unknown; readonly reads?: unknown; readonly role?: unknown },
  zone: string | undefined,
): ResolvedReads => {
  const from = checkReadFrom(readFrom ?? 'master')
  const checked = READS.resolve(reads)
  if (from !== 'master' && (role === 'slave' || role === 'slave-master')) {
    throw configError(
      `readFrom requires a connection to the master, but this client connects to a replica (role: '${role}').`,
    )
  }
  return Object.freeze({ ...checked, from, zone: checked.zone ?? (zone || undefined) })
}
