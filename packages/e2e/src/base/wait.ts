import { setTimeout as sleep } from 'node:timers/promises'
import { HarnessError, messageOf } from './errors.js'

/** Options that bound a wait. */
export interface WaitOptions {
  /** The timeout in milliseconds. */
  readonly timeoutMs?: number
  /** Aborts the wait. */
  readonly signal?: AbortSignal
}

/** Options for {@link until}. */
export interface UntilOptions {
  /** The timeout in milliseconds. */
  readonly timeoutMs: number
  /** The polling interval in milliseconds. Default: 20. */
  readonly everyMs?: number
  /** Completes the message "Timed out after N ms waiting for ...". */
  readonly what: string
  /** Returns details for the timeout error, such as the last state or the servers' logs. */
  readonly explain?: () => string | Promise<string>
  /** Aborts the wait. */
  readonly signal?: AbortSignal | undefined
}

/**
 * Polls `look` until it returns a value other than `undefined`. Errors are retried, except a {@link HarnessError},
 * which ends the wait.
 */
export const until = async <T>(
  look: () => Promise<T | undefined> | T | undefined,
  options: UntilOptions,
): Promise<T> => {
  const deadline = performance.now() + options.timeoutMs
  let lastError: unknown
  while (true) {
    options.signal?.throwIfAborted()
    try {
      const seen = await look()
      if (seen !== undefined) return seen
      lastError = undefined
    } catch (error) {
      if (error instanceof HarnessError) throw error
      lastError = error
    }
    if (performance.now() >= deadline) break
    await sleep(options.everyMs ?? 20, undefined, options.signal ? { signal: options.signal } : {})
  }
  const details = [lastError === undefined ? '' : messageOf(lastError), (await options.explain?.()) ?? '']
  const message = [
    `Timed out after ${options.timeoutMs} ms waiting for ${options.what}.`,
    ...details.filter(Boolean),
  ].join('\n')
  throw new HarnessError('TIMED_OUT', message, lastError)
}

/** Rejects when `signal` is aborted. A later result of `promise` is ignored. */
export const abortable = <T>(promise: Promise<T>, signal: AbortSignal): Promise<T> =>
  new Promise((resolve, reject) => {
    const aborted = () => reject(signal.reason)
    signal.addEventListener('abort', aborted, { once: true })
    promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', aborted))
    if (signal.aborted) aborted()
  })

/** Sleeps for `ms`. An abort ends the sleep early and is no error. */
export const sleepOrAbort = async (ms: number, signal: AbortSignal): Promise<void> => {
  await sleep(ms, undefined, { signal }).catch(() => {})
}
