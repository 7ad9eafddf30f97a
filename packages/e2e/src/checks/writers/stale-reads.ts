import { atMost, type Check, type Evidence } from './evidence.js'

/**
 * Reads that were answered by a server without the latest data: each read asks how many ids there are. Everything that
 * is there in the end and was acknowledged before a read was made has been on the master since, whichever that was; a
 * read that finds fewer was answered by another server.
 */
export const staleReads = ({ history, final }: Evidence): number => {
  const there = new Set(final.survivors)
  const since = history.ops
    .flatMap(({ id, outcome, tDone }) => (outcome === 'ok' && there.has(id) ? [tDone] : []))
    .sort((a, b) => a - b)
  let known = 0
  const reads = (history.reads ?? []).toSorted((a, b) => a.tInvoke - b.tInvoke)
  return reads.filter(({ tInvoke, count }) => {
    while ((since[known] ?? Number.POSITIVE_INFINITY) < tInvoke) known++
    return count < known
  }).length
}

export const staleReadsAtMost = (evidence: Evidence, max: number): Check =>
  atMost('stale-reads', staleReads(evidence), max)
