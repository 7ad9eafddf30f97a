import type { NodeSample } from '../../clusters/sample.js'
import { atMost, type Check, type Evidence } from './evidence.js'

/** Longer than the pause between two looks at a server: what it said before is no news any more. */
const STALE_MS = 300

/** The longest time, in milliseconds, for which two servers at once said that they were master: a split brain. */
export const twoMasters = (samples: readonly NodeSample[]): number => {
  const latest = new Map<string, NodeSample>()
  let since: number | undefined
  let longest = 0
  for (const sample of samples.toSorted((a, b) => a.at - b.at)) {
    latest.set(sample.node, sample)
    const masters = [...latest.values()].filter(({ role, at }) => role === 'master' && sample.at - at < STALE_MS)
    if (masters.length < 2) since = undefined
    else {
      since ??= Math.max(...masters.map(({ at }) => at))
      longest = Math.max(longest, sample.at - since)
    }
  }
  return longest
}

export const twoMastersAtMost = ({ samples = [] }: Evidence, maxMs: number): Check =>
  atMost('two-masters', twoMasters(samples), maxMs, ' ms')
