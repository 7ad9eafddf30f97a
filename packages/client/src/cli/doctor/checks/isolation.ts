import { numberIn } from '../../../server/info.js'
import { watching } from '../../cluster/observation.js'
import { masterNode } from '../../cluster/standing.js'
import { bytes, exactDuration } from '../../quantities.js'
import type { Check } from '../check.js'

/** With a single replica the setting would make that one as important as the master: its end would stop all writes. */
const ENOUGH_REPLICAS = 2

/** A value of 0 for either setting disables the protection. */
const SETTINGS = ['min-replicas-to-write', 'min-replicas-max-lag']

export const minReplicas: Check = {
  code: 'min-replicas-missing',
  trigger: "The master's `min-replicas-to-write` or `min-replicas-max-lag` is 0, and it has at least two replicas.",
  severity: 'warning',
  means:
    'In a network partition, an isolated master keeps acknowledging writes, which a failover discards. ' +
    "The client's write lease holds its writes back, but by default only for 15 s.",
  cure: 'Reject writes while no replica is connected, on every node and in redis.conf:',
  command:
    'redis-cli -h {host} -p {port} CONFIG SET min-replicas-max-lag 3 && redis-cli -h {host} -p {port} CONFIG SET min-replicas-to-write 1',
  scope: 'every node',
  find: (observation) => {
    const master = masterNode(observation)
    const disabled = SETTINGS.find((name) => master?.examined.config[name] === '0')
    if (master === undefined || disabled === undefined) return []
    const [sentinel] = watching(observation)
    if (sentinel === undefined || sentinel.says.replicas.length < ENOUGH_REPLICAS) return []
    const downAfterMs = numberIn(sentinel.says.record, 'down-after-milliseconds') ?? 0
    const rate = master.examined.bytesPerSecond ?? 0
    const loss =
      rate > 0
        ? `: at the current ${bytes(rate)}/s, ${bytes((rate * downAfterMs) / 1000)} would be written before a ` +
          'failover starts'
        : ''
    const { host, port } = master
    return [{ host, port, found: `${disabled} is 0, and down-after is ${exactDuration(downAfterMs)}${loss}.` }]
  },
}
