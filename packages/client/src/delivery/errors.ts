import { type Outcome, SwitchmasterError, UncertainWriteError } from '../base/errors.js'
import type { ResendDecision } from './fate.js'

/** For a command that was sent, and is not sent again. */
export const lostError = (name: string, decision: Exclude<ResendDecision, 'resend'>): SwitchmasterError => {
  const what = `the connection was lost before ${name.toUpperCase()} was answered`
  switch (decision) {
    case 'uncertain':
      return new UncertainWriteError(
        `${what}: it may have been executed or not, so it is not sent again (option resend)`,
      )
    case 'reply-lost':
      return new SwitchmasterError(
        'REPLY_LOST',
        `${what}: it has changed nothing, and is not sent again (option resend, a pipeline that was answered in part, or XREAD from $)`,
      )
    default:
      return decision satisfies never
  }
}

export const unprovenWrite = (name: string): SwitchmasterError =>
  new UncertainWriteError(
    `the old master executed ${name.toUpperCase()} during a failover, and the next master may not have this write. It is not retried: check whether it took effect before you repeat it`,
  )

export const heldTooMuch = (commands: number, bytes: number): SwitchmasterError =>
  new SwitchmasterError(
    'HELD_TOO_MUCH',
    `${commands} commands with ${bytes} bytes wait for the end of a failover already, and one more is over the limit (failover.maxHeldCommands, failover.maxHeldBytes): try again in a moment`,
  )

export const fenceTimeout = (ms: number): SwitchmasterError =>
  new SwitchmasterError(
    'FENCE_TIMEOUT',
    `the failover has not ended within ${ms} ms (failover.fenceTimeoutMs), and there is no master to send this to: try again`,
  )

export const promotionPending = (): SwitchmasterError =>
  new SwitchmasterError(
    'FENCE_TIMEOUT',
    'the failover has stalled, and its promotion could still discard a write to the old master, so this command was not sent: try again, or raise failover.fenceTimeoutMs to wait longer',
  )

export const quorumLost = (): SwitchmasterError =>
  new SwitchmasterError(
    'QUORUM_LOST',
    "less than a majority of the sentinels can be heard, and another master may have been promoted: writes are refused until they can (failover.isolation: 'fence')",
  )

/** For a write that was sent before, and now cannot be sent again: what is true of the second time is not of the first. */
export const notSentAgain = (name: string, why: SwitchmasterError): SwitchmasterError =>
  new UncertainWriteError(
    `the connection was lost before ${name.toUpperCase()} was answered: it may have been executed or not, and it cannot be sent again (${why.code}: ${why.message})`,
    { cause: why },
  )

export const connectionClosed = (): Error => new Error('Connection is closed.')

/**
 * An error of the server or of ioredis with the `outcome` that ours have. One error can be meant for many commands, so a
 * command that may have been executed gets a copy.
 */
export const withOutcome = (error: Error, mayHaveRun: boolean): Error => {
  if (!mayHaveRun) return 'outcome' in error ? error : Object.assign(error, { outcome: 'not-executed' })
  const copy = Object.defineProperties(new Error(), Object.getOwnPropertyDescriptors(error))
  return Object.assign(Object.setPrototypeOf(copy, Object.getPrototypeOf(error)), { outcome: 'unknown' })
}

/** If an earlier attempt may have been executed, only the retry is lost, and the outcome stays unknown. */
export const transactionLost = (name: string, mayHaveRun: boolean): SwitchmasterError =>
  mayHaveRun
    ? lostError(name, 'uncertain')
    : new SwitchmasterError(
        'TRANSACTION_LOST',
        'the connection was lost after MULTI, or a command of the transaction could not be sent: nothing of it was executed. End it with DISCARD, or start again with MULTI',
      )

/** For a command that was the first in flight each time that the server closed the connection. */
export const endsConnections = (name: string, times: number, mayHaveRun: boolean): SwitchmasterError => {
  const message = `the server closed the connection ${times} times before it replied to ${name.toUpperCase()}, so the command is not retried again (maxRetriesPerRequest). Check whether the request exceeds client-query-buffer-limit or the reply exceeds client-output-buffer-limit`
  return mayHaveRun ? new UncertainWriteError(message) : new SwitchmasterError('REPLY_LOST', message)
}

export const expiryUncertain = (name: string): SwitchmasterError =>
  new UncertainWriteError(
    `the connection was lost before ${name.toUpperCase()} was replied to, and the retry found no key: the first attempt may have made the key expire`,
  )

export const aborted = (outcome: Outcome, cause: unknown): SwitchmasterError =>
  new SwitchmasterError(
    'ABORTED',
    outcome === 'unknown'
      ? 'the signal was aborted after this was sent: it may be executed or not'
      : 'the signal was aborted before this was sent: it is not going to be executed',
    { outcome, cause },
  )
