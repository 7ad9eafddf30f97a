import { hasFlag, type Replica } from './answer.js'

/**
 * What the sentinels' word means for the use of a replica: one rule for `readFrom`, `role: 'slave'` and `durable()`.
 *
 * - `up`: nothing speaks against it.
 * - `doubtful`: only the replica itself can tell. The sentinels are disconnected from it, as they are from all replicas
 *   for a second after each failover, or it had not synchronized when they last asked.
 * - `down`: it has not answered them for `down-after-milliseconds`.
 */
type ReplicaHealth = 'up' | 'doubtful' | 'down'

export const healthOf = ({ status, record }: Pick<Replica, 'status' | 'record'>): ReplicaHealth => {
  if (status === 'up') return Number(record['master-link-down-time']) < 0 ? 'doubtful' : 'up'
  const isHeldDown = hasFlag(record, 's_down') || hasFlag(record, 'o_down')
  return hasFlag(record, 'disconnected') && !isHeldDown ? 'doubtful' : 'down'
}

/** Whether a replica is worth asking. */
export const mayBeUp = (replica: Pick<Replica, 'status' | 'record'>): boolean => healthOf(replica) !== 'down'
