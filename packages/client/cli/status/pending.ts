import { formatAddress, sameAddress } from '#library/base/address.js'
import { MAX_LAG_BYTES } from '#library/replication/promotable.js'
import { type Fields, numberIn } from '#library/server/info.js'
import { connectedReplicas } from '#library/server/replication.js'
import { addressOf, infoOf, type Observation, type SentinelSeen } from '../cluster/observation.js'
import { progressAsText } from '../cluster/progress.js'
import { failingOver } from '../cluster/standing.js'
import { bytes } from '../quantities.js'
import type { NodeReport } from './node-report.js'

const ofNode = (node: NodeReport, info: Fields, master: Fields): string | false => {
  if (node.progress) return `is ${progressAsText(node.progress)}`
  if (node.state === 'unreachable') return `is unreachable (${node.problem})`
  if (node.state !== 'up') return node.state === 'other-role' ? 'has the wrong role' : `is ${node.state}`
  if (info.master_replid === undefined) return 'refuses INFO'
  if (info.aof_last_write_status === 'err') return 'cannot write to its AOF'
  if (info.master_replid !== master.master_replid) return 'does not replicate from the master'
  // After a resync, the master sends nothing until the replica's first acknowledgement.
  if (connectedReplicas(master).some(({ address, offset }) => offset === 0 && sameAddress(address, node)))
    return 'has not acknowledged its resync'
  return node.lag !== null && node.lag > MAX_LAG_BYTES && `is ${bytes(node.lag)} behind`
}

/** A sentinel promotes by its own record, which can still have the priority 0 with which a node has stopped. */
const isCurrent = (record: Fields, info: Fields): boolean =>
  !/_down|disconnected/.test(record.flags ?? '') &&
  record.runid !== '' &&
  (record['slave-priority'] !== '0' || !numberIn(info, 'slave_priority'))

const ofSentinel = (observation: Observation, { seen }: SentinelSeen, master: NodeReport): string | false => {
  if (seen.type === 'unreached') return `is unreachable (${seen.reason})`
  if (!seen.watches || !sameAddress(seen.watches.master, master)) return 'does not name the master'
  if (seen.info.sentinel_tilt === '1') return 'is in TILT mode'
  const records = [seen.watches.record, ...seen.watches.replicas]
  const missed = observation.nodes.find(
    (node) => !records.some((one) => sameAddress(addressOf(one), node) && isCurrent(one, infoOf(observation, node))),
  )
  return missed !== undefined && `has not seen ${formatAddress(missed)} return`
}

/** What a rolling restart has to wait for. The nodes come first, because the sentinels only notice their state. */
export const pendingIn = (observation: Observation, master: NodeReport, replicas: readonly NodeReport[]): string[] => {
  const nodes = [master, ...replicas].flatMap((node) => {
    const reason = ofNode(node, infoOf(observation, node), infoOf(observation, master))
    return reason ? `${formatAddress(node)} ${reason}` : []
  })
  if (nodes.length > 0) return nodes
  if (failingOver(observation).length > 0) return ['a failover is in progress']
  return observation.sentinels.flatMap((sentinel) => {
    const reason = ofSentinel(observation, sentinel, master)
    return reason ? `sentinel ${formatAddress(sentinel)} ${reason}` : []
  })
}
