import { formatAddress } from '../../../base/address.js'
import { patternFor } from '../../../once/names.js'
import { numberIn } from '../../../server/info.js'
import { masterNode, possibleMasters } from '../../cluster/standing.js'
import { type Check, outsideFailover } from '../check.js'
import { confirmersBeside, describeShortfall, followersOf, isAmong, shortfallOf } from '../prediction/durability.js'
import { predict } from '../prediction/predict.js'

export const durableLacksReplicas: Check = {
  code: 'durable-lacks-replicas',
  trigger: "The master has fewer connected replicas that count than the application's `durable` requires.",
  severity: 'critical',
  means: 'Durable writes fail now.',
  cure: 'Restart or reconnect the missing replicas, or add some. Show those that are connected:',
  command: 'redis-cli -h {host} -p {port} INFO replication',
  find: outsideFailover((observation) => {
    const master = masterNode(observation)
    // Without INFO, the master's replicas are unknown.
    if (master?.word.info.role === undefined) return []
    const shortfall = shortfallOf(observation, master, followersOf(observation, master))
    return shortfall
      ? [{ host: master.host, port: master.port, found: describeShortfall(shortfall, 'the master has') }]
      : []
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
    "The application has `durable` or `resend: 'once'`, and the master or a promotable replica denies the user of " +
    '`doctor` the marker key, or a command for it.',
  severity: 'critical',
  means: "While this node is the master, writes with durable or resend: 'once' fail with MARKER_NOT_PERMITTED.",
  cure: 'Set marker.prefix to one that the user may write, or grant the permissions:',
  command: 'redis-cli -h {host} -p {port} ACL SETUSER {user} {rights}',
  find: (observation) =>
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
    }),
}

export const durableEvicted: Check = {
  code: 'durable-evicted',
  trigger: 'The application is durable, and the master or a promotable replica has `maxmemory` and an eviction policy.',
  severity: 'warning',
  means: 'A full master deletes keys that were written durably, and the marker that records which writes have run.',
  cure: 'Let a full master refuse writes instead, on every node and in redis.conf:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET maxmemory-policy noeviction',
  scope: 'every node',
  find: (observation) =>
    (observation.once?.durable ? possibleMasters(observation) : [])
      .filter(({ word: { info } }) => (numberIn(info, 'maxmemory') ?? 0) > 0 && info.maxmemory_policy !== 'noeviction')
      .map(({ host, port, word }) => ({ host, port, found: `maxmemory-policy is ${word.info.maxmemory_policy}.` })),
}
