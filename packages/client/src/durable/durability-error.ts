import { type ErrorDetails, SwitchmasterError } from '../base/errors.js'
import { LEASE_EXPIRED } from '../replication/replica-counter.js'

type DurabilityCode = 'DURABILITY_NOT_REACHED' | 'NOT_ENOUGH_REPLICAS'

/**
 * A write did not reach the required number of replicas.
 *
 * - `DURABILITY_NOT_REACHED`: the master executed the write, but `outcome` is `unknown` because a failover can lose it.
 *   `reached` is `undefined` if the connection was lost or the master changed before the count was known.
 * - `NOT_ENOUGH_REPLICAS`: the write was not sent.
 *
 * @example
 * ```ts
 * await redis.durable({ replicas: 2, timeoutMs: 500 }).set('k', 'v').catch((error) => {
 *   if (error instanceof DurabilityError && error.code === 'DURABILITY_NOT_REACHED' && error.reached === 1) return
 *   throw error
 * })
 * ```
 */
export class DurabilityError extends SwitchmasterError {
  /** The required number of replicas. */
  readonly asked: number
  /** The replicas that acknowledged in time or, for `NOT_ENOUGH_REPLICAS`, are available. `undefined` if unknown. */
  readonly reached: number | undefined
  /** The master's reply, as the call would have returned it. `undefined` if the client does not have it. */
  readonly reply: unknown

  constructor(
    code: DurabilityCode,
    message: string,
    asked: number,
    reached: number | undefined,
    details?: ErrorDetails & { readonly reply?: unknown },
  ) {
    super(code, message, details)
    this.asked = asked
    this.reached = reached
    this.reply = details?.reply
  }

  static override [Symbol.hasInstance](value: unknown): boolean {
    return (
      value instanceof SwitchmasterError &&
      (value.code === 'DURABILITY_NOT_REACHED' || value.code === 'NOT_ENOUGH_REPLICAS')
    )
  }
}

const replicas = (count: number): string => `${count} ${count === 1 ? 'replica' : 'replicas'}`

/** What else is known of a write that too few replicas have acknowledged. */
interface Circumstances {
  /** Why the count is unknown. */
  readonly cause?: unknown
  /** Why a replica does not count, or why more replicas are required than were asked for. */
  readonly reason?: string | undefined
  readonly reply?: unknown
}

const aside = (reason: string | undefined): string => (reason ? ` (${reason})` : '')

export const notReached = (
  asked: number,
  timeoutMs: number,
  reached: number | undefined,
  { cause, reason, reply }: Circumstances = {},
): DurabilityError => {
  const found =
    reached === undefined
      ? `it is unknown whether ${replicas(asked)} received it ` +
        `(${cause instanceof Error ? cause.message : 'the connection was lost'})`
      : `${reached} of ${replicas(asked)} acknowledged it within ${timeoutMs} ms${aside(reason)}`
  return new DurabilityError(
    'DURABILITY_NOT_REACHED',
    `the master executed the write, but ${found}: it can be lost in a failover; retry it only if it is idempotent`,
    asked,
    reached,
    { cause, reply, outcome: 'unknown' },
  )
}

/** With the option `durable`, a write has no reply and no count until the replicas confirm it. */
export const notConfirmed = (asked: number, timeoutMs: number, why?: string): DurabilityError =>
  new DurabilityError(
    'DURABILITY_NOT_REACHED',
    `the write was sent, but ${replicas(asked)} did not confirm it within ${timeoutMs} ms${aside(why)}: it may have been executed, ` +
      'and can be lost in a failover; retry it only if it is idempotent',
    asked,
    undefined,
    { outcome: 'unknown' },
  )

export const notAcknowledging = (asked: number, reached: number, timeoutMs: number, reason?: string): DurabilityError =>
  new DurabilityError(
    'NOT_ENOUGH_REPLICAS',
    `the option durable requires ${replicas(asked)}, but ${reached} kept up with the master for ${timeoutMs} ms` +
      `${aside(reason)}, so the write was not sent: retry later, or require fewer replicas`,
    asked,
    reached,
  )

export const notEnough = (asked: number, available: number, reason?: string): DurabilityError =>
  new DurabilityError(
    'NOT_ENOUGH_REPLICAS',
    `durable() requires ${replicas(asked)}, but ${available} ${available === 1 ? 'is' : 'are'} available` +
      `${aside(reason)}, so the write was not sent: retry later, or require fewer replicas`,
    asked,
    available,
  )

export const notSentInTime = (asked: number, timeoutMs: number, why?: string): DurabilityError =>
  new DurabilityError(
    'NOT_ENOUGH_REPLICAS',
    `the write was not sent within ${timeoutMs} ms${aside(why)}: retry later`,
    asked,
    0,
  )

export const notLeased = (asked: number): DurabilityError =>
  new DurabilityError(
    'NOT_ENOUGH_REPLICAS',
    `the command was not sent (${LEASE_EXPIRED}): retry when the replicas or the sentinels are reachable again`,
    asked,
    0,
  )
