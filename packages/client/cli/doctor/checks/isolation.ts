import { resolveFailover } from '#library/options/defaults.js'
import { type Fields, numberIn } from '#library/server/info.js'
import { watching } from '../../cluster/observation.js'
import { masterNode, possibleMasters } from '../../cluster/standing.js'
import { bytes, exactDuration } from '../../quantities.js'
import type { Check } from '../check.js'

/** With a single replica the setting would make that one as important as the master: its end would stop all writes. */
const ENOUGH_REPLICAS = 2

/** A value of 0 for either setting disables the protection. */
const SETTINGS = ['min-replicas-to-write', 'min-replicas-max-lag']

/** The write lease gives way after this time, so the master has to refuse writes before it. */
const LEASE_TIMEOUT_S = resolveFailover(undefined).failover.leaseTimeoutMs / 1000

const flawIn = (config: Fields): string | undefined => {
  const disabled = SETTINGS.find((name) => config[name] === '0')
  if (disabled !== undefined) return `${disabled} is 0`
  const lagS = numberIn(config, 'min-replicas-max-lag') ?? 0
  return lagS >= LEASE_TIMEOUT_S ? `min-replicas-max-lag is ${lagS}` : undefined
}

export const minReplicas: Check = {
  code: 'min-replicas-missing',
  trigger:
    'There are at least two replicas, and the master or a promotable replica has `min-replicas-to-write 0`, or a ' +
    `\`min-replicas-max-lag\` of 0 or at least ${LEASE_TIMEOUT_S}.`,
  severity: 'warning',
  means:
    'In a network partition, an isolated master keeps acknowledging writes, which a failover discards. ' +
    `The client's write lease holds its writes back, but by default only for ${LEASE_TIMEOUT_S} s.`,
  cure: 'Reject writes while no replica is connected, on every node and in redis.conf:',
  command:
    'redis-cli -h {host} -p {port} CONFIG SET min-replicas-max-lag 3 && redis-cli -h {host} -p {port} CONFIG SET min-replicas-to-write 1',
  scope: 'every node',
  find: (observation) => {
    const master = masterNode(observation)
    if (master === undefined) return []
    const [sentinel] = watching(observation)
    if (sentinel === undefined || sentinel.says.replicas.length < ENOUGH_REPLICAS) return []
    const downAfterMs = numberIn(sentinel.says.record, 'down-after-milliseconds') ?? 0
    const rate = master.examined.bytesPerSecond ?? 0
    const loss =
      rate > 0
        ? `: at the current ${bytes(rate)}/s, ${bytes((rate * downAfterMs) / 1000)} would be written before a ` +
          'failover starts'
        : ''
    return possibleMasters(observation).flatMap(({ host, port, word }) => {
      const flaw = flawIn(word.examined?.config ?? {})
      const context = word === master.word ? `, and down-after is ${exactDuration(downAfterMs)}${loss}` : ''
      return flaw ? [{ host, port, found: `${flaw}${context}.` }] : []
    })
  },
}
