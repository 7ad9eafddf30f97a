import { masterNode } from '../../cluster/master-node.js'
import { answering } from '../../cluster/observation.js'
import type { Check } from '../check.js'

export const noPersistence: Check = {
  code: 'no-persistence',
  trigger: 'The master has an empty `save` and `appendonly no`.',
  severity: 'warning',
  means:
    'If it is restarted before the sentinels notice (systemd, Docker and Kubernetes do that by themselves), it comes back empty, and the replicas copy that: all data is gone.',
  cure: 'Switch a kind of persistence on, on every node, and write it into redis.conf:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET appendonly yes',
  scope: 'every node',
  find: (observation) => {
    const master = masterNode(observation)
    const { save, appendonly } = master?.examined.config ?? {}
    if (master === undefined || save !== '' || appendonly !== 'no') return []
    const { host, port } = master
    return [{ host, port, found: 'The master writes neither snapshots (save) nor a log (appendonly).' }]
  },
}

export const diskFails: Check = {
  code: 'disk-fails',
  trigger: '`rdb_last_bgsave_status` or `aof_last_write_status` is `err`.',
  severity: 'critical',
  means:
    'Redis cannot write its data to disk. Until it can, a master answers every write with MISCONF, after a failed snapshot unless stop-writes-on-bgsave-error is no.',
  cure: 'Make room, or mend the rights of its folder (the log says which). Then, or to see whether it is over:',
  command: 'redis-cli -h {host} -p {port} BGSAVE',
  find: (observation) =>
    answering(observation).flatMap(({ host, port, word: { info } }) => {
      const failed = [
        ...(info.rdb_last_bgsave_status === 'err' ? ['the last snapshot'] : []),
        ...(info.aof_last_write_status === 'err' ? ['the last write to the append-only file'] : []),
      ]
      return failed.length > 0 ? [{ host, port, found: `It failed at ${failed.join(' and ')}.` }] : []
    }),
}

export const rewriteFails: Check = {
  code: 'rewrite-fails',
  trigger: '`aof_last_bgrewrite_status` is `err`.',
  severity: 'warning',
  means: 'Redis goes on writing, into an append-only file that nothing makes shorter: it fills the disk one day.',
  cure: 'Make room for a second copy, or mend the rights of its folder (the log says which). Then:',
  command: 'redis-cli -h {host} -p {port} BGREWRITEAOF',
  find: (observation) =>
    answering(observation)
      .filter(({ word }) => word.info.aof_last_bgrewrite_status === 'err')
      .map(({ host, port }) => ({ host, port, found: 'The last rewrite of its append-only file failed.' })),
}
