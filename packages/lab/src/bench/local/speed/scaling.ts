import { type Options, Redis } from '@switchmaster/client'
import type { LocalCluster } from '@switchmaster/e2e'
import { until } from '@switchmaster/e2e/internal'
import type { Sample } from '../../benchmark.js'
import { NONDURABLE } from '../setup/clients.js'
import { startCluster } from '../setup/cluster.js'

/** The batch sizes whose processor time is compared. */
export const SCALING_SIZES = [10_000, 100_000] as const
/** The paths through the client whose cost must grow linearly with the number of commands. */
export const SCALING_PATHS = {
  multi: 'a rejected MULTI',
  abort: 'abortable() on held commands',
  overflow: 'a pipeline beyond maxHeldCommands',
  after: "from('replica', { after })",
} as const

/** Runs one path with so many commands, and resolves with its processor time in milliseconds. */
type Path = (cluster: LocalCluster, size: number, signal: AbortSignal) => Promise<number>

const LONG_MS = 120_000

const range = <T>(length: number, make: (index: number) => T): T[] => Array.from({ length }, (_, index) => make(index))

const processorMs = async (work: () => Promise<void>): Promise<number> => {
  const before = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}

/** A figure counts only if the commands took the path that it is named after. */
const demand = (isMet: boolean, what: string): void => {
  if (!isMet) throw new Error(`The scaling benchmark expected ${what}.`)
}

const codeOf = (error: unknown): unknown => (error instanceof Error ? Reflect.get(error, 'code') : undefined)

const connect = async (cluster: LocalCluster, options: Options = {}): Promise<Redis> => {
  const sentinels = cluster.sentinels.map(({ host, port }) => ({ host, port }))
  const redis = new Redis({ sentinels, name: cluster.masterName, durable: false, ...options })
  await redis.flushall()
  return redis
}

/** The master answers every write with NOREPLICAS while `work` runs. */
const whileRefusing = async (cluster: LocalCluster, work: () => Promise<number>): Promise<number> => {
  await cluster.command(cluster.master, 'CONFIG', 'SET', 'min-replicas-to-write', 5)
  try {
    return await work()
  } finally {
    await cluster.command(cluster.master, 'CONFIG', 'SET', 'min-replicas-to-write', 0)
  }
}

/** The client holds every write while `work` runs, behind one that the master has refused. */
const whileHolding = (
  cluster: LocalCluster,
  redis: Redis,
  signal: AbortSignal,
  work: () => Promise<void>,
): Promise<number> =>
  whileRefusing(cluster, async () => {
    redis.set('first', 1).catch(() => {})
    await until(() => redis.stats().refused > 0 || undefined, { timeoutMs: 5000, what: 'a refused write', signal })
    return processorMs(work)
  })

const PATHS: Readonly<Record<keyof typeof SCALING_PATHS, Path>> = {
  multi: async (cluster, size) => {
    await using redis = await connect(cluster, { failover: { fenceTimeoutMs: 1, maxHeldCommands: 2 * size } })
    return await whileRefusing(cluster, () =>
      processorMs(async () => {
        const [result] = await Promise.allSettled([
          redis.multi(range(size, (index) => ['rpush', 'list', index])).exec(),
        ])
        demand(result.status === 'rejected' && redis.stats().refused > 0, 'the transaction to be refused')
      }),
    )
  },
  abort: async (cluster, size, signal) => {
    await using redis = await connect(cluster, { failover: { fenceTimeoutMs: LONG_MS, maxHeldCommands: 2 * size } })
    return await whileHolding(cluster, redis, signal, async () => {
      const controllers = range(size, () => new AbortController())
      const codes = controllers.map((each) => redis.abortable(redis.incr('counter'), each.signal).catch(codeOf))
      for (const controller of controllers) controller.abort()
      demand(
        (await Promise.all(codes)).every((code) => code === 'ABORTED'),
        'every command to be aborted',
      )
    })
  },
  overflow: async (cluster, size, signal) => {
    await using redis = await connect(cluster, { failover: { fenceTimeoutMs: LONG_MS, maxHeldCommands: size } })
    return await whileHolding(cluster, redis, signal, async () => {
      range(size, () => redis.incr('counter').catch(() => {}))
      const results = await redis.pipeline(range(size, () => ['incr', 'counter'])).exec()
      demand(results?.every(([error]) => codeOf(error) === 'HELD_TOO_MUCH') === true, 'the pipeline to be rejected')
    })
  },
  after: async (cluster, size) => {
    await using redis = await connect(cluster)
    await redis.from('replica').get('key')
    return await processorMs(async () => {
      const reads = range(size, (index) =>
        redis.from('replica', { after: redis.set(`key${index}`, index) }).get(`key${index}`),
      )
      demand(
        (await Promise.all(reads)).every((value, index) => value === String(index)),
        'every read to see its write',
      )
    })
  },
}

/** Measures how the processor time of each path grows with the number of commands. */
export const measureScaling = async (signal: AbortSignal): Promise<readonly Sample[]> => {
  await using cluster = await startCluster({ replicas: 1, downAfterMs: LONG_MS })
  const samples: Sample[] = []
  const [small, large] = SCALING_SIZES
  for (const [name, path] of Object.entries(PATHS)) {
    signal.throwIfAborted()
    // Without this run, compiling the path would count towards the small size and flatter the ratio.
    await path(cluster, small, signal)
    const [smallMs, largeMs] = [await path(cluster, small, signal), await path(cluster, large, signal)]
    samples.push(
      { metric: `scaling-${name}-${small}`, client: NONDURABLE, value: smallMs },
      { metric: `scaling-${name}-${large}`, client: NONDURABLE, value: largeMs },
      { metric: `scaling-${name}`, client: NONDURABLE, value: largeMs / smallMs },
    )
  }
  return samples
}
