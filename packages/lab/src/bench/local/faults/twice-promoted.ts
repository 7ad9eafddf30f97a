import type { ClusterEvent, Op } from '@switchmaster/e2e'
import { switchesOf } from '@switchmaster/e2e/internal'

/** The replicas that were promoted since a moment, one after the other. */
export const promotedSince = (events: readonly ClusterEvent[], since: number): readonly string[] =>
  switchesOf(events)
    .filter(({ at }) => at >= since)
    .map(({ to }) => to)

/** What became of a run in which the sentinels promoted more than one: who acknowledged what was lost. */
export const describeTwice = (promoted: readonly string[], lost: readonly Op[]): string => {
  const byServer = Map.groupBy(lost, ({ server }) => server ?? 'an unknown server')
  const who = [...byServer].map(([server, ops]) => {
    const turn = promoted.indexOf(server)
    return `${ops.length} by ${turn < 0 ? server : `${server} (promotion ${turn + 1})`}`
  })
  const loss =
    lost.length === 0 ? 'nothing was lost' : `${lost.length} acknowledged writes were lost, ${who.join('; ')}`
  return `${promoted.length} replicas were promoted in sequence, ${promoted.join(', ')}: ${loss}`
}
