import { answering } from '../../cluster/observation.js'
import { possibleMasters } from '../../cluster/standing.js'
import type { Check } from '../check.js'

export const noPersistence: Check = {
  code: 'no-persistence',
  trigger: 'The master or a promotable replica has an empty `save` and `appendonly no`.',
  severity: 'warning',
  means: 'If this node is the master and restarts before a failover, it and its replicas lose all data.',
  cure: 'Enable persistence on every node and in redis.conf:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET appendonly yes',
  scope: 'every node',
  find: (observation) =>
    possibleMasters(observation)
      .filter(({ word: { examined } }) => examined?.config.save === '' && examined.config.appendonly === 'no')
      .map(({ host, port }) => ({
        host,
        port,
        found: 'The node writes neither snapshots (save) nor an append-only file (appendonly).',
      })),
}

export const diskFails: Check = {
  code: 'disk-fails',
  trigger: '`rdb_last_bgsave_status` or `aof_last_write_status` is `err`.',
  severity: 'critical',
  means: 'A master rejects writes with MISCONF (after a failed snapshot, only with stop-writes-on-bgsave-error yes).',
  cure: "Free disk space or fix the directory's permissions (see the log), then retry:",
  command: 'redis-cli -h {host} -p {port} BGSAVE',
  find: (observation) =>
    answering(observation).flatMap(({ host, port, word: { info } }) => {
      const failed = [
        ...(info.rdb_last_bgsave_status === 'err' ? ['the last snapshot'] : []),
        ...(info.aof_last_write_status === 'err' ? ['the last write to the append-only file'] : []),
      ]
      return failed.length > 0 ? [{ host, port, found: `Persistence failed for ${failed.join(' and ')}.` }] : []
    }),
}

export const rewriteFails: Check = {
  code: 'rewrite-fails',
  trigger: '`aof_last_bgrewrite_status` is `err`.',
  severity: 'warning',
  means: 'The append-only file grows until it fills the disk.',
  cure: "Free disk space or fix the directory's permissions (see the log), then retry:",
  command: 'redis-cli -h {host} -p {port} BGREWRITEAOF',
  find: (observation) =>
    answering(observation)
      .filter(({ word }) => word.info.aof_last_bgrewrite_status === 'err')
      .map(({ host, port }) => ({ host, port, found: 'The last rewrite of the append-only file failed.' })),
}
