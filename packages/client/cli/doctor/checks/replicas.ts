import { formatAddress, sameAddress } from '#library/base/address.js'
import { isHeldDown, type NodeSeen, type Observation, watching } from '../../cluster/observation.js'
import { standingOf } from '../../cluster/standing.js'
import { hasSpoken } from '../../cluster/visit.js'
import { type Check, outsideFailover } from '../check.js'
import { isMisnamed } from './announced.js'

export const noReplica: Check = {
  code: 'no-replica',
  trigger: 'No sentinel knows a replica of the master.',
  severity: 'critical',
  means: 'The data has no copy, and failover is impossible.',
  cure: 'Start another server and make it a replica:',
  command: 'redis-cli -h NEW-NODE -p 6379 REPLICAOF {host} {port}',
  find: (observation) => {
    const { master } = standingOf(observation)
    const isAlone = watching(observation).every(({ says }) => says.replicas.length === 0)
    return master && isAlone ? [{ ...master, found: 'The sentinels report no replica of this master.' }] : []
  },
}

/** A frozen replica accepts connections and does not reply. One that only this machine cannot reach may still be promoted. */
const isUnavailable = (observation: Observation, node: NodeSeen): boolean => {
  const { seen } = node
  if (seen.type === 'answered' || hasSpoken(seen) || isMisnamed(observation, node)) return false
  return seen.layer === 'answer' || isHeldDown(observation, node)
}

export const noPromotableReplica: Check = {
  code: 'no-promotable-replica',
  trigger: 'Every replica has `replica-priority` 0, is down, or does not reply.',
  severity: 'critical',
  means: 'Sentinel never promotes a replica with priority 0.',
  cure: 'Give a replica a nonzero priority, also in redis.conf:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET replica-priority 100',
  variants: {
    unavailable: {
      when: 'If every replica is down or unresponsive',
      means:
        'Sentinel promotes only a replica that replies. If the master fails now, writes stop until a server returns.',
      cure: 'Start or unblock a replica, but kill none while the master is down. Then check its replication:',
      command: 'redis-cli -h {host} -p {port} INFO replication',
    },
  },
  find: outsideFailover((observation) => {
    const { master } = standingOf(observation)
    const replicas = observation.nodes.filter((node) => !sameAddress(node, master))
    const excluded = replicas.filter(({ seen }) => seen.type === 'answered' && seen.info.slave_priority === '0')
    const unavailable = replicas.filter((node) => isUnavailable(observation, node))
    const [first] = [...excluded, ...unavailable]
    if (first === undefined || excluded.length + unavailable.length < replicas.length) return []
    const reasons = [
      ...excluded.map((node) => `${formatAddress(node)} has replica-priority 0`),
      ...unavailable.map((node) => `${formatAddress(node)} does not reply`),
    ]
    const found = `No replica can be promoted: ${reasons.join(', ')}.`
    return [{ host: first.host, port: first.port, found, ...(excluded.length === 0 && { variant: 'unavailable' }) }]
  }),
}
