import { configError } from '../base/errors.js'
import { anything, atLeast, type Check, type Group, group, orOff, unlessFalse } from './group.js'
import { show } from './show.js'
import { isOff } from './text.js'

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
  readonly maxLagMs?: number | false | undefined
  /** The maximum replication lag in bytes, as last measured. */
  readonly maxLagBytes?: number | false | undefined
  /**
   * The availability zone of this process. The client prefers replicas (and with `'nearest'`, the master) whose
   * announced host name contains the zone, as `redis-1.eu-west-1a.example` contains `eu-west-1a`.
   * @default REDIS_ZONE
   */
  readonly zone?: string | false | undefined
}

/** Options of {@link Redis.from}. Omitted options default to the client's `reads`, and `false` lifts one of those. */
export interface FromOptions extends Reads {
  /** A write that the reads must see. They go to the master until a replica is known to have it. */
  readonly after?: PromiseLike<unknown> | undefined
}

/** A client's resolved read settings. */
export interface ResolvedReads {
  readonly from: ReadFrom
  readonly maxLagMs?: number | undefined
  readonly maxLagBytes?: number | undefined
  readonly zone?: string | undefined
}

const orElse = <T>(given: T | false | undefined, otherwise: T | undefined): T | undefined =>
  given === false ? undefined : (given ?? otherwise)

/** The settings of `base`, apart from those that `given` sets or turns off. */
export const overrideReads = (base: ResolvedReads, given: Reads): ResolvedReads => ({
  from: base.from,
  maxLagMs: orElse(given.maxLagMs, base.maxLagMs),
  maxLagBytes: orElse(given.maxLagBytes, base.maxLagBytes),
  zone: orElse(given.zone, base.zone),
})

const FROM: readonly ReadFrom[] = ['master', 'masterPreferred', 'replica', 'replicaPreferred', 'nearest']
/** Closer than this it cannot be measured: the master would be asked for little else. */
const LEAST_LAG_MS = 20

export const checkReadFrom = (given: unknown, what = 'readFrom'): ReadFrom => {
  const from = FROM.find((choice) => choice === given)
  if (from) return from
  throw configError(`Expected ${what} to be ${FROM.map((name) => `'${name}'`).join(', ')}, got ${show(given)}.`)
}

const ZONE: Check = {
  expected: 'the name of a zone',
  example: 'eu-west-1a',
  parse: String,
  allows: (value) => typeof value === 'string' && value !== '' && !isOff(value),
}

const NEEDS = {
  maxLagMs: [undefined, orOff({ ...atLeast(LEAST_LAG_MS), example: 500 }, false)],
  maxLagBytes: [undefined, orOff({ ...atLeast(0), example: 65_536 }, false)],
  zone: [undefined, orOff(ZONE, false)],
} as const

/** Which replicas are fit, for all reads of a client. */
export const READS: Group<Reads> = group<Reads>('reads', NEEDS)

/** The same for some of them. */
export const FROM_OPTIONS: Group<FromOptions> = group<FromOptions>('from()', { ...NEEDS, after: [undefined, anything] })

/** The options `readFrom` and `reads`, checked. */
export const resolveReads = (
  { readFrom, reads, role }: { readonly readFrom?: unknown; readonly reads?: unknown; readonly role?: unknown },
  zone: string | undefined,
): ResolvedReads => {
  const from = checkReadFrom(unlessFalse(readFrom) ?? 'master')
  const checked = READS.resolve(unlessFalse(reads))
  if (from !== 'master' && (role === 'slave' || role === 'slave-master')) {
    throw configError(
      `readFrom requires a connection to the master, but this client connects to a replica (role: '${role}').`,
    )
  }
  return Object.freeze(overrideReads({ from, zone: zone && !isOff(zone) ? zone : undefined }, checked))
}
