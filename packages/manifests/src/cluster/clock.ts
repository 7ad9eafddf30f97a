import { setTimeout as sleep } from 'node:timers/promises'

/** The source of time for retries and waits, which tests replace. */
export interface Clock {
  /** Monotonic milliseconds. */
  readonly now: () => number
  /** Rejects as soon as `signal` aborts. */
  readonly sleep: (ms: number, signal: AbortSignal) => Promise<void>
}

export const systemClock: Clock = {
  now: () => performance.now(),
  sleep: (ms, signal) => sleep(ms, undefined, { signal }),
}
