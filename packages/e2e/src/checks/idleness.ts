import type { Job } from '../traffic/history.js'
import { atMost, type Check, type Evidence } from './evidence.js'

/**
 * The longest time, in milliseconds, for which a blocked worker got no job although there was one: from when it was put in
 * the queue to when the worker took it or a later one. A job that a failover has lost need not be taken.
 */
export const idleness = (jobs: readonly Job[], end: number): number => {
  let taken = end
  let longest = 0
  for (const { at, takenAt } of jobs.toReversed()) {
    taken = Math.min(taken, takenAt ?? Number.POSITIVE_INFINITY)
    longest = Math.max(longest, taken - at)
  }
  return longest
}

export const idleAtMost = ({ history }: Evidence, maxMs: number): Check =>
  atMost('worker-stall', idleness(history.jobs ?? [], history.stoppedAt), maxMs, ' ms')
