import { configError } from '../base/errors.js'
import { anything, atLeast, type Group, group } from './group.js'
import { show } from './show.js'

/**
 * Who answers a read.
 *
 * - `'master'`: nobody else.
 * - `'masterPreferred'`: the master, and replicas while it does not answer.
 * - `'replica'`: never the master. While no replica is fit, reads wait, for `timing.discoveryTimeoutMs` at most, and are
 *   then rejected with `NO_REPLICA_AVAILABLE`.
 * - `'replicaPreferred'`: a replica, and the master while none is fit.
 * - `'nearest'`: the fastest node and those whose round trip is at most 10 ms longer, the master among them.
 *
 * Until the client has connected for the first time nobody knows which commands only read, and the master gets them all.
 */
export type ReadFrom = 'master' | 'masterPreferred' | 'replica' | 'replicaPreferred' | 'nearest'

/**
 * Which replicas are fit to answer reads.
 *
 * @example
 * ```ts
 * new Redis({ readFrom: 'replicaPreferred', reads: { maxLagMs: 500, zone: 'eu-west-1a' } })
 * ```
 */
export interface Reads {
  /**
   * How old the data may be that a replica answers with, in milliseconds; 20 or more. It counts from the last moment of
   * which the replica is known to have everything, so that one which is cut off is left in time. While the master is
   * silent nobody knows what it has written, and no replica is fit for longer than this.
   * @default none: a replica is left when it is measured to be ten seconds behind
   */
  readonly maxLagMs?: number | undefined
  /** How many bytes of replication a replica may lack, as measured last. */
  readonly maxLagBytes?: number | undefined
  /**
   * The zone of this process. Nodes are preferred whose announced host name has it as a part, as `redis-1.eu-west-1a.example`
   * has `eu-west-1a`: replicas, and with `'nearest'` the master, too.
   * @default REDIS_ZONE
   */
  readonly zone?: string | undefined
}

/** Options of {@link Redis.from}. Those left out are the client's own (`reads`). */
export interface FromOptions extends Reads {
  /** A write that the reads have to see: until a replica is known to have it, they go to the master. */
  readonly after?: PromiseLike<unknown> | undefined
}

/** What a client was told about its reads. */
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
