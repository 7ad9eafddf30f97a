import { atMost, type Check, type Evidence } from './evidence.js'

/**
 * Jobs that a worker got a second time. Taking one is a write like any other: where the last writes of a master may be
 * lost, so may this, and the job is in the queue again.
 */
export const takenTwiceAtMost = ({ history: { jobs = [] } }: Evidence, max: number): Check =>
  atMost('repeated-jobs', jobs.filter(({ takenAgainAt }) => takenAgainAt !== undefined).length, max)
