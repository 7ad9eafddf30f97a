import { configError, type Outcome } from '../base/errors.js'
import { show } from '../options/show.js'
import { aborted } from './errors.js'

/**
 * An answer with a signal to it. `giveUp` rejects the command where it still waits to be sent, and returns whether it
 * did; what has been sent cannot be called back.
 */
export const abortable = <T>(
  answer: Promise<T>,
  signal: AbortSignal,
  giveUp: (answer: Promise<unknown>, error: Error) => boolean,
  whyWritesWait?: () => string | undefined,
): Promise<T> =>
  new Promise((resolve, reject) => {
    if (!('addEventListener' in Object(signal))) {
      throw configError(`Expected the second argument of abortable() to be an AbortSignal, got ${show(signal)}.`)
    }
    const error = (outcome: Outcome): Error => aborted(outcome, signal.reason, whyWritesWait?.())
    const abort = () => {
      if (!giveUp(answer, error('not-executed'))) reject(error('unknown'))
    }
    const settle = () => signal.removeEventListener('abort', abort)
    signal.addEventListener('abort', abort, { once: true })
    if (signal.aborted) abort()
    answer.then(resolve, reject).finally(settle)
  })
