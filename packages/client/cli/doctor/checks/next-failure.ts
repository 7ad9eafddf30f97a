import { downServers, type Observation } from '../../cluster/observation.js'
import { majorityOf, standingOf } from '../../cluster/standing.js'
import type { Case, Check, Variant } from '../check.js'
import { isAmong } from '../prediction/durability.js'
import { onlyHostOf } from '../prediction/failures.js'
import type { Obstacle } from '../prediction/obstacle.js'
import { type Prediction, predict } from '../prediction/predict.js'
import { commandsRenamed } from './successors.js'

const stopsWrites = ({ outcome }: Prediction): boolean => outcome === 'down' || outcome === 'at-risk'

/** Each sentinel lists the replicas in its own order, which must not make equal results look different. */
export const reasonsOf = ({ obstacles }: Prediction): string =>
  obstacles
    .map(({ reason }) => reason)
    .sort()
    .join(' ')

/** No advice lowers a protection because a server is down, and none turns `min-replicas-to-write` off. */
const adviceFor = (observation: Observation, obstacles: readonly Obstacle[], followers: number): string => {
  const { known, quorum } = standingOf(observation)
  const cause = obstacles[0]?.cause ?? ''
  const needed = cause === 'election' ? observation.sentinels : observation.nodes
  if (downServers(observation).some((server) => isAmong(needed, server))) return 'degraded'
  if (cause === 'election') return quorum > majorityOf(known) ? 'quorum' : cause
  if (obstacles.some((one) => one.cause === 'durable')) return 'durable'
  return cause === 'min-replicas' && followers === 0 ? 'last-replica' : cause
}

/** Failures that stop the writes for the same reason make one case, which names the first of them. */
const casesOf = (
  observation: Observation,
  predictions: readonly Prediction[],
  when: (name: string) => string,
): Case[] => {
  const { known, master } = standingOf(observation)
  if (master === undefined) return []
  const majority = majorityOf(known)
  const followers = Math.min(...predictions.flatMap(({ obstacles }) => obstacles.flatMap((one) => one.followers ?? [])))
  const values = { majority, followers, master_host: master.host, master_port: master.port }
  return [...Map.groupBy(predictions, reasonsOf)].map(([reasons, group]) => {
    const [{ name, outcome, obstacles, servers }] = group as [Prediction]
    const { host, port } = servers[0] ?? master
    const found = `Writes ${outcome === 'down' ? 'stop' : 'may stop'} ${when(name)}. ${reasons}`
    return { host, port, found, values, variant: adviceFor(observation, obstacles, followers) }
  })
}

const MORE_SENTINELS = {
  cure: 'Run at least three sentinels, each on its own machine. Check the votes:',
  command: 'redis-cli -h {sentinel_host} -p {sentinel_port} SENTINEL CKQUORUM {name}',
} as const

const quorumAdvice = (means: string): Variant => ({
  when: 'If the quorum is above a majority',
  means,
  cure: 'Set the quorum to a majority on every sentinel:',
  command: 'redis-cli -h {sentinel_host} -p {sentinel_port} SENTINEL SET {name} quorum {majority}',
  scope: 'every sentinel',
})

const DEGRADED: Variant = {
  when: 'If servers are down',
  means: 'The cluster has no server to spare until those that are down have returned.',
  cure: 'Restart them, leave the settings as they are, and check again:',
  command: 'switchmaster doctor',
}

const ADD_REPLICA = 'redis-cli -h NEW-NODE -p 6379 REPLICAOF {master_host} {master_port}'

const MEANS = 'The cluster does not recover from this one failure by itself.'

