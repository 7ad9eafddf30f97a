import { duration } from '../../../terminal/format.js'
import type { RoundCheck } from './check.js'

const MIN_RESYNC_MS = 10_000

const BEGIN = /(?:MASTER|PRIMARY) <-> REPLICA sync started/
const END = /(?:MASTER|PRIMARY) <-> REPLICA sync: Finished with success/

/** A log line begins like `123:S 28 Dec 2026 18:12:11.000`. */
const timeOf = (line: string): number => Date.parse(line.split(' ').slice(1, 5).join(' '))

/** How long each full resync in a data node's log took, from its connection to the master until the data was loaded. */
export const resyncsIn = (log: string): readonly number[] => {
  const lines = log.split('\n').filter((line) => BEGIN.test(line) || END.test(line))
  return lines.flatMap((line, index) => (END.test(line) ? [timeOf(line) - timeOf(lines[index - 1] ?? line)] : []))
}

/** The hook pauses the old master before the promotion, so every node can continue from the new master's history. */
export const resyncs: RoundCheck = ({ hasHooks }, { fault, fullResyncs = 0 }) =>
  hasHooks && fault === 'planned' && fullResyncs > 0 ? [`a planned failover needed ${fullResyncs} full resyncs`] : []

/** A run whose resyncs were all short has not tested what it claims. A replica that joins another's sync waits less. */
export const shortResyncs = (resyncsMs: readonly number[]): readonly string[] => {
  const longest = Math.max(...resyncsMs)
  return resyncsMs.length > 0 && !(longest > MIN_RESYNC_MS)
    ? [`the longest full resync took only ${duration(longest)}`]
    : []
}
