import { ManifestsError } from '../errors.js'
import type { Clock } from './clock.js'
import { isTransient, retryAfterMs } from './retry.js'

/** The outcome of one check: its result, or what is still missing. */
export type Check<T> = { readonly result: T } | { readonly missing: readonly string[] }

/** Describes the work that a wait depends on, and tells whether it has advanced since the last call. */
export type Work = () => Promise<{ readonly lines: readonly string[]; readonly hasAdvanced: boolean }>

/** How long and how often to check. */
export interface Polling {
  readonly clock: Clock
  readonly timeoutMs: number
  /** Whether the timeout starts again whenever `work` advances. A timeout that the user has chosen does not. */
  readonly isExtensible?: boolean
  readonly work?: Work | undefined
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
  { clock, timeoutMs, isExtensible, work, everyMs, signal, onWaiting }: Polling,
): Promise<Check<T>> => {
  let deadline = clock.now() + timeoutMs
  const checkWithWork = async (): Promise<Check<T>> => {
    const outcome = await check()
    if ('result' in outcome || !work) return outcome
    const { lines, hasAdvanced } = await work()
    if (hasAdvanced && isExtensible) deadline = clock.now() + timeoutMs
    return { missing: [...outcome.missing, ...lines] }
  }
  let reported = ''
  while (true) {
    let delay = everyMs
    const outcome = await checkWithWork().catch((error: unknown) => {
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
