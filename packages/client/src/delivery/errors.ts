import { type Outcome, SwitchmasterError, UncertainWriteError } from '../base/errors.js'
import type { ResendDecision } from './fate.js'

/** For a command that was sent, and is not sent again. */
export const lostError = (name: string, decision: Exclude<ResendDecision, 'resend'>): SwitchmasterError => {
  const what = `the connection was lost before the reply to ${name.toUpperCase()}`
  switch (decision) {
    case 'uncertain':
      return new UncertainWriteError(
        `${what}: the command may have been executed, so it was not retried. Check its effect before you retry ` +
          '(see the resend option)',
      )
    case 'reply-lost':
      return new SwitchmasterError(
        'REPLY_LOST',
        `${what}: the command changed nothing and is safe to retry. It was not retried automatically (because of ` +
          'the resend option, a partly completed pipeline, or XREAD from $)',
      )
    default:
      return decision satisfies never
  }
}

export const unprovenWrite = (name: string): SwitchmasterError =>
  new UncertainWriteError(
    `the old master executed ${name.toUpperCase()} during a failover, and the next master may not have this write. It is not retried: check whether it took effect before you repeat it`,
  )

export const ranWhileRefusing = (name: string): SwitchmasterError =>
  new UncertainWriteError(
    `${name.toUpperCase()} ran a script on a node that was refusing writes, so it may have caught that error or published a message. It is not retried: check whether it took effect before you repeat it`,
  )

export const heldTooMuch = (commands: number, bytes: number): SwitchmasterError =>
  new SwitchmasterError(
    'HELD_TOO_MUCH',
    `the failover buffer is full (${commands} commands, ${bytes} bytes), so this command was not sent: retry ` +
      'shortly, or raise failover.maxHeldCommands or failover.maxHeldBytes',
  )

export const fenceTimeout = (ms: number): SwitchmasterError =>
  new SwitchmasterError(
    'FENCE_TIMEOUT',
    `the failover did not finish within ${ms} ms (failover.fenceTimeoutMs) and no master is connected, so this ` +
      'command was not sent: retry it',
  )

export const promotionPending = (): SwitchmasterError =>
  new SwitchmasterError(
    'FENCE_TIMEOUT',
    'the failover has stalled, and its promotion could still discard a write to the old master, so this ' +
      'command was not sent: retry it, or raise failover.fenceTimeoutMs to wait longer',
  )

export const quorumLost = (): SwitchmasterError =>
  new SwitchmasterError(
    'QUORUM_LOST',
    'fewer than a majority of the sentinels are reachable and confirm this master, so another may have been ' +
      "promoted: writes are rejected until a majority does (failover.isolation: 'fence')",
  )

/** For a write that was sent before, and now cannot be sent again: what is true of the second time is not of the first. */
export const notSentAgain = (name: string, why: SwitchmasterError): SwitchmasterError =>
  new UncertainWriteError(
    `the connection was lost before the reply to ${name.toUpperCase()}: the command may have been executed, ` +
      `and could not be retried (${why.code}: ${why.message})`,
    { cause: why },
  )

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
        'the transaction was not executed: the connection was lost after MULTI, or one of its commands could not ' +
          'be sent. Call DISCARD, or start again with MULTI',
      )

/** For a command that was the first in flight each time that the server closed the connection. */
export const endsConnections = (name: string, times: number, mayHaveRun: boolean): SwitchmasterError => {
  const message = `the server closed the connection ${times} times before it replied to ${name.toUpperCase()}, so the command is not retried again (maxRetriesPerRequest). Check whether the request exceeds client-query-buffer-limit or the reply exceeds client-output-buffer-limit`
  return mayHaveRun ? new UncertainWriteError(message) : new SwitchmasterError('REPLY_LOST', message)
}

/** For a command that was unanswered each time that a master fell silent. */
export const stallsMasters = (name: string, mayHaveRun: boolean): SwitchmasterError => {
  const outcome = mayHaveRun ? 'It may have been executed' : 'It has changed nothing'
  const message = `the master stopped replying during ${name.toUpperCase()}, and again during its retry, so the command is not retried again. ${outcome}. If it can take longer than down-after-milliseconds, split it into shorter calls`
  return mayHaveRun ? new UncertainWriteError(message) : new SwitchmasterError('REPLY_LOST', message)
}

export const expiryUncertain = (name: string): SwitchmasterError =>
  new UncertainWriteError(
    `the connection was lost before the reply to ${name.toUpperCase()}, and the retry found no key: the first ` +
      'attempt may have made the key expire',
  )

export const aborted = (outcome: Outcome, cause: unknown, whyWritesWait?: string): SwitchmasterError =>
  new SwitchmasterError(
    'ABORTED',
    (outcome === 'unknown'
      ? 'the signal was aborted after the command was sent: it may have been executed'
      : 'the signal was aborted before the command was sent: it will not be executed') +
      (whyWritesWait ? ` (writes are ${whyWritesWait})` : ''),
    { outcome, cause },
  )
