import type { NodeSample } from '../cluster/sample.js'
import type { History } from '../traffic/history.js'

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
