import { numberIn } from '#library/server/info.js'
import { usesAof } from '#library/server/persistence.js'
import { answering, type NodeWord, type Observation } from '../../cluster/observation.js'
import { masterNode, possibleMasters } from '../../cluster/standing.js'
import type { Case, Check } from '../check.js'
import { differenceOf } from '../users.js'
import { versionOf } from './versions.js'

// These checks find what would change for the application when a replica becomes the master.

type Difference = Pick<Case, 'found' | 'values'>

const compared = (
  observation: Observation,
  differences: (master: NodeWord, replica: NodeWord) => Difference[],
): Case[] => {
  const master = masterNode(observation)
  if (master === undefined) return []
  return possibleMasters(observation).flatMap(({ host, port, word }) =>
    differences(master.word, word).map((difference) => ({ host, port, ...difference })),
  )
}

export const usersDiffer: Check = {
  code: 'users-differ',
  trigger:
    'An enabled ACL user of the master is missing on a promotable replica, or has other passwords or permissions.',
  severity: 'warning',
  means: 'ACLs are not replicated, so a failover changes what this user can do.',
  cure: 'Create the same users on every node, also in the ACL file or redis.conf. Show those of this node:',
  command: 'redis-cli -h {host} -p {port} ACL LIST',
  find: (observation) =>
    compared(observation, (master, replica) => {
      const [own, there] = [master.examined?.users, replica.examined?.users]
      return [...(own && there ? own : [])].flatMap(([name, user]) => {
        const difference = differenceOf(name, user, there?.get(name), versionOf(master) === versionOf(replica))
        return difference ? [{ found: `The master's user '${name}' ${difference} on this replica.` }] : []
      })
    }),
}

/** A lower value on the new master would reject what the present one accepts. */
export const LIMITS = ['maxclients', 'proto-max-bulk-len', 'client-query-buffer-limit'] as const

export const limitsDiffer: Check = {
  code: 'limits-differ',
  trigger: `A promotable replica has a lower value than the master for one of ${LIMITS.map((name) => `\`${name}\``).join(', ')}.`,
  severity: 'warning',
  means: 'After a failover, connections or large values that work now can be rejected.',
  cure: "Use the master's value, also in redis.conf:",
  command: 'redis-cli -h {host} -p {port} CONFIG SET {setting} {limit}',
  find: (observation) =>
    compared(observation, (master, replica) =>
      LIMITS.flatMap((setting) => {
        const [limit, own] = [master, replica].map(({ examined }) => numberIn(examined?.config ?? {}, setting))
        if (limit === undefined || own === undefined || own >= limit) return []
        return [{ found: `${setting} is ${own}, but ${limit} on the master.`, values: { setting, limit } }]
      }),
    ),
}

export const persistenceDiffers: Check = {
  code: 'persistence-differs',
  trigger: 'The master has an append-only file, and a promotable replica has only snapshots.',
  severity: 'warning',
  means: 'After a failover, a restart of the new master loses every write since its last snapshot.',
  cure: 'Enable the append-only file, also in redis.conf:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET appendonly yes',
  find: (observation) =>
    compared(observation, (master, { info, examined }) =>
      // `no-persistence` reports a replica without snapshots.
      usesAof(master.info) && info.aof_enabled === '0' && !usesAof(info) && examined?.config.save !== ''
        ? [{ found: 'appendonly is no, but yes on the master.' }]
        : [],
    ),
}

export const replicaWritable: Check = {
  code: 'replica-writable',
  trigger: 'A data node has `replica-read-only no`.',
  severity: 'warning',
  means: 'As a replica, it acknowledges writes that the master never gets. A switchover refuses to demote it.',
  cure: 'Make it read-only, also in redis.conf:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET replica-read-only yes',
  find: (observation) =>
    answering(observation)
      .filter(({ word }) => word.examined?.config['replica-read-only'] === 'no')
      .map(({ host, port }) => ({ host, port, found: 'replica-read-only is no.' })),
}

export const commandsRenamed: Check = {
  code: 'commands-renamed',
  trigger: 'A data node has renamed or disabled `SLAVEOF`, `CONFIG`, `CLIENT` or `EXEC`.',
  severity: 'warning',
  means: 'The sentinels need these commands for a failover, and do not show whether they know the new names.',
  cure: 'Use ACLs instead of rename-command. Otherwise, give every sentinel the new name, and accept this warning:',
  command: 'redis-cli -h {sentinel_host} -p {sentinel_port} SENTINEL SET {name} rename-command {command} ITS-NEW-NAME',
  scope: 'every sentinel',
  find: (observation) =>
    answering(observation).flatMap(({ host, port, word }) =>
      (word.examined?.renamed ?? []).map((command) => ({
        host,
        port,
        found: `The node does not know the command ${command}.`,
        values: { command },
      })),
    ),
}
