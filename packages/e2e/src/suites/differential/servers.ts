import { Redis } from 'ioredis'
import { HarnessError } from '../../base/errors.js'
import type { ClusterNode } from '../../clusters/cluster.js'
import type { LocalCluster } from '../../clusters/local/cluster.js'
import type { LocalOptions } from '../../clusters/local/options.js'
import { FOREIGN_SCRIPT } from './actions/calls.js'
import { prepareData, readData } from './data.js'
import { hasFaults, type Mode } from './draw.js'
import { CALM_DOWN_AFTER_MS } from './faults.js'
import { DATABASE_COUNT, type Program, type Trace } from './program.js'
import { PATIENCE_MS } from './side.js'

export const clusterOptions = (mode: Mode, hooks: boolean, config: LocalOptions['config'] = {}): LocalOptions => ({
  downAfterMs: CALM_DOWN_AFTER_MS,
  config: { 'repl-backlog-size': '32mb', databases: String(DATABASE_COUNT), ...config },
  hooks,
  ...(hasFaults(mode) && { network: 'proxied', failoverTimeoutMs: 3000 }),
  ...(mode === 'relay' && { replicas: 1, sentinels: 1 }),
})

export const REFERENCE_OPTIONS: LocalOptions = { ...clusterOptions('default', false), replicas: 0, sentinels: 1 }

export interface Server {
  /** The name and the full version, for the report. */
  readonly title: string
  /** The Redis version that it is compatible with, such as 7.0. */
  readonly version: number
}

export const serverOf = async (servers: LocalCluster): Promise<Server> => {
  const info = String(await servers.command(servers.master, 'INFO', 'server'))
  const field = (name: string): string | undefined => new RegExp(`^${name}:(\\S+)`, 'm').exec(info)?.[1]
  const valkey = field('valkey_version')
  return {
    title: valkey ? `Valkey ${valkey}` : `Redis ${field('redis_version')}`,
    version: Number.parseFloat(field('redis_version') ?? ''),
  }
}

/** The marker of a client with `resend: 'once'`, in any database, with or without the key prefix. */
const MARKER = /^db\d+ (app:)?switchmaster:once:/

const withConnection = async <T>({ host, port }: ClusterNode, use: (redis: Redis) => Promise<T>): Promise<T> => {
  const redis = new Redis({ host, port, protocol: 2, retryStrategy: null })
  try {
    return await use(redis)
  } finally {
    redis.disconnect()
  }
}

/** Gives every node the data and the script that the programs expect to find. */
export const prepare = async (servers: LocalCluster, programs: readonly Program[], version: number): Promise<void> => {
  const { master, replicas } = servers
  const reached = await withConnection(master, async (redis) => {
    await prepareData(redis, programs, version)
    return redis.wait(replicas.length, PATIENCE_MS)
  })
  if (reached < replicas.length) throw new HarnessError('TIMED_OUT', 'The replicas did not receive the initial data.')
  await Promise.all(servers.nodes.map((node) => servers.command(node, 'SCRIPT', 'LOAD', FOREIGN_SCRIPT)))
}

/** Adds the final data of each program to its trace. */
export const withData = async (
  { master }: LocalCluster,
  programs: readonly Program[],
  executed: readonly Omit<Trace, 'data'>[],
): Promise<readonly Trace[]> => {
  const stored = await withConnection(master, readData)
  const hasMarkers = programs.some(({ options }) => options.durable || options.resend === 'once')
  return executed.map((trace, index) => {
    const { namespace } = programs[index] as Program
    // A key of no program at all counts for each of them.
    const isOwn = (key: string): boolean => key.includes(namespace) || !/p\d+:/.test(key)
    return {
      ...trace,
      data: Object.fromEntries(stored.filter(([key]) => isOwn(key) && !(hasMarkers && MARKER.test(key)))),
    }
  })
}
