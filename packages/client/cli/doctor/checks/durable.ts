import { formatAddress } from '#library/base/address.js'
import { patternFor } from '#library/durable/names.js'
import { numberIn } from '#library/server/info.js'
import type { Observation } from '../../cluster/observation.js'
import { masterNode, possibleMasters } from '../../cluster/standing.js'
import { type Case, type Check, outsideFailover } from '../check.js'
import {
  confirmersBeside,
  describeShortfall,
  followersOf,
  isAmong,
  isStrictOn,
  shortfallOf,
} from '../prediction/durability.js'
import { predict } from '../prediction/predict.js'

/** The master, if it has too few replicas for durable writes and these either stop or go on there. */
const lackingReplicas = (observation: Observation, isStrict: boolean): Case[] => {
  const master = masterNode(observation)
  // Without INFO, the master's replicas are unknown.
  if (master?.word.info.role === undefined || isStrictOn(observation, master) !== isStrict) return []
  const followers = followersOf(observation, master)
  // `writes-refused` reports a master with a minimum that has no replica.
  if (isStrict && observation.once?.isPreferred && followers.length === 0) return []
  const shortfall = shortfallOf(observation, master, followers)
  const { host, port } = master
  return shortfall ? [{ host, port, found: describeShortfall(shortfall, 'the master has') }] : []
}

/** The nodes that deny the marker, or a command for durable writes. */
const denyingMarker = (observation: Observation): Case[] =>
  possibleMasters(observation).flatMap(({ host, port, word }) => {
    const marker = word.examined?.marker
    if (!marker?.denied.length) return []
    const { prefix, denied, isKeyDenied } = marker
    // Redis refuses a further pattern for a user who has all keys.
    const rights = [
      ...(isKeyDenied ? [`~${patternFor(prefix)}`] : []),
      ...denied.map((name) => `+${name.toLowerCase()}`),
    ]
    const found = `The user may not ${isKeyDenied ? `use the keys ${patternFor(prefix)}` : `call ${denied.join(', ')}`}.`
    return [{ host, port, found, values: { rights } }]
  })

const RECONNECT = {
  cure: 'Restart or reconnect the missing replicas, or add some. Show those that are connected:',
  command: 'redis-cli -h {host} -p {port} INFO replication',
} as const

const GRANT = {
  cure: 'Set marker.prefix to one that the user may write, or grant the permissions:',
  command: 'redis-cli -h {host} -p {port} ACL SETUSER {user} {rights}',
} as const

export const durableLacksReplicas: Check = {
  code: 'durable-lacks-replicas',
  trigger: "The master has fewer connected replicas that count than the application's `durable` requires.",
  severity: 'critical',
  means: 'Durable writes fail now.',
  ...RECONNECT,
  find: outsideFailover((observation) => lackingReplicas(observation, true)),
}

export const protectionReduced: Check = {
  code: 'protection-reduced',
  trigger:
    "With `durable: 'preferred'`, the master has no connected replica that counts, or a node denies a user of `doctor` " +
    'who may write the marker key or `WAIT`.',
  severity: 'warning',
  means: 'Writes go on without a replica, and a failover can lose them.',
  ...RECONNECT,
  variants: {
    denied: {
      when: 'If the marker or WAIT is denied',
      means:
        'Without the marker, a lost connection leaves writes uncertain. Without WAIT, a failover can lose acknowledged writes.',
      ...GRANT,
    },
  },
  find: outsideFailover((observation) => {
    if (!observation.once?.isPreferred) return []
    const mayWrite = masterNode(observation)?.word.examined?.probe?.write.type !== 'denied'
    const denials = mayWrite ? denyingMarker(observation) : []
    return [...lackingReplicas(observation, false), ...denials.map((one) => ({ ...one, variant: 'denied' }))]
  }),
}

