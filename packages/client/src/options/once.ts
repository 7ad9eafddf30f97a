import { LONGEST_TIMER_MS } from '../base/clock.js'
import { configError } from '../base/errors.js'
import { type Check, type Group, group, millisecondsFrom, unlessFalse } from './group.js'
import type { Values } from './layers.js'
import { show } from './show.js'
import { STANDALONE_HINT } from './standalone.js'
import { isOff } from './text.js'

/**
 * How many replicas must have a write. `'majority'` makes a majority of the data nodes together with the master. Both
 * words count every replica that Sentinel could promote, including those that are down, and require at least one.
 */
export type ReplicaCount = number | 'majority' | 'all'

/** The strict form of the option `durable`: every write waits for replicas. It implies `resend: 'once'`. */
export interface Durability {
  /**
   * How many replicas must have a write before it is acknowledged.
   * @default 1
   */
  readonly replicas?: ReplicaCount | undefined
  /**
   * How long a write waits for the replicas, in milliseconds. It starts again on a new master.
   * @default 30000
   */
  readonly timeoutMs?: number | undefined
}

/** The key in which the server records the progress of a client with `resend: 'once'`. */
export interface MarkerOptions {
  /**
   * The start of the key's name. The name of the ACL user follows it, and `keyPrefix` precedes it if the user needs that.
   * @default 'switchmaster:once:'
   */
  readonly prefix?: string | undefined
  /**
   * How long the key outlives its client, in milliseconds. An outage of more than three quarters of this time can leave
   * the writes in flight uncertain.
   * @default 600000
   */
  readonly ttlMs?: number | undefined
}

type Complete<T> = { readonly [K in keyof T]-?: Exclude<T[K], undefined> }

export interface ResolvedOnce {
  readonly marker: Complete<MarkerOptions>
  readonly durable: Complete<Durability> | undefined
  /** Whether writes go on with less protection where the replicas or the marker cannot be had. */
  readonly isPreferred: boolean
  /** Whether the application has set `durable.timeoutMs`, which a resync then does not extend. */
  readonly hasTimeout: boolean
}

export const DURABLE_TIMEOUT_MS = 30_000

export const MARKER_PREFIX = 'switchmaster:once:'

export const replicaCount: Check = {
  expected: "a whole number, 1 or more, 'majority' or 'all'",
  allows: (value) => value === 'majority' || value === 'all' || (Number.isSafeInteger(value) && Number(value) >= 1),
}

export const DURABLE: Group<Complete<Durability>> = group<Complete<Durability>>('durable', {
  replicas: [1, replicaCount],
  timeoutMs: [
    DURABLE_TIMEOUT_MS,
    {
      expected: `a whole number from 1 to ${LONGEST_TIMER_MS} (milliseconds)`,
      allows: (value) => Number.isInteger(value) && Number(value) >= 1 && Number(value) <= LONGEST_TIMER_MS,
    },
  ],
})

export const MARKER: Group<Complete<MarkerOptions>> = group<Complete<MarkerOptions>>('marker', {
  prefix: [
    MARKER_PREFIX,
    {
      expected: 'a string that is not empty',
      example: 'app:once:',
      parse: String,
      allows: (value) => typeof value === 'string' && value !== '',
    },
  ],
  ttlMs: [
    600_000,
    {
      expected: `a whole number from 100 to ${LONGEST_TIMER_MS} (milliseconds)`,
      allows: (value) => Number.isInteger(value) && millisecondsFrom(100, LONGEST_TIMER_MS).allows(value),
    },
  ],
})

/** `undefined` if the option is off. */
const resolveDurable = (given: unknown): ResolvedOnce['durable'] => {
  if (given === false) return undefined
  if (given === true || given === 'preferred') return DURABLE.resolve(undefined)
  if (typeof given === 'object' && !Array.isArray(given)) return DURABLE.resolve(given)
  throw configError(
    `Expected durable to be 'preferred', true, false or an object, such as { replicas: 1 }, got ${show(given)}.`,
  )
}

const isGiven = (value: unknown): boolean => value !== undefined && value !== null

/** The value of `durable` that is in force. The default yields to every option with which a program has asked for something else. */
export const durableOf = (values: Values): unknown => {
  const { durable, sentinels, Connector, role, resend, autoResendUnfulfilledCommands, failover } = values
  if (isGiven(durable)) return durable
  const isForMaster = isGiven(sentinels) && !Connector && (role ?? 'master') === 'master'
  const hasOwnRetries =
    isGiven(resend) || (autoResendUnfulfilledCommands !== undefined && !autoResendUnfulfilledCommands)
  const { isolation } = Object(failover)
  return isForMaster && !hasOwnRetries && isolation !== 'serve' && !isOff(isolation) ? 'preferred' : false
}

const hasUnusedMarker = (values: Values): boolean =>
  // A duplicate that turns `durable` off still inherits the marker's options.
  Boolean(values.marker) &&
  values.standalone !== true &&
  !durableOf(values) &&
  values.durable !== false &&
  values.resend !== 'once'

const UNUSED_MARKER = "The option marker has no effect without resend: 'once' or durable."

/** The options that a client with a marker ignores. */
const ignoredOptions = ({ resend, autoResendUnfulfilledCommands, joinWrites }: Values): string[] =>
  [
    (resend === 'none' || resend === false) && "resend: 'none'",
    autoResendUnfulfilledCommands === false && 'autoResendUnfulfilledCommands: false',
    joinWrites === false && 'joinWrites: false',
  ].filter((option) => option !== false)

/** Another `resend` is the off switch of `'once'`, so the marker's settings may stay beside it. */
export const markerWarnings = (values: Values): string[] => {
  if (hasUnusedMarker(values)) return [UNUSED_MARKER]
  const ignored = durableOf(values) && isGiven(values.sentinels) ? ignoredOptions(values) : []
  return ignored.map((option) => `${option} has no effect on durable writes. Remove it, or set durable: false.`)
}

/** `undefined` for a client that uses no marker. `isAllowed` tells whether the client has sentinels or is standalone. */
export const resolveOnce = (values: Values, isAllowed: boolean): ResolvedOnce | undefined => {
  const given = durableOf(values)
  const durable = resolveDurable(given)
  const marker = MARKER.resolve(unlessFalse(values.marker))
  if (!durable && values.resend !== 'once') {
    if (hasUnusedMarker(values) && !isGiven(values.resend) && !isAllowed) throw configError(UNUSED_MARKER)
    return undefined
  }
  const option = durable ? 'The option durable' : "resend: 'once'"
  if (!isAllowed)
    throw configError(
      `${option} requires sentinels, but this client connects directly to a data node: ${STANDALONE_HINT}.`,
    )
  if (values.role === 'slave-master')
    throw configError(`${option} cannot be used with role: 'slave-master', which may connect to a replica.`)
  // A replica accepts no writes, so a duplicate that reads from one has no use for these options.
  return values.role === 'slave'
    ? undefined
    : { marker, durable, isPreferred: given === 'preferred', hasTimeout: Object(given).timeoutMs !== undefined }
}
