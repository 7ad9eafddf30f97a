import { afterReading, type Clock } from './clock.js'

/** The time that a task has. */
export interface Limit {
  readonly clock: Clock
  readonly ms: number
  /** What its signal is aborted with after that, where somebody is going to read it. */
  readonly late?: Error
  /** Ends it sooner. */
  readonly signal?: AbortSignal | undefined
}

/** Runs a task with a signal that is aborted when its time is over, and leaves no timer. */
export const within = async <T>(
  { clock, ms, late, signal }: Limit,
  task: (signal: AbortSignal) => Promise<T>,
): Promise<T> => {
  const over = new AbortController()
  const stop = afterReading(clock, ms, () => over.abort(late))
  try {
    return await task(signal ? AbortSignal.any([signal, over.signal]) : over.signal)
  } finally {
    stop()
  }
}
