import { type Address, formatAddress, sameAddress } from '../base/address.js'
import { hasFlag } from '../sentinels/answer.js'
import type { HistoryPoint } from '../server/replication.js'
import type { ReplicaReport } from './inspect.js'
import type { SentinelReport } from './leader.js'

/**
 * What is left of an earlier failover, in words. Its former master answers as one for some ten seconds, and is listed as
 * a replica: the sentinels could choose it, and throw away all that was written since.
 */
export const wakeOf = (replicas: readonly ReplicaReport[], { history }: HistoryPoint): string | undefined => {
  for (const { address, info } of replicas) {
    if (info?.role === 'master') return `${formatAddress(address)} is listed as a replica but reports the master role`
    if (info?.linked && info.history !== history) return `${formatAddress(address)} replicates from another master`
  }
  return undefined
}

/** After a switch, the sentinels reconnect to every node, and the replicas to the new master. */
const SETTLING_MS = 3000

/** Whether this sentinel has only just switched to that master, or still repoints the replicas to it. */
export const isSettling = ({ master, claim, masterForMs = 0, doubt }: SentinelReport, current: Address): boolean =>
  sameAddress(master, current) && !doubt && claim.epoch > 0 && masterForMs < SETTLING_MS

/**
 * The sentinels that have not seen yet that a former master is a replica by now: they ask every ten seconds. One of them
 * that hears "master" there the next time, from the node that a switchover has just promoted, takes it for the same old
 * story and demotes it (Redis: `+convert-to-slave`, after 8 s in a wrong role). Then all nodes are replicas.
 */
export const unawareOf = (
  replicas: readonly ReplicaReport[],
  reports: readonly SentinelReport[],
): readonly string[] => {
  const demoted = replicas.filter(({ info }) => info?.role === 'slave')
  return reports.flatMap((report) =>
    !report.objection &&
    report.replicas.some(
      (listed) =>
        // One that is merely `disconnected` is about to ask: a demotion closes all connections.
        !hasFlag(listed.record, 's_down') &&
        listed.record['role-reported'] === 'master' &&
        demoted.some(({ address }) => sameAddress(address, listed)),
    )
      ? [report.sentinel]
      : [],
  )
}
