import { usesAof } from '#library/server/persistence.js'
import { answering, isSupervised, type Observation } from '../../cluster/observation.js'
import { masterNode, possibleMasters } from '../../cluster/standing.js'
import type { Case, Check } from '../check.js'
import { type LossKind, lossOnDisk } from '../prediction/loss.js'
import { cannotStoreRole } from '../prediction/restart.js'

/** The nodes that could return as master with this loss. */
const returningWith = (observation: Observation, loss: LossKind, found: string): Case[] =>
  possibleMasters(observation)
    .filter(({ word }) => !isSupervised(word) && lossOnDisk(word) === loss)
    .map(({ host, port }) => ({ host, port, found }))

export const snapshotsOnly: Check = {
  code: 'snapshots-only',
  trigger: 'The master or a promotable replica has snapshots, but neither an append-only file nor the supervisor.',
  severity: 'warning',
  means:
    'If this node is the master and restarts before a failover, it and its replicas lose every write since its last ' +
    'snapshot, also durable ones.',
  cure: 'Enable the append-only file on every node, and then in redis.conf:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET appendonly yes',
  scope: 'every node',
  find: (observation) =>
    // `persistence-differs` reports the replicas of a master that has the file.
    usesAof(masterNode(observation)?.word.info ?? {})
      ? []
      : returningWith(observation, 'snapshot', 'appendonly is no.'),
}

export const supervisorMissing: Check = {
  code: 'supervisor-missing',
  trigger:
    'The application is durable, and the master or a promotable replica has an append-only file, but neither the ' +
    'supervisor nor `appendfsync always`.',
  severity: 'warning',
  means:
    'If this node is the master and restarts before a failover, it and its replicas can lose the last 2 s of durable ' +
    'writes.',
  cure:
    'Unless each write can wait for the disk (appendfsync always), let the service manager start every node through ' +
    'the supervisor (docs/existing-cluster.md):',
  command: 'REDIS_SENTINELS=ALL-SENTINELS SWITCHMASTER_ADDRESS={address} sh /PATH/TO/supervise.sh redis.conf',
  find: (observation) =>
    observation.once?.durable ? returningWith(observation, 'unsynced', 'The node runs without the supervisor.') : [],
}

export const roleNotStored: Check = {
  code: 'role-not-stored',
  trigger: 'A data node without the supervisor has no configuration file, or every `CONFIG REWRITE` on it has failed.',
  severity: 'warning',
  means: 'After a failover, a restart gives the node its old role. If it was the master, writes stop.',
  cure:
    'Start it from a redis.conf that it can write, in a folder that it can write, and without a --replicaof flag. ' +
    'Then store its role:',
  command: 'redis-cli -h {host} -p {port} CONFIG REWRITE',
  find: (observation) =>
    answering(observation)
      .filter(({ word }) => cannotStoreRole(word) && !isSupervised(word))
      .map(({ host, port, word: { info } }) => ({
        host,
        port,
        found: info.config_file
          ? `The node cannot rewrite ${info.config_file}.`
          : 'The node has no configuration file.',
      })),
}
