import { formatAddress, sameAddress } from '#library/base/address.js'
import { numberIn } from '#library/server/info.js'
import {
  addressOf,
  answering,
  isDown,
  isHeldDown,
  type NodeSeen,
  type Observation,
  recordsOf,
  repliesWithErrors,
  type SentinelSeen,
  watching,
} from '../../cluster/observation.js'
import { hasDiskError } from '../../cluster/refusal.js'
import { masterNode, standingOf } from '../../cluster/standing.js'
import { hasSpoken } from '../../cluster/visit.js'
import { duration } from '../../quantities.js'
import { type Case, type Check, outsideFailover } from '../check.js'
import { RESTORE_MASTER } from '../safety.js'
import { isMisnamed } from './announced.js'
import { reasonFor } from './unreachable.js'

/** Servers that neither this machine nor the sentinels reach. */
const lost = (observation: Observation, servers: ReadonlyArray<NodeSeen | SentinelSeen>): Case[] =>
  servers.flatMap((server) => {
    const { host, port, seen } = server
    if (seen.type !== 'unreached' || hasSpoken(seen) || !isHeldDown(observation, server)) return []
    if (isMisnamed(observation, server)) return []
    const times = recordsOf(observation, { host, port }).map((record) => numberIn(record, 's-down-time') ?? 0)
    return [{ host, port, found: `Down for ${duration(Math.max(0, ...times))}: ${reasonFor(seen)}.` }]
  })

/** The lost data nodes: the master that the sentinels name, or all the others. */
const lostNodes = (observation: Observation, isMaster: boolean): Case[] => {
  const { master } = standingOf(observation)
  return lost(observation, observation.nodes).filter((node) => sameAddress(node, master) === isMaster)
}

export const sentinelGone: Check = {
  code: 'sentinel-gone',
  trigger: 'A sentinel is unreachable, and another reports it as down or disconnected.',
  severity: 'warning',
  means: 'It still counts when the majority is calculated.',
  cure: 'Restart it. If it was removed permanently, reset the other sentinels, 30 s apart, while the master is up:',
  command: 'redis-cli -h {sentinel_host} -p {sentinel_port} SENTINEL RESET {pattern}',
  scope: 'every sentinel',
  find: (observation) => lost(observation, observation.sentinels),
}

export const replicaGone: Check = {
  code: 'replica-gone',
  trigger: 'A replica is unreachable, and a sentinel reports it as down or disconnected.',
  severity: 'warning',
  means: 'One data copy and failover candidate is missing.',
  cure: 'Restart it. If it was removed permanently, reset the sentinels, 30 s apart, while the master is up:',
  command: 'redis-cli -h {sentinel_host} -p {sentinel_port} SENTINEL RESET {pattern}',
  scope: 'every sentinel',
  find: (observation) => lostNodes(observation, false),
}

export const masterDown: Check = {
  code: 'master-down',
  trigger: 'The master is unreachable, and a sentinel reports it as down or disconnected.',
  severity: 'critical',
  means: 'Writes fail until a replica is promoted or the master returns.',
  // A forced failover needs no majority, and promotes a replica whatever it lacks.
  cure: `If no failover follows, do not force one or start an empty master. ${RESTORE_MASTER} Show the state:`,
  command: 'switchmaster status',
  find: (observation) => lostNodes(observation, true),
}

export const sentinelAuthFails: Check = {
  code: 'sentinel-auth-fails',
  trigger: "The master replies to `doctor`, but answers a sentinel's `PING` with an error.",
  severity: 'critical',
  means: 'This sentinel considers the master down, and cannot discover the replicas or the other sentinels.',
  cure: "Give it the data nodes' password. With ACLs, also check its auth-user:",
  command: 'redis-cli -h {host} -p {port} SENTINEL SET {name} auth-pass {password}',
  find: (observation) => {
    const master = masterNode(observation)
    // A master that cannot save rejects every PING.
    if (master === undefined || hasDiskError(master.word)) return []
    const found = `The master ${formatAddress(master)} rejects this sentinel, whose auth-pass is probably missing or wrong.`
    const values = { password: { passwordOf: master.examined.sentinelUser ?? 'default', on: 'node' } } as const
    return watching(observation)
      .filter(({ says: { record } }) => sameAddress(addressOf(record), master) && repliesWithErrors(record))
      .map(({ host, port }) => ({ host, port, found, values }))
  },
}

export const sentinelCannotReach: Check = {
  code: 'sentinel-cannot-reach',
  trigger: 'A sentinel reports a data node as down, although the node replies to `doctor`.',
  severity: 'warning',
  means: 'This sentinel cannot promote or reconfigure the node. Its auth-pass may be wrong, or a firewall blocks it.',
  cure: "Check the sentinel's credentials and its route to the node. Show what it sees:",
  command: 'redis-cli -h {host} -p {port} SENTINEL REPLICAS {name}',
  find: outsideFailover((observation) => {
    // A sentinel also reports a master as down that has become a replica, which is the check `wrong-role`.
    const { master } = standingOf(observation)
    const up = answering(observation)
      .filter((node) => !sameAddress(node, master) || node.word.role === 'master')
      // A node that cannot save rejects every PING, which is the check `disk-fails`.
      .filter(({ word }) => !hasDiskError(word))
      // With master-reboot-down-after-period, a sentinel reports a master as down while it loads.
      .filter(({ word }) => word.info.loading !== '1')
    return watching(observation).flatMap(({ host, port, says }) => {
      const down = [says.record, ...says.replicas].filter(isDown).map(addressOf)
      const missed = up.filter((node) => down.some((one) => sameAddress(one, node))).map(formatAddress)
      return missed.length > 0 ? [{ host, port, found: `This sentinel reports ${missed.join(', ')} as down.` }] : []
    })
  }),
}