export const durableNeedsAll: Check = {
  code: 'durable-needs-all',
  trigger: "The application has `durable: { replicas: 'all' }`.",
  severity: 'warning',
  means: 'Writes stop while any data node is down, also after a failover.',
  cure: 'One replica is enough for one fault at a time. If you prefer downtime to loss in two, accept this warning:',
  command: 'switchmaster doctor --accept durable-needs-all',
  find: (observation) => {
    const master = masterNode(observation)
    if (master === undefined || observation.once?.durable?.replicas !== 'all') return []
    return [{ host: master.host, port: master.port, found: 'Durable writes wait for all replicas.' }]
  },
}

export const durableAtRisk: Check = {
  code: 'durable-at-risk',
  trigger:
    'A durable write can be confirmed by replicas that Sentinel would not promote, because of their ' +
    "`replica-priority` or because they share the master's host.",
  severity: 'warning',
  means:
    'Durable writes wait for the replica with the lowest replica-priority, and can be lost while it is disconnected.',
  cure: 'Give every promotable node the same priority, also in redis.conf:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET replica-priority {priority}',
  variants: {
    host: {
      when: "If a replica shares the master's host",
      means: 'The loss of that host loses the durable writes that no other replica has yet.',
      cure: 'Replace that replica with one on another machine:',
      command: 'redis-cli -h NEW-NODE -p 6379 REPLICAOF {master_host} {master_port}',
    },
  },
  find: (observation) => {
    const master = masterNode(observation)
    if (master === undefined || !observation.once?.durable) return []
    const risk = predict(observation)
      .filter(({ lossKind, candidates }) => candidates.length > 0 && (lossKind === 'none' || lossKind === 'outranked'))
      .find(({ candidates }) => confirmersBeside(observation, master, candidates).length > 0)
    if (risk === undefined) return []
    const nodes = possibleMasters(observation)
    const priority = nodes.find((node) => risk.candidates.includes(formatAddress(node)))?.word.info.slave_priority
    const values = { priority: priority ?? 100, master_host: master.host, master_port: master.port }
    const confirmers = confirmersBeside(observation, master, risk.candidates)
    const found = `This replica can confirm a durable write, but the loss of ${risk.name} promotes ${risk.candidates.join(' or ')}.`
    // A replica that is passed over for another reason, such as being down, has its own finding.
    return nodes
      .filter((node) => isAmong(confirmers, node))
      .filter((node) =>
        risk.kind === 'host' ? isAmong(risk.servers, node) : node.word.info.slave_priority !== priority,
      )
      .map(({ host, port }) => ({ host, port, found, values, variant: risk.kind }))
  },
}

export const markerDenied: Check = {
  code: 'marker-denied',
  trigger:
    "The application has a strict `durable` or `resend: 'once'`, and the master or a promotable replica denies the user of " +
    '`doctor` the marker key, or a command for it.',
  severity: 'critical',
  means: "While this node is the master, writes with durable or resend: 'once' fail with MARKER_NOT_PERMITTED.",
  ...GRANT,
  find: (observation) => (observation.once?.isPreferred ? [] : denyingMarker(observation)),
}

export const durableEvicted: Check = {
  code: 'durable-evicted',
  trigger:
    'The application has a strict `durable`, and the master or a promotable replica has `maxmemory` and an eviction policy.',
  severity: 'warning',
  means: 'A full master deletes keys that were written durably, and the marker that records which writes have run.',
  cure: 'Let a full master refuse writes instead, on every node and in redis.conf:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET maxmemory-policy noeviction',
  scope: 'every node',
  find: (observation) =>
    // With the default, an eviction policy is the operator's choice for a cache.
    (observation.once?.durable && !observation.once.isPreferred ? possibleMasters(observation) : [])
      .filter(({ word: { info } }) => (numberIn(info, 'maxmemory') ?? 0) > 0 && info.maxmemory_policy !== 'noeviction')
      .map(({ host, port, word }) => ({ host, port, found: `maxmemory-policy is ${word.info.maxmemory_policy}.` })),
}
