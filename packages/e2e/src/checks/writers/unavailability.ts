import type { NodeSample } from '../../clusters/sample.js'
import { acknowledged, type History } from '../../workloads/writers/history.js'
import { atMost, type Check, type Evidence } from './evidence.js'

/** A period without an acknowledgement. */
export interface Gap {
  readonly from: number
  readonly to: number
}

/**
 * Returns the longest period in which no worker received an acknowledgement. If the client never recovers, the period
 * lasts until the writers stop.
 */
export const longestGap = (history: History): Gap => {
  const { startedAt, stoppedAt } = history
  const times = acknowledged(history)
    .map((op) => op.tDone)
    .filter((at) => at > startedAt && at < stoppedAt)
    .sort((a, b) => a - b)
  let longest: Gap = { from: startedAt, to: startedAt }
  let from = startedAt
  for (const to of [...times, stoppedAt]) {
    if (to - from > longest.to - longest.from) longest = { from, to }
    from = to
  }
  return longest
}

/** How long nobody could write. */
export const unavailability = ({ history }: Evidence, maxGapMs: number): Check => {
  const { from, to } = longestGap(history)
  return atMost('write-downtime', to - from, maxGapMs, ' ms')
}

/**
 * The longest time in which no server was master, in milliseconds: no client could have written then. Each server says
 * what it is twenty times a second.
 */
export const floorOf = ({ startedAt, stoppedAt }: History, samples: readonly NodeSample[]): number => {
  const times = samples
    .filter(({ role, at }) => role === 'master' && at > startedAt && at < stoppedAt)
    .map(({ at }) => at)
    .sort((a, b) => a - b)
  let from = startedAt
  let longest = 0
  for (const to of [...times, stoppedAt]) {
    longest = Math.max(longest, to - from)
    from = to
  }
  return longest
}
