import { type Address, formatAddress } from '../base/address.js'
import { type ErrorDetails, SwitchmasterError } from '../base/errors.js'
import { isDenied } from '../server/exchange.js'

/** Why a switchover was refused. */
export type RefusalReason =
  /** The client is not connected through sentinels. */
  | 'no-sentinels'
  /** No sentinel can lead: none answers, or those that do are in TILT, without quorum, or of another opinion. */
  | 'no-leader'
  /** The master itself cannot be reached, or is loading its data. */
  | 'master-down'
  | 'no-replica'
  /** An earlier failover has left a node behind that still says that it is master. It is over within some ten seconds. */
  | 'unsettled'
  /** `to` is neither the master nor one of its replicas. */
  | 'unknown-node'
  | 'already-master'
  /** The replica does not answer, or a sentinel holds it to be down. */
  | 'down'
  /** Its link to the master is down, or it is being filled. */
  | 'not-linked'
  /** Its `replica-priority` is 0: it is never to be promoted. */
  | 'priority-0'
  /** It is too far behind. */
  | 'lags'
  /** The user of this client may not do what it takes. */
  | 'not-permitted'
  /** A server lacks a command that it takes: the server is too old, or the command is renamed or disabled. */
  | 'unsupported'
  /** A server refuses a command for another reason, which the message quotes. */
  | 'server-error'
  /** The sentinels could promote a replica that they do not list (`replica-announced no`). */
  | 'hidden-replica'
  /** The master has `replica-read-only no`, and would go on accepting writes after its demotion. */
  | 'writable-replica'
  /** The master's `masterauth` is missing or wrong, so it could not replicate from the new master. */
  | 'masterauth'
  /** Too little of `timeoutMs` was left to begin. */
  | 'too-little-time'

/**
 * A switchover was refused before a failover was requested, and nothing was changed. `code` is `SWITCHOVER_REFUSED`.
 *
 * @example
 * ```ts
 * await redis.switchover({ to: 'redis-1:6379' }).catch((error) => {
 *   if (error instanceof SwitchoverRefusedError && error.reason === 'lags') return // retry later
 *   throw error
 * })
 * ```
 */
export class SwitchoverRefusedError extends SwitchmasterError {
  readonly reason: RefusalReason

  constructor(reason: RefusalReason, message: string, details: ErrorDetails = {}) {
    super('SWITCHOVER_REFUSED', message, details)
    this.reason = reason
  }

  static override [Symbol.hasInstance](value: unknown): boolean {
    return value instanceof SwitchmasterError && value.code === 'SWITCHOVER_REFUSED'
  }
}

export const inProgress = (who: string, cause?: unknown): SwitchmasterError =>
  new SwitchmasterError(
    'FAILOVER_IN_PROGRESS',
    `${who} is already replacing the master: wait until it has finished, then check whether a switchover is still needed`,
    { cause },
  )

/** Two sentinels that are asked at the same moment count up to one epoch, and each promotes a replica of its own. */
export const overtaken = (promoted: Address, named: Address): SwitchmasterError =>
  new SwitchmasterError(
    'FAILOVER_IN_PROGRESS',
    `another failover started at the same time: ${formatAddress(promoted)} was promoted, but the sentinels ` +
      `chose ${formatAddress(named)}, so writes that ${formatAddress(promoted)} accepted in the meantime are ` +
      'lost; request only one failover at a time',
  )

export const timedOut = (message: string, cause?: unknown): SwitchmasterError =>
  new SwitchmasterError('SWITCHOVER_TIMEOUT', message, { cause })

/** Whether a reply says that the command does not exist or is forbidden, whatever its arguments. */
export const isUnavailable = (reply: unknown): reply is Error => reply instanceof Error && isDenied(reply)

/** The refusal that follows from a server's error reply to an administrative command. */
export const commandRefused = (what: string, cause: Error): SwitchmasterError => {
  const refused = `the server refused ${what} (${cause.message})`
  const isForbidden = cause.message.startsWith('NOPERM')
  if (!isUnavailable(cause)) return new SwitchoverRefusedError('server-error', refused, { cause })
  const [reason, advice] = isForbidden
    ? (['not-permitted', 'run the switchover as a user that may run that command'] as const)
    : (['unsupported', 'a switchover needs that command under its original name; remove its rename-command'] as const)
  return new SwitchoverRefusedError(reason, `${refused}: ${advice}`, { cause })
}
