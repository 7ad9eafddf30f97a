import { reasonOf } from './excerpt.js'
import type { Wait, WaitReason } from './wait-reason.js'

/**
 * Whether a failed command ran. `not-executed` means that it certainly did not. `unknown` means that it may have run
 * before its reply was lost. `executed` means that it ran once, and that only its reply was lost.
 */
export type Outcome = 'not-executed' | 'unknown' | 'executed'

/** Every error code, and whether a retry can succeed without a configuration change. */
const RETRYABLE = {
  CONFIG_INVALID: false,
  SENTINELS_NOT_CONFIGURED: false,
  SENTINEL_UNREACHABLE: true,
  SENTINEL_AUTH_FAILED: false,
  SENTINEL_NOT_PERMITTED: false,
  SENTINEL_PUT_ASIDE: true,
  NOT_A_SENTINEL: false,
  MASTER_NAME_UNKNOWN: true,
  MASTER_UNREACHABLE: true,
  MASTER_AUTH_FAILED: false,
  NOT_A_MASTER: true,
  NO_REPLICA_AVAILABLE: true,
  TLS_FAILED: false,
  CLIENT_CLOSED: false,
  SWITCHOVER_REFUSED: true,
  SWITCHOVER_TIMEOUT: true,
  FAILOVER_IN_PROGRESS: true,
  POOL_TIMEOUT: true,
  POOL_EXHAUSTED: true,
  POOL_CLOSED: false,
  DURABILITY_NOT_REACHED: false,
  NOT_ENOUGH_REPLICAS: true,
  UNCERTAIN_WRITE: false,
  REPLY_LOST: true,
  HELD_TOO_MUCH: true,
  FENCE_TIMEOUT: true,
  QUORUM_LOST: true,
  TRANSACTION_LOST: true,
  CURSOR_INVALID: false,
  ABORTED: false,
  MARKER_NOT_PERMITTED: false,
  IOREDIS_INCOMPATIBLE: false,
}

/**
 * A stable error code, documented in docs/errors.md. Match on the code, because messages can change.
 *
 * @useDeclaredType
 */
export type ErrorCode = keyof typeof RETRYABLE

/** Optional properties of an error. */
export interface ErrorDetails {
  /** Whether the command may have run. Default: `not-executed`. */
  readonly outcome?: Outcome | undefined
  /** The underlying error, such as a socket or server error. */
  readonly cause?: unknown
}

const BRAND: symbol = Symbol.for('switchmaster.error')

/**
 * The base class of Switchmaster's errors. Redis and ioredis errors pass through unchanged, except that a server
 * rejection such as `NOREPLICAS` also gets an `outcome`.
 *
 * @example
 * ```ts
 * redis.on('error', (error) => {
 *   if (error instanceof SwitchmasterError) console.error(error.code, error.message)
 * })
 * ```
 */
export class SwitchmasterError extends Error {
  /** The stable error code, documented in docs/errors.md. */
  readonly code: ErrorCode
  /** Whether a retry can succeed without a configuration change. */
  readonly retryable: boolean
  /** Whether the command may have been executed. */
  readonly outcome: Outcome

  constructor(code: ErrorCode, message: string, details: ErrorDetails = {}) {
    super(message, details.cause === undefined ? undefined : { cause: details.cause })
    this.name = 'SwitchmasterError'
    this.code = code
    this.retryable = RETRYABLE[code] && details.outcome !== 'executed'
    this.outcome = details.outcome ?? 'not-executed'
    Object.defineProperty(this, BRAND, { value: true })
  }

  /** Makes `instanceof` work across copies of this package in one process. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return typeof value === 'object' && value !== null && BRAND in value
  }
}

/**
 * The connection was lost after a write was sent and before its reply, so the write may have been executed. `code` is
 * `UNCERTAIN_WRITE` and `outcome` is `unknown`.
 */
export class UncertainWriteError extends SwitchmasterError {
  constructor(message: string, details: ErrorDetails = {}) {
    super('UNCERTAIN_WRITE', message, { ...details, outcome: 'unknown' })
    this.name = 'UncertainWriteError'
  }

  static override [Symbol.hasInstance](value: unknown): boolean {
    return value instanceof SwitchmasterError && value.code === 'UNCERTAIN_WRITE'
  }
}

/** The error of `commandTimeout`. It is a plain `Error` with ioredis' message, so that existing checks keep matching. */
export interface CommandTimeoutError extends Error {
  readonly code: 'COMMAND_TIMEOUT'
  /** `not-executed` if the command had not been sent, and never will be. */
  readonly outcome: Exclude<Outcome, 'executed'>
  /** What the command was waiting for. */
  readonly waitingFor: WaitReason
  /** Its message gives the details, such as the server's refusal or the number of replicas. */
  readonly cause: Error
}

const BATCH_GIVEN_UP: Wait = {
  reason: 'earlier-commands',
  message: 'waiting for another command of its pipeline or transaction, which was given up',
}

/** Thousands of commands can time out together, and a timer's stack trace is slow to capture and tells nothing. */
const withoutStack = (message: string): Error => {
  const { stackTraceLimit } = Error
  Reflect.set(Error, 'stackTraceLimit', 0)
  const error = new Error(message)
  Reflect.set(Error, 'stackTraceLimit', stackTraceLimit)
  return error
}

export const commandTimedOut = (
  outcome: CommandTimeoutError['outcome'],
  { reason, message }: Wait = BATCH_GIVEN_UP,
): CommandTimeoutError => {
  const cause = withoutStack(message)
  const details = { code: 'COMMAND_TIMEOUT', outcome, waitingFor: reason, cause } as const
  return Object.assign(new Error('Command timed out', { cause }), details)
}

export const isCommandTimeout = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && error.code === 'COMMAND_TIMEOUT'

/** Bad options, a malformed URL or environment variable: raised by the constructor, before anything is opened. */
export const configError = (message: string, cause?: unknown): SwitchmasterError =>
  new SwitchmasterError('CONFIG_INVALID', message, { cause })

/** A function that the program has given has thrown, or rejected. */
export const userFunctionError = (cause: unknown): SwitchmasterError =>
  configError(`a function passed as an option threw an error (${reasonOf(cause)})`, cause)
