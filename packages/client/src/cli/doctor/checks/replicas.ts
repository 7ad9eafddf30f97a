import { formatAddress, sameAddress } from '../../../base/address.js'
import { type NodeSeen, type Observation, watching } from '../../cluster/observation.js'
import { isHeldDown } from '../../cluster/opinion.js'
import { standingOf } from '../../cluster/standing.js'
import { hasSpoken } from '../../cluster/visit.js'
import type { Check } from '../check.js'
import { isMisnamed } from './announced.js'
import { outsideFailover } from './outside-failover.js'

export const noReplica: Check = {
  code: 'no-replica',
  trigger: 'No sentinel knows a replica of the master.',
  severity: 'critical',
  means: 'There is no copy of the data, and nobody can take over.',
  cure: 'Start another Redis, and let it follow the master:',
  command: 'redis-cli -h NEW-NODE -p 6379 REPLICAOF {host} {port}',
  find: (observation) => {
    const { master } = standingOf(observation)
    const isAlone = watching(observation).every(({ says }) => says.replicas.length === 0)
    return master && isAlone ? [{ ...master, found: 'The sentinels know no replica of it.' }] : []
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
  trigger: 'Every replica has `replica-priority` 0, is frozen (it accepts connections but does not reply), or is down.',
  severity: 'critical',
  means: 'Sentinel never promotes a replica of priority 0: when the master fails, writing stops until somebody acts.',
  cure: 'Give a replica a priority, and write it into its redis.conf:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET replica-priority 100',
  variants: {
    unavailable: {
      when: 'If every replica is down or frozen',
      means: 'Sentinel promotes only a replica that replies: if the master fails now, writes stop until one is back.',
      cure: 'Restart or unblock a replica, then check that it replies and follows the master:',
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
