import { causeOf, refusalOf } from '../delivery/retry/refusal.js'
import { OPENING_REPLIES } from './marker.js'

/**
 * Why a server accepts no batch.
 *
 * - `moved`: it is not the master.
 * - `not-now`: it has too few replicas, or is busy with a script.
 * - `full`: it has reached `maxmemory`, and refuses even DEL inside MULTI.
 * - `forbidden`: the user may not use the marker.
 * - `broken`: any other reason, which waiting does not remove.
 */
export type Obstacle = 'moved' | 'not-now' | 'full' | 'forbidden' | 'broken'

export const obstacleOf = (error: Error): Obstacle => {
  const { message } = causeOf(error)
  if (message.startsWith('ERR WAIT cannot be used with')) return 'moved'
  if (message.startsWith('BUSY ')) return 'not-now'
  if (message.startsWith('OOM ')) return 'full'
  return refusalOf(causeOf(error)) ?? (message.startsWith('NOPERM ') ? 'forbidden' : 'broken')
}

export const isError = (reply: unknown): reply is Error => reply instanceof Error

/** Whether the same command would be accepted in another state of the server. */
const isTemporary = (reply: unknown): reply is Error =>
  isError(reply) && !['forbidden', 'broken'].includes(obstacleOf(reply))

/** `results` are those of the application's commands. */
export type Outcome =
  | { readonly type: 'executed'; readonly results: readonly unknown[] }
  /** MULTI was refused, so the server has executed the commands one by one. */
  | { readonly type: 'unframed'; readonly results: readonly unknown[] }
  /** A watched key has changed: the marker, or one of the application's. */
  | { readonly type: 'skipped' }
  /** Redis would not queue some commands, for reasons of their own. */
  | { readonly type: 'invalid' }
  | { readonly type: 'refused'; readonly error: Error }

/** Reads the replies to a batch: those of its opening, one for each queued command, and that of EXEC. */
export const readOutcome = (replies: readonly unknown[]): Outcome => {
  const exec = replies.at(-1)
  if (Array.isArray(exec)) return { type: 'executed', results: exec.slice(1) }
  const [, , multi, update] = replies
  if (isError(multi)) return { type: 'unframed', results: replies.slice(OPENING_REPLIES, -1) }
  if (!isError(exec)) return { type: 'skipped' }
  const cause = causeOf(exec)
  const error = isError(update) ? update : cause !== exec ? cause : replies.slice(OPENING_REPLIES, -1).find(isTemporary)
  return error ? { type: 'refused', error } : { type: 'invalid' }
}
