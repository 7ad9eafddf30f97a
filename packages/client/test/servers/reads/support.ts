import { setTimeout as elapse } from 'node:timers/promises'
import type { Redis } from '@switchmaster/client'
import { until } from '../../../../e2e/src/base/wait.js'
import type { LocalCluster, LocalNode } from '../../../../e2e/src/index.js'

/** How many GETs each node has answered while `action` ran: `{ 'redis-1': 100 }`. */
export const readsDuring = async (cluster: LocalCluster, action: () => Promise<unknown>): Promise<object> => {
  const running = cluster.nodes.filter(({ state }) => state === 'running')
  for (const node of running) await cluster.command(node, 'CONFIG', 'RESETSTAT')
  await action()
  const counts: Record<string, number> = {}
  for (const node of running) {
    const stats = String(await cluster.command(node, 'INFO', 'commandstats'))
    const calls = Number(/cmdstat_get:calls=(\d+)/.exec(stats)?.[1] ?? 0)
    if (calls > 0) counts[node.name] = calls
  }
  return counts
}

/** The client knows how far each replica is: from now on `'replicaPreferred'` means one. */
export const measured = (cluster: LocalCluster, redis: Redis, replicas = cluster.replicas.length): Promise<true> =>
  until(
    async () => {
      const counts = await readsDuring(cluster, () =>
        Promise.all(Array.from({ length: 20 }, () => redis.from('replicaPreferred').get('anything'))),
      )
      return (Object.keys(counts).length === replicas && !(cluster.master.name in counts)) || undefined
    },
    { timeoutMs: 5000, what: `${replicas} replicas to answer reads` },
  )

export const namesOf = (nodes: readonly LocalNode[]): string[] => nodes.map(({ name }) => name)

export interface Readers {
  readonly errors: readonly unknown[]
  /** What was read, and how long each read took. */
  readonly reads: ReadonlyArray<{ readonly value: unknown; readonly at: number; readonly tookMs: number }>
  /** Waits until so many more were answered. */
  answered(more: number): Promise<void>
  stop(): Promise<void>
}

/** Each has one read under way, ten milliseconds after the other. */
export const startReaders = (count: number, read: () => Promise<unknown>): Readers => {
  const errors: unknown[] = []
  const reads: Array<Readers['reads'][number]> = []
  let isOver = false
  const reader = async (): Promise<void> => {
    while (!isOver) {
      const since = performance.now()
      try {
        const value = await read()
        const at = performance.now()
        reads.push({ value, at, tookMs: at - since })
      } catch (error) {
        errors.push(error)
      }
      await elapse(10)
    }
  }
  const readers = Array.from({ length: count }, reader)
  return {
    errors,
    reads,
    async answered(more) {
      const enough = reads.length + more
      await until(() => reads.length >= enough || undefined, { timeoutMs: 20_000, what: `${more} more reads` })
    },
    async stop() {
      isOver = true
      await Promise.all(readers)
    },
  }
}
