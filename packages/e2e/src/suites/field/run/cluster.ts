import { randomBytes, randomInt } from 'node:crypto'
import type { LocalCluster } from '../../../clusters/local/cluster.js'
import type { Resolver } from '../../../clusters/local/network/resolver.js'
import { resolveLocalOptions } from '../../../clusters/local/options.js'
import { SHIPPED_DOWN_AFTER_MS } from '../../../clusters/local/server-scripts.js'
import { startWithSettings } from '../../../clusters/local/start.js'
import { applicationUsers } from '../../../clusters/local/users.js'
import type { ClusterSettings } from '../../../recording/format.js'
import { NETWORKS } from '../networks.js'
import { CATALOG_KEYS, databaseOf, ROLES } from '../record.js'

/** The production checklist's settings, and the manifests' `failover-timeout`. */
export const CLUSTER: ClusterSettings = {
  replicas: 2,
  sentinels: 3,
  downAfterMs: SHIPPED_DOWN_AFTER_MS,
  failoverTimeoutMs: 10_000,
  persists: true,
}

/** The harness turns these two off, and here they have Redis' own defaults again. */
const REDIS_DEFAULTS = { save: '3600 1 300 100 60 10000', 'repl-diskless-sync-delay': '5' }

/** The data set of 37 MB takes 7 s at this rate, and Redis' sync delay adds 5 s. */
const REPLICATION_BYTES_PER_SECOND = 5_000_000
const VALUE_BYTES = 4096
const BATCH_KEYS = 100

/** Starts the servers with host names, TLS and passwords. */
export const startCluster = (redisServer: string, resolver: Resolver, hooks: boolean): Promise<LocalCluster> => {
  const { persists: _, ...settings } = CLUSTER
  const users = applicationUsers({ redisServer })
  const options = {
    ...settings,
    ...users,
    redisServer,
    hooks,
    network: 'proxied',
    tls: true,
    config: { ...REDIS_DEFAULTS, appendonly: 'yes', 'min-replicas-to-write': '1', ...users.config },
  } as const
  return startWithSettings({ ...resolveLocalOptions(options, process.env), resolver })
}

/** Fills each database. The values are random so that they do not compress, and a third of the keys expire. */
export const loadData = async (cluster: LocalCluster, runMs: number): Promise<void> => {
  const store = (key: string, ...expiry: (string | number)[]): Promise<unknown> =>
    cluster.command(cluster.master, 'SET', key, randomBytes(VALUE_BYTES * 0.75).toString('base64'), ...expiry)
  for (const role of ROLES) {
    await cluster.command(cluster.master, 'SELECT', databaseOf(role))
    for (let first = 0; first < CATALOG_KEYS; first += BATCH_KEYS) {
      const ids = Array.from({ length: BATCH_KEYS }, (_, index) => first + index)
      // At most a quarter of these expire during the run, so a late resync still has most of the data.
      const expiring = ids.filter((id) => id % 2 === 0).map((id) => store(`offer:${id}`, 'PX', randomInt(1, 4 * runMs)))
      await Promise.all([...expiring, ...ids.map((id) => store(`catalog:${id}`))])
    }
  }
}

/** Gives the links between the servers their latency and bandwidth. */
export const shapeServerLinks = async (cluster: LocalCluster): Promise<void> => {
  const servers = [...cluster.nodes, ...cluster.sentinels]
  await cluster.delay(servers, servers, NETWORKS.near.latencyMs, NETWORKS.near.jitterMs)
  await cluster.throttle(cluster.nodes, cluster.nodes, REPLICATION_BYTES_PER_SECOND)
}
