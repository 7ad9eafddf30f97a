import { ManifestsError } from '../errors.js'
import type { Clock } from './clock.js'
import { isTransient, retryAfterMs } from './retry.js'

/** The outcome of one check: its result, or what is still missing. */
export type Check<T> = { readonly result: T } | { readonly missing: readonly string[] }

/** How long and how often to check. */
export interface Polling {
  readonly clock: Clock
  readonly timeoutMs: number
  readonly everyMs: number
  readonly signal: AbortSignal
  /** Called whenever the list of what is missing changes. */
  readonly onWaiting?: (missing: readonly string[]) => void
}

const isOutage = (error: unknown): error is ManifestsError =>
  error instanceof ManifestsError && (error.code === 'CLUSTER_UNREACHABLE' || isTransient(error.cause))

/**
 * Repeats `check` until it has a result or the timeout has passed, and returns the last outcome. An outage of the API
 * server does not end the wait, because the pods make progress without it.
 */
export const poll = async <T>(
  check: () => Promise<Check<T>>,
  { clock, timeoutMs, everyMs, signal, onWaiting }: Polling,
): Promise<Check<T>> => {
  const deadline = clock.now() + timeoutMs
  let reported = ''
  while (true) {
    let delay = everyMs
    const outcome = await check().catch((error: unknown) => {
      if (!isOutage(error)) throw error
      delay = Math.max(everyMs, retryAfterMs(error.cause) ?? 0)
      return { missing: [error.message.replace(/\.$/, '')] }
    })
    if ('result' in outcome) return outcome
    if (outcome.missing.join() !== reported) onWaiting?.(outcome.missing)
    reported = outcome.missing.join()
    const left = deadline - clock.now()
    if (left <= 0) return outcome
    await clock.sleep(Math.min(delay, left), signal)
  }
}
