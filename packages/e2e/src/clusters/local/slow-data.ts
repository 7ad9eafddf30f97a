// Slow data is a small data set that behaves like a large one: the servers sleep for each key that they save or load.
import { messageOf } from '../../base/errors.js'
import { type Activity, activityOf } from '../activity.js'
import type { Cluster, ClusterNode } from '../cluster.js'
import { untilInfo } from '../observe.js'
import { findRedisServer, isRedis6 } from './binary.js'

/** These keys outnumber those of a test's traffic, so the durations stay steady. No traffic uses their database. */
export const FILLER = { db: 9, keys: 8000 } as const

const SAVE_MS = 4000
/** A server that replays its AOF replies only every 1,024 commands, which has to stay well below `down-after`. */
const LOAD_MS = 2000

const microsecondsPerKey = (ms: number): string => String((ms * 1000) / FILLER.keys)

/** The directives that slow a data node down. */
export const slowDataConfig = (): Readonly<Record<string, string>> => ({
  'rdb-key-save-delay': microsecondsPerKey(SAVE_MS),
  'key-load-delay': microsecondsPerKey(LOAD_MS),
  // By default, a server replies LOADING only after every 2 MB, which is more than all the data. Redis 6.2 lacks the setting.
  ...(!isRedis6(findRedisServer(undefined, process.env)) && { 'loading-process-events-interval-bytes': '4096' }),
})

export const hasSlowData = (config: Readonly<Record<string, string>>): boolean => 'rdb-key-save-delay' in config

// An AOF sleeps once for each command, so one MSET would load at once.
const FILL = `redis.call('SELECT', ${FILLER.db})
for i = 1, ${FILLER.keys} do redis.call('SET', 'filler:' .. i, redis.sha1hex(i)) end`

export const writeFiller = (cluster: Pick<Cluster, 'command'>, master: ClusterNode): Promise<unknown> =>
  cluster.command(master, 'EVAL', FILL, 0)

/**
 * Resolves when the activity is in progress. A snapshot or a rewrite runs on every node. For all but a snapshot, `replica`
 * crashes and restarts, which takes it through a load, a full resync, and the rewrite before whose end it has no usable AOF.
 */
export const beginActivity = async (
  cluster: Pick<Cluster, 'nodes' | 'master' | 'command' | 'kill' | 'start'>,
  activity: Activity,
  replica: ClusterNode,
  signal?: AbortSignal,
): Promise<void> => {
  const wait = { timeoutMs: 60_000, signal }
  const askAll = async (name: string, ...args: string[]): Promise<void> => {
    for (const node of cluster.nodes)
      await cluster.command(node, name, ...args).catch((error) => {
        if (!messageOf(error).includes('already in progress')) throw error
      })
  }
  if (activity === 'snapshot') await askAll('BGSAVE', 'SCHEDULE')
  else await cluster.kill(replica).then(() => cluster.start(replica))
  if (activity === 'rewrite') {
    await untilInfo(cluster, replica, (info) => info.get('master_link_status') === 'up', { ...wait, what: 'replicate' })
    await askAll('BGREWRITEAOF')
  }
  const witness = activity === 'snapshot' ? cluster.master : replica
  await untilInfo(cluster, witness, (info) => activityOf(info) === activity, { ...wait, what: `begin a ${activity}` })
}
