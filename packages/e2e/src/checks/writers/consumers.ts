import type { Job, Message } from '../../workloads/writers/history.js'
import { atMost, type Check, type Evidence } from './evidence.js'

/**
 * The longest time, in milliseconds, for which a subscriber heard nothing of what the master published: from the first
 * message that it missed to the next that it heard, or to the end.
 */
export const deafness = (messages: readonly Message[], end: number): number => {
  let longest = 0
  let since: number | undefined
  for (const { at, heardAt } of [...messages, { at: end, heardAt: end }]) {
    if (heardAt === undefined) since ??= at
    else {
      longest = Math.max(longest, at - (since ?? at))
      since = undefined
    }
  }
  return longest
}

export const deafAtMost = ({ history }: Evidence, maxMs: number): Check =>
  atMost('missed-messages', deafness(history.messages ?? [], history.stoppedAt), maxMs, ' ms')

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

/**
 * Jobs that a worker got a second time. Taking one is a write like any other: where the last writes of a master may be
 * lost, so may this, and the job is in the queue again.
 */
export const takenTwiceAtMost = ({ history: { jobs = [] } }: Evidence, max: number): Check =>
  atMost('repeated-jobs', jobs.filter(({ takenAgainAt }) => takenAgainAt !== undefined).length, max)
