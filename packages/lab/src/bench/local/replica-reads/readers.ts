import { type Options, Redis } from '@switchmaster/client'
import { type LocalCluster, nodeRedis } from '@switchmaster/e2e'
import { createSentinel } from 'redis'
import { OURS } from '../setup/clients.js'
import { TUNED_NODE_REDIS } from '../setup/peer-options.js'

/** A client that reads from all the nodes it can. */
export interface Reader {
  get(key: string): Promise<string | null>
  /** Takes the server a while, and the client hardly anything. */
  bitcount(key: string): Promise<number>
  close(): Promise<unknown>
}

/** What of a cluster they need to know; it can be sent to another process. */
export interface ReadersCluster {
  readonly masterName: string
  readonly sentinels: ReadonlyArray<{ readonly host: string; readonly port: number }>
  readonly hasReplicas: boolean
}

export const placeOf = ({ masterName, sentinels, replicas }: LocalCluster): ReadersCluster => ({
  masterName,
  sentinels: sentinels.map(({ host, port }) => ({ host, port })),
  hasReplicas: replicas.length > 0,
})

const openOurs = async ({ sentinels, masterName: name }: ReadersCluster, options: Options): Promise<Reader> => {
  const redis = new Redis({ sentinels: [...sentinels], name, readFrom: 'nearest', ...options })
  redis.on('error', () => {})
  await redis.ping()
  return {
    get: (key) => redis.get(key),
    bitcount: (key) => redis.bitcount(key),
    close: () => redis.close(),
  }
}

const openNodeRedis = async (
  { sentinels, masterName: name, hasReplicas }: ReadersCluster,
  isTuned: boolean,
): Promise<Reader> => {
  const sentinel = createSentinel({
    ...(isTuned && TUNED_NODE_REDIS),
    name,
    sentinelRootNodes: [...sentinels],
    replicaPoolSize: hasReplicas ? 1 : 0,
  })
  sentinel.on('error', () => {})
  await sentinel.connect()
  return {
    get: (key) => sentinel.get(key),
    bitcount: (key) => sentinel.bitCount(key),
    close: () => sentinel.destroy(),
  }
}

/** `options` is for ours: node-redis has nothing like it. */
export const openReader = (client: string, cluster: ReadersCluster, options: Options = {}): Promise<Reader> =>
  client === OURS ? openOurs(cluster, options) : openNodeRedis(cluster, client !== nodeRedis.name)
