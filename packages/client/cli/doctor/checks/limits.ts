import { numberIn } from '#library/server/info.js'
import { answering } from '../../cluster/observation.js'
import { lackOfMemory } from '../../cluster/refusal.js'
import { masterNode } from '../../cluster/standing.js'
import { bytes } from '../../quantities.js'
import type { Check } from '../check.js'

const NEAR = 0.9

export const memoryNearLimit: Check = {
  code: 'memory-near-limit',
  trigger: '`used_memory` is at least 90% of `maxmemory`.',
  severity: 'warning',
  means: 'At the limit, the master evicts keys or, with noeviction, rejects writes (OOM).',
  cure: 'Raise maxmemory or store less data. List the largest keys:',
  command: 'redis-cli -h {host} -p {port} --bigkeys',
  find: (observation) =>
    answering(observation).flatMap(({ host, port, word: { info } }) => {
      const limit = numberIn(info, 'maxmemory') ?? 0
      const used = numberIn(info, 'used_memory') ?? 0
      if (limit === 0 || used < limit * NEAR) return []
      return [
        {
          host,
          port,
          found: `${bytes(used)} of ${bytes(limit)} is in use, and maxmemory-policy is ${info.maxmemory_policy}.`,
        },
      ]
    }),
}

export const evictionDiffers: Check = {
  code: 'eviction-differs',
  trigger: '`maxmemory` or `maxmemory-policy` differs between data nodes.',
  severity: 'warning',
  means: 'A failover changes which keys are evicted and which writes are rejected.',
  cure: 'Use the same values on every node and in redis.conf:',
  command:
    'redis-cli -h {host} -p {port} CONFIG SET maxmemory-policy {policy} && redis-cli -h {host} -p {port} CONFIG SET maxmemory {maxmemory}',
  find: (observation) => {
    const nodes = answering(observation).filter(({ word }) => word.info.maxmemory_policy !== undefined)
    const master = masterNode(observation)?.word
    // With a replica's policy or lower limit, the master could evict keys at once.
    const models = [
      ...nodes.filter(({ word }) => word === master),
      ...nodes.filter(({ word }) => word.info.maxmemory_policy === 'noeviction'),
    ]
    // The limit of a full node would make the others refuse writes too.
    const first = models.find(({ word }) => lackOfMemory(word).length === 0) ?? models[0] ?? nodes[0]
    if (first === undefined) return []
    const { maxmemory = '0', maxmemory_policy: policy = '' } = first.word.info
    return nodes
      .filter(({ word: { info } }) => info.maxmemory !== maxmemory || info.maxmemory_policy !== policy)
      .map(({ host, port, word: { info } }) => ({
        host,
        port,
        found:
          `maxmemory is ${info.maxmemory} and maxmemory-policy is ${info.maxmemory_policy}; on ` +
          `${first.host}:${first.port} they are ${maxmemory} and ${policy}.`,
        values: { maxmemory, policy },
      }))
  },
}

const CROWDED = 0.8

export const clientsNearLimit: Check = {
  code: 'clients-near-limit',
  trigger: '`connected_clients` is at least 80% of `maxclients`.',
  severity: 'warning',
  means: 'At the limit, the node rejects new connections, even from sentinels and replicas.',
  cure: 'Close unneeded connections or raise maxclients:',
  command: 'redis-cli -h {host} -p {port} CLIENT LIST',
  find: (observation) =>
    answering(observation).flatMap(({ host, port, word: { info } }) => {
      const limit = numberIn(info, 'maxclients') ?? 0
      const connected = numberIn(info, 'connected_clients') ?? 0
      if (limit === 0 || connected < limit * CROWDED) return []
      return [{ host, port, found: `${connected} of ${limit} connections are in use.` }]
    }),
}