export const failureStopsWrites: Check = {
  code: 'failure-stops-writes',
  trigger:
    'Writes would not resume after the loss of one node, sentinel or host. It is reported only if there is no other ' +
    'critical finding, which is usually its cause.',
  severity: 'critical',
  isFallback: true,
  means: MEANS,
  cure: 'Fix the cause, for which the other findings have the commands, and check again:',
  command: 'switchmaster doctor',
  variants: {
    degraded: DEGRADED,
    election: { when: 'If too few sentinels would remain', means: MEANS, ...MORE_SENTINELS },
    quorum: quorumAdvice(MEANS),
    'no-candidate': {
      when: 'If no replica could be promoted',
      means: MEANS,
      cure: 'Run a replica with a nonzero priority on another machine:',
      command: ADD_REPLICA,
    },
    durable: {
      when: 'If too few replicas would confirm durable writes',
      means: MEANS,
      cure: 'Run one more promotable replica than durable requires, each on its own machine:',
      command: ADD_REPLICA,
    },
    'last-replica': {
      when: 'If no replica would remain',
      means: MEANS,
      cure: 'min-replicas-to-write needs at least two replicas. Add one on another machine:',
      command: ADD_REPLICA,
    },
    'min-replicas': {
      when: 'If too few replicas would remain',
      means: MEANS,
      cure: 'Add a replica on another machine, or require fewer, on every node and in redis.conf:',
      command: 'redis-cli -h {host} -p {port} CONFIG SET min-replicas-to-write {followers}',
      scope: 'every node',
    },
  },
  find: (observation) => {
    // `durable-needs-all` reports the downtime that the application has chosen, and can be accepted.
    const chosen = observation.once?.durable?.replicas === 'all' ? { ...observation, once: undefined } : observation
    const certain = predict(chosen).filter((one) => stopsWrites(one) && !one.isAssumed)
    return casesOf(observation, certain, (name) => `after the loss of ${name}`)
  },
}

const NO_SPARE = "No failover happens if one sentinel is down, or fails together with the master's machine."

export const noSpareSentinel: Check = {
  code: 'no-spare-sentinel',
  trigger:
    'The addresses do not show which servers share a machine, and no leader could be elected after the loss of the ' +
    'master together with one sentinel.',
  severity: 'warning',
  isFallback: true,
  means: NO_SPARE,
  ...MORE_SENTINELS,
  variants: { degraded: DEGRADED, quorum: quorumAdvice(NO_SPARE) },
  find: (observation) => {
    const [masterAlone, ...others] = predict(observation)
    if (masterAlone?.obstacles.some(({ cause }) => cause === 'election')) return []
    const worse = others.filter((one) => one.isAssumed && stopsWrites(one) && one.obstacles[0]?.cause === 'election')
    return casesOf(observation, worse, (name) => `if the ${name} share a machine, and it fails`)
  },
}

export const outcomeUnknown: Check = {
  code: 'outcome-unknown',
  trigger:
    'The outcome of a failure depends on something that `doctor` cannot judge, such as a replica that the sentinels do ' +
    'not list. It is reported only if there is no critical finding.',
  severity: 'warning',
  isFallback: true,
  means: 'The cluster may or may not recover from this failure.',
  cure: 'If you have checked the cause in another way, accept this warning:',
  command: 'switchmaster doctor --accept outcome-unknown',
  find: (observation) => {
    // No application's user may read settings. They are listed as not checked.
    const unknown = predict(observation).find(
      ({ outcome, obstacles }) => outcome === 'unknown' && obstacles.some(({ isHidden }) => !isHidden),
    )
    const [server] = unknown?.servers ?? []
    // Renamed commands make every failover unknown, and have their own warning.
    if (unknown === undefined || server === undefined || commandsRenamed.find(observation).length > 0) return []
    const found = `It is unknown whether writes resume after the loss of ${unknown.name}. ${reasonsOf(unknown)}`
    return [{ host: server.host, port: server.port, found }]
  },
}

export const singleHost: Check = {
  code: 'single-host',
  trigger: 'All servers have the same address, and it is not a loopback address.',
  severity: 'warning',
  means: 'If this address is one machine, its failure stops the whole cluster.',
  cure: 'Spread the servers over three machines. If the address is that of a load balancer, accept this warning:',
  command: 'switchmaster doctor --accept single-host',
  find: (observation) => {
    const [host, { master }] = [onlyHostOf(observation), standingOf(observation)]
    return host && master ? [{ ...master, found: `Every data node and sentinel has the address ${host}.` }] : []
  },
}
