import { formatAddress, sameAddress } from '#library/base/address.js'
import { answering, infoOf, isHeldDown, type Observation } from '../../cluster/observation.js'
import { isGettingData, progressAsText, progressOf } from '../../cluster/progress.js'
import { type Following, followedBy, otherMasters, replicasOf, standingOf } from '../../cluster/standing.js'
import { type Case, type Check, outsideFailover } from '../check.js'

const FOLLOW = 'redis-cli -h {host} -p {port} REPLICAOF {master_host} {master_port}'

const following = (observation: Observation, whom: Following): Case[] => {
  const { master } = standingOf(observation)
  if (master === undefined) return []
  return replicasOf(observation)
    .filter((node) => !sameAddress(node, master) && followedBy(observation, node.word.info) === whom)
    .map(({ host, port, word: { info } }) => ({
      host,
      port,
      found:
        'The replica replicates from ' +
        `${formatAddress({ host: info.master_host ?? '', port: Number(info.master_port) })}, but the master is ` +
        `${formatAddress(master)}.`,
      values: { master_host: master.host, master_port: master.port },
    }))
}

export const chainedReplica: Check = {
  code: 'chained-replica',
  trigger: 'A replica replicates from another replica.',
  severity: 'warning',
  means: 'It lags further, and depends on that replica.',
  cure: 'Replicate directly from the master:',
  command: FOLLOW,
  find: outsideFailover((observation) => following(observation, 'a replica')),
}

export const strayReplica: Check = {
  code: 'stray-replica',
  trigger: 'A replica has another replication ID than the master, and a source unknown to the sentinels.',
  severity: 'critical',
  means: 'Promoting this replica would replace your data with another dataset.',
  cure: 'Replicate from the master:',
  command: FOLLOW,
  find: outsideFailover((observation) => following(observation, 'a stranger')),
}

export const replicaUnlinked: Check = {
  code: 'replica-unlinked',
  trigger: "A replica's `master_link_status` is not `up`, and the master is not down.",
  severity: 'critical',
  means: 'The replica receives no writes, so promoting it would cause data loss.',
  cure: 'Check its log for authentication, network or resync errors. Show its state:',
  command: 'redis-cli -h {host} -p {port} INFO replication',
  variants: {
    loading: {
      when: 'During a load or a full resync',
      means: 'Until the replica has its data, promoting it would cause data loss.',
      cure: "Let it finish, and restart no node meanwhile. If it starts over, check the master's log. Show its progress:",
      command: 'switchmaster status',
    },
  },
  find: outsideFailover((observation) => {
    // No replica has a link to a master that is down, and none of them is at fault.
    const { master } = standingOf(observation)
    const down = observation.nodes.filter(({ seen }) => seen.type === 'unreached')
    if (down.some((node) => sameAddress(node, master) && isHeldDown(observation, node))) return []
    const masterInfo = infoOf(observation, master)
    return replicasOf(observation)
      .filter(
        ({ word }) => word.info.master_link_status !== 'up' && followedBy(observation, word.info) !== 'a stranger',
      )
      .map(({ host, port, word: { info } }) => {
        const progress = progressOf({ host, port }, info, masterInfo)
        if (isGettingData(progress))
          return { host, port, found: `The replica is ${progressAsText(progress)}.`, variant: 'loading' }
        if (masterInfo.loading === '1')
          return { host, port, found: 'The replica is waiting for the master to load its data.', variant: 'loading' }
        return { host, port, found: `The replica has no replication link to ${info.master_host}:${info.master_port}.` }
      })
  }),
}

export const secondMaster: Check = {
  code: 'second-master',
  trigger: "A node other than the sentinels' master has the master role.",
  severity: 'critical',
  means: 'Writes to this node are lost when it is demoted.',
  cure: 'The sentinels normally demote it about ten seconds after a failover. If they do not:',
  command: FOLLOW,
  find: outsideFailover((observation) => {
    const { master } = standingOf(observation)
    if (master === undefined) return []
    return otherMasters(observation).map(({ host, port }) => ({
      host,
      port,
      found: `The node has the master role, but the sentinels report ${formatAddress(master)}.`,
      values: { master_host: master.host, master_port: master.port },
    }))
  }),
}

export const wrongRole: Check = {
  code: 'wrong-role',
  trigger: "The sentinels' master has another role.",
  severity: 'critical',
  means: 'Clients cannot write to this node.',
  cure: 'Start a failover:',
  command: 'redis-cli -h {sentinel_host} -p {sentinel_port} SENTINEL FAILOVER {name}',
  find: outsideFailover((observation) => {
    const { master } = standingOf(observation)
    return answering(observation)
      .filter((node) => sameAddress(node, master) && node.word.role !== 'master')
      .map(({ host, port, word }) => ({
        host,
        port,
        found: `The sentinels report this node as the master, but it is a ${word.role === 'slave' ? 'replica' : word.role}.`,
      }))
  }),
}
