import type { Outcome } from './base/errors.js'
import { specOf } from './commands/spec.js'

/** ioredis rejects with this, without sending the command, if `enableOfflineQueue` is off. */
const OFFLINE = /^Stream isn't writeable/

/** A script that fails in one of these ways has not started. Any other may have written before its error. */
const SCRIPT_REFUSED = /^(NOSCRIPT|ERR Error compiling)/

const ofError = (error: unknown): Outcome => {
  if (!(typeof error === 'object' && error !== null)) return 'unknown'
  const { outcome, name, message, command } = error as Error & { outcome?: unknown; command?: { name: string } }
  if (outcome === 'not-executed' || outcome === 'executed' || outcome === 'unknown') return outcome
  if (OFFLINE.test(message)) return 'not-executed'
  if (name !== 'ReplyError' || command === undefined) return 'unknown'
  return specOf({ name: command.name }).runsScript && !SCRIPT_REFUSED.test(message) ? 'unknown' : 'not-executed'
}

/**
 * Tells whether a failed command ran. It takes any error, and answers `unknown` for one that does not show.
 *
 * It also takes what `exec()` of a pipeline or a transaction resolves with, whose errors are inside. The answer is then
 * `executed` if every command ran, `not-executed` if none did, and otherwise `unknown`.
 *
 * @example
 * ```ts
 * const outcome = await redis.pipeline().set('a', 1).set('b', 2).exec().then(outcomeOf, outcomeOf)
 * ```
 */
export const outcomeOf = (errorOrResults: unknown): Outcome => {
  if (!Array.isArray(errorOrResults)) return ofError(errorOrResults)
  const outcomes = errorOrResults.map((result, index): Outcome => {
    if (!Array.isArray(result)) return 'unknown'
    const [error, reply] = result
    if (error !== null) return ofError(error)
    // The EXEC of a transaction inside a pipeline succeeds with `null`, or with the errors in its reply.
    const isAborted = reply === null && errorOrResults[index - 1]?.[1] === 'QUEUED'
    return isAborted || (Array.isArray(reply) && reply.some((each) => each instanceof Error)) ? 'unknown' : 'executed'
  })
  const [first = 'executed'] = outcomes
  return outcomes.every((outcome) => outcome === first) ? first : 'unknown'
}
