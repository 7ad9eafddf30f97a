import type { Delays } from './judge.js'

/** A sentinel's log, split at the failure. */
export interface SentinelLog {
  readonly before: string
  readonly after: string
}

const tiltsIn = ({ before, after }: SentinelLog): number =>
  Number(before.lastIndexOf('+tilt') > before.lastIndexOf('-tilt')) + (after.match(/\+tilt/g)?.length ?? 0)

/** What was over before the failure excuses nothing. A stall tilts all sentinels at once, so it counts once. */
export const delaysIn = (logs: readonly SentinelLog[]): Delays => ({
  tilts: Math.max(0, ...logs.map(tiltsIn)),
  elections: new Set(logs.flatMap(({ after }) => after.match(/\+new-epoch \d+/g) ?? [])).size,
  hasDetected: logs.some(({ after }) => /\+sdown master.*\+try-failover/s.test(after)),
})
