import { abilitiesOf } from '#library/server/description.js'
import { type Fields, numberIn } from '#library/server/info.js'
import { answering, type Observation, watching } from '../../cluster/observation.js'
import { masterNode } from '../../cluster/standing.js'
import { bytes, duration, exactDuration } from '../../quantities.js'
import type { Check } from '../check.js'

/** The bytes of memory that an ordinary machine transfers and loads in a second. */
const COPIED_PER_SECOND = { usual: 50_000_000, compressed: 25_000_000 }

const SNAPSHOT_TIMES = [
  'rdb_last_bgsave_time_sec',
  'rdb_current_bgsave_time_sec',
  'aof_last_rewrite_time_sec',
  'aof_current_rewrite_time_sec',
]

/** A server subtracts whole seconds, so it can report 1 s for a millisecond. */
const snapshotMs = (observation: Observation): number => {
  const times = answering(observation).flatMap(({ word }) =>
    SNAPSHOT_TIMES.map((name) => numberIn(word.info, name) ?? 0),
  )
  return 1000 * Math.max(0, ...times.filter((seconds) => seconds > 1))
}

/**
 * The transfer and the load each take about as long as a snapshot. The size gives a lower bound, because the data may have
 * grown since the last snapshot.
 */
const copyMs = (observation: Observation): number => {
  const master = masterNode(observation)
  if (master === undefined) return 0
  const memory = (name: string): number => numberIn(master.word.info, name) ?? 0
  const size = memory('used_memory') - memory('mem_replication_backlog') - memory('mem_clients_slaves')
  const measuredMs = 2 * snapshotMs(observation)
  const speed = measuredMs === 0 && master.examined.config.rdbcompression === 'yes' ? 'compressed' : 'usual'
  return Math.max(measuredMs, (size / COPIED_PER_SECOND[speed]) * 1000)
}

/** `normal 0 0 0 slave 268435456 67108864 60 pubsub ...`: the hard limit, the soft limit, and for how many seconds. */
const replicaLimits = (text = ''): { readonly hard: number; readonly soft: number; readonly softMs: number } => {
  const [, hard = 0, soft = 0, seconds = 0] = /(?:slave|replica) (\d+) (\d+) (\d+)/.exec(text) ?? []
  return { hard: Number(hard), soft: Number(soft), softMs: Number(seconds) * 1000 }
}

/** With a second connection for the snapshot, as in Redis 8, the replica buffers this much before the master has to. */
const bufferedByReplica = (config: Fields, hard: number): number => {
  const hasChannel = [config['repl-rdb-channel'], config['dual-channel-replication-enabled']].includes('yes')
  if (!hasChannel || config['repl-diskless-sync'] !== 'yes') return 0
  return numberIn(config, 'replica-full-sync-buffer-limit') || hard || Number.POSITIVE_INFINITY
}

export const replicaBufferSmall: Check = {
  code: 'replica-buffer-small',
  trigger:
    "At the current rate, the writes during a [full resync](#data-size) exceed the hard limit of a replica's output " +
    'buffer, or stay above its soft limit for too long.',
  severity: 'critical',
  means: 'The buffer overflows, so the resync restarts indefinitely.',
  cure: 'Allow twice the required buffer, on every node and in redis.conf. It needs memory beyond maxmemory:',
  command: 'redis-cli -h {host} -p {port} CONFIG SET client-output-buffer-limit "replica {room} {room} 60"',
  scope: 'every node',
  find: (observation) => {
    const master = masterNode(observation)
    if (master === undefined) return []
    const { config, bytesPerSecond = 0 } = master.examined
    const ms = copyMs(observation)
    const waiting = Math.round((bytesPerSecond * ms) / 1000)
    const { hard, soft, softMs } = replicaLimits(config['client-output-buffer-limit'])
    const onMaster = waiting - bufferedByReplica(config, hard)
    const { sharesBacklog } = abilitiesOf(master.word.info.redis_version)
    const most = Math.max(hard, (sharesBacklog && numberIn(config, 'repl-backlog-size')) || 0)
    const exceedsHard = hard > 0 && onMaster > most
    // The soft limit's time begins when the buffer reaches it.
    const exceedsSoft = soft > 0 && onMaster > soft + (bytesPerSecond * softMs) / 1000
    if (!exceedsHard && !exceedsSoft) return []
    const limit = exceedsHard ? bytes(most) : `${bytes(soft)} for ${exactDuration(softMs)}`
    const { host, port } = master
    const found =
      `A full resync takes about ${duration(ms)}. At ${bytes(bytesPerSecond)}/s it buffers ${bytes(waiting)}, ` +
      `but the limit is ${limit}.`
    return [{ host, port, found, values: { room: Math.max(hard, 2 * waiting) } }]
  },
}

export const failoverTimeoutShort: Check = {
  code: 'failover-timeout-short',
  trigger:
    "A sentinel's `failover-timeout` is shorter than one [full resync](#data-size), and its `parallel-syncs` is below the number of replicas.",
  severity: 'warning',
  means: 'After the timeout, all remaining replicas resync at once and are unavailable.',
  cure: 'Raise the timeout on every sentinel:',
  command: 'redis-cli -h {host} -p {port} SENTINEL SET {name} failover-timeout {enough}',
  find: (observation) => {
    const ms = copyMs(observation)
    return watching(observation).flatMap(({ host, port, says }) => {
      const timeoutMs = numberIn(says.record, 'failover-timeout')
      if (timeoutMs === undefined || timeoutMs >= ms) return []
      // The timeout changes nothing if all replicas are repointed at once anyway.
      if ((numberIn(says.record, 'parallel-syncs') ?? 1) >= says.replicas.length) return []
      const found = `failover-timeout is ${exactDuration(timeoutMs)}, but one full resync takes about ${duration(ms)}.`
      return [{ host, port, found, values: { enough: Math.ceil((ms * 3) / 1000) * 1000 } }]
    })
  },
}
