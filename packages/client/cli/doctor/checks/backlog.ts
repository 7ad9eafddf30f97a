import { numberIn } from '#library/server/info.js'
import { masterNode } from '../../cluster/standing.js'
import { bytes, duration } from '../../quantities.js'
import type { Check } from '../check.js'

/** The least that a replica may miss, as when it is restarted, without needing a full copy. */
const LEAST_MS = 10_000

const ENOUGH_S = 60

export const backlogSmall: Check = {
  code: 'backlog-small',
  trigger: "The master's `repl-backlog-size` holds less than 10 seconds of writes at the current rate.",
  severity: 'warning',
  means: 'A replica that is disconnected for longer needs a full resync.',
  cure: 'Size the backlog for a minute of writes, on every node and in redis.conf:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET repl-backlog-size {enough}',
  scope: 'every node',
  find: (observation) => {
    const master = masterNode(observation)
    const rate = master?.examined.bytesPerSecond ?? 0
    const size = numberIn(master?.examined.config ?? {}, 'repl-backlog-size')
    if (master === undefined || size === undefined || rate === 0 || (size / rate) * 1000 >= LEAST_MS) return []
    const { host, port } = master
    const found =
      `repl-backlog-size is ${bytes(size)}, which covers ${duration((size / rate) * 1000)} at the current ` +
      `${bytes(rate)}/s.`
    return [{ host, port, found, values: { enough: Math.ceil(rate * ENOUGH_S) } }]
  },
}
