import type { NodeSample } from '../../clusters/sample.js'
import { atMost, type Check, type Evidence } from './evidence.js'

/**
 * How old the data of a replica was at worst, in milliseconds: it still had no more than its master had had that long
 * ago. Never too much, since it is counted from what either was seen with; too little by the time between two looks.
 */
export const replicaLag = (samples: readonly NodeSample[]): number => {
  const masters = samples.filter(({ role }) => role === 'master').toSorted((a, b) => a.at - b.at)
  return samples.reduce((longest, { role, replid, offset, askedAt }) => {
    if (role !== 'slave') return longest
    const beyond = masters.find((master) => master.replid === replid && master.offset > offset)
    return beyond === undefined ? longest : Math.max(longest, askedAt - beyond.at)
  }, 0)
}

export const replicaLagAtMost = ({ samples = [] }: Evidence, maxMs: number): Check =>
  atMost('replica-lag', replicaLag(samples), maxMs, ' ms')
