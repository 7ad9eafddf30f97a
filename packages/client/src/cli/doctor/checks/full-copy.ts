import { numberIn } from '../../../server/info.js'
import { type Observation, watching } from '../../cluster/observation.js'
import { masterNode } from '../../cluster/standing.js'
import { bytes, duration, exactDuration } from '../../quantities.js'
import type { Check } from '../check.js'

/** What a replica takes in while it is filled, disk and loading included: an ordinary machine, not a fast one. */
const COPIED_PER_SECOND = 50_000_000

const copyMs = (observation: Observation): number => {
  const used = numberIn(masterNode(observation)?.word.info ?? {}, 'used_memory') ?? 0
  return (used / COPIED_PER_SECOND) * 1000
}

/** `normal 0 0 0 slave 268435456 67108864 60 pubsub ...`: the hard limit, the soft limit, and for how many seconds. */
const replicaLimits = (text = ''): { readonly hard: number; readonly soft: number; readonly softMs: number } => {
  const [, hard = 0, soft = 0, seconds = 0] = /(?:slave|replica) (\d+) (\d+) (\d+)/.exec(text) ?? []
  return { hard: Number(hard), soft: Number(soft), softMs: Number(seconds) * 1000 }
}

export const replicaBufferSmall: Check = {
  code: 'replica-buffer-small',
  trigger:
    'Writes at the current rate during a full resync (estimated at 50 MB/s) exceed both the backlog and the ' +
    'replica output buffer limit.',
  severity: 'critical',
  means: 'The buffer overflows, so the resync restarts indefinitely.',
  cure: 'Allow twice the required buffer, on every node and in redis.conf:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET client-output-buffer-limit "replica {room} {room} 60"',
  scope: 'every node',
  find: (observation) => {
    const master = masterNode(observation)
    if (master === undefined) return []
    const { config, bytesPerSecond = 0 } = master.examined
    const ms = copyMs(observation)
    const waiting = Math.round((bytesPerSecond * ms) / 1000)
    const { hard, soft, softMs } = replicaLimits(config['client-output-buffer-limit'])
    // A replica may always lag by as much as the backlog holds, whatever the limits say.
    if (waiting <= (numberIn(config, 'repl-backlog-size') ?? 0)) return []
    const limit = hard > 0 && waiting > hard ? hard : soft > 0 && waiting > soft && ms > softMs ? soft : undefined
    if (limit === undefined) return []
    const { host, port } = master
    const found =
      `A full resync takes about ${duration(ms)}. At ${bytes(bytesPerSecond)}/s it buffers ${bytes(waiting)}, ` +
      `but the limit is ${bytes(limit)}.`
    return [{ host, port, found, values: { room: 2 * waiting } }]
  },
}

export const failoverTimeoutShort: Check = {
  code: 'failover-timeout-short',
  trigger: "A sentinel's `failover-timeout` is shorter than one full resync, estimated at 50 MB/s.",
  severity: 'warning',
  means: 'After the timeout, all remaining replicas resync at once and are unavailable.',
  cure: 'Raise the timeout on every sentinel:',
  command: 'redis-cli -h {host} -p {port} SENTINEL SET {name} failover-timeout {enough}',
  find: (observation) => {
    const ms = copyMs(observation)
    return watching(observation).flatMap(({ host, port, says }) => {
      const timeoutMs = numberIn(says.record, 'failover-timeout')
      if (timeoutMs === undefined || timeoutMs >= ms) return []
      const found = `failover-timeout is ${exactDuration(timeoutMs)}, but one full resync takes about ${duration(ms)}.`
      return [{ host, port, found, values: { enough: Math.ceil((ms * 3) / 1000) * 1000 } }]
    })
  },
}
