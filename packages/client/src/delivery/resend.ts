import { configError } from '../base/errors.js'
import { reasonOf } from '../base/excerpt.js'
import type { Sendable } from '../ioredis/internals.js'
import { show } from '../options/show.js'
import type { Resend, Unanswered } from '../options/types.js'
import type { DeliveryOptions } from './options.js'

/** What the option `resend` says of one command; `undefined` where it is left to what a second time would do. */
export const saidOf = (resend: Resend, { name, args }: Unanswered): boolean | undefined => {
  if (resend === 'safe' || resend === 'once') return undefined
  if (typeof resend === 'string') return resend === 'all'
  const lower = name.toLowerCase()
  if (typeof resend === 'function')
    return lower === 'multi' || lower === 'exec' || resend({ name: lower, args }) === 'again'
  const listed = lower === 'multi' ? 'exec' : lower
  if (resend.also?.includes(listed)) return true
  return resend.not?.includes(listed) ? false : undefined
}

/**
 * The rule for one command: its own, or the client's. A function of the program that throws, or gives another answer than
 * it may, says `'reject'`, and the client emits an error.
 */
export const ruleFor = (command: Sendable, { redis, resend: ofClient }: DeliveryOptions): Resend => {
  if (!redis.options.autoResendUnfulfilledCommands) return 'none'
  const { resend = ofClient } = command
  if (typeof resend !== 'function') return resend
  return (unanswered) => {
    try {
      const answer: unknown = resend(unanswered)
      if (answer === 'again' || answer === 'reject') return answer
      throw new TypeError(`expected 'again' or 'reject', got ${show(answer)}`)
    } catch (cause) {
      const { name } = unanswered
      const error = configError(
        `the resend function failed for ${name}, so the command was not retried: ${reasonOf(cause)}`,
        cause,
      )
      process.nextTick(() => redis.silentEmit('error', error))
      return 'reject'
    }
  }
}
