import { type ErrorDetails, SwitchmasterError } from '../base/errors.js'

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

  constructor(
    code: DurabilityCode,
    message: string,
    asked: number,
    reached: number | undefined,
    details?: ErrorDetails,
  ) {
    super(code, message, details)
    this.asked = asked
    this.reached = reached
  }

  static override [Symbol.hasInstance](value: unknown): boolean {
    return (
      value instanceof SwitchmasterError &&
      (value.code === 'DURABILITY_NOT_REACHED' || value.code === 'NOT_ENOUGH_REPLICAS')
    )
  }
}

const replicas = (count: number): string => `${count} ${count === 1 ? 'replica' : 'replicas'}`

export const notReached = (
  asked: number,
  timeoutMs: number,
  reached: number | undefined,
  cause?: unknown,
): DurabilityError => {
  const found =
    reached === undefined
      ? `it is unknown whether ${replicas(asked)} received it ` +
        `(${cause instanceof Error ? cause.message : 'the connection was lost'})`
      : `${reached} of ${replicas(asked)} acknowledged it within ${timeoutMs} ms`
  return new DurabilityError(
    'DURABILITY_NOT_REACHED',
    `the master executed the write, but ${found}: it can be lost in a failover; retry it only if it is idempotent`,
    asked,
    reached,
    { cause, outcome: 'unknown' },
  )
}

export const notAcknowledging = (asked: number, reached: number, timeoutMs: number): DurabilityError =>
  new DurabilityError(
    'NOT_ENOUGH_REPLICAS',
    `the option durable requires ${replicas(asked)}, but ${reached} kept up with the master for ${timeoutMs} ms, so ` +
      'the write was not sent: retry later, or require fewer replicas',
    asked,
    reached,
  )

export const notEnough = (asked: number, available: number): DurabilityError =>
  new DurabilityError(
    'NOT_ENOUGH_REPLICAS',
    `durable() requires ${replicas(asked)}, but ${available} ${available === 1 ? 'is' : 'are'} available, so ` +
      'the write was not sent: retry later, or require fewer replicas',
    asked,
    available,
  )
