import type { ClusterEvent } from '@switchmaster/e2e'

/** The rounds of voting that failed before this master had a leader. Each candidate of a tie reports the same round. */
export const failedElections = (events: readonly ClusterEvent[], masterName: string): number => {
  const bySentinel = new Map<string, number>()
  for (const event of events) {
    if (event.kind !== 'sentinel' || !event.payload.startsWith(`master ${masterName} `)) continue
    if (event.channel === '+elected-leader') break
    if (event.channel === '-failover-abort-not-elected')
      bySentinel.set(event.sentinel, (bySentinel.get(event.sentinel) ?? 0) + 1)
  }
  return Math.max(0, ...bySentinel.values())
}
