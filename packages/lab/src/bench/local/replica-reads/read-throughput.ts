import { setTimeout as sleep } from 'node:timers/promises'
import type { ClientAdapter, LocalCluster, LocalNode } from '@switchmaster/e2e'
import { killAll } from '@switchmaster/e2e/internal'
import type { Sample } from '../../benchmark.js'
import { startCluster } from '../setup/cluster.js'
import { startClientProcess } from '../setup/start-client.js'
import type { ReaderApi } from './reader-process.js'
import { placeOf } from './readers.js'

/** The reads that are shared by one, two or three nodes. */
export const READS = 2_000
/** Who reads them. */
export const READERS = { processes: 4, callers: 32 } as const
const PROCESS = new URL('./reader-process.js', import.meta.url)
const KEY = 'bits'
/** A tenth of a millisecond or so to count. */
const BYTES = 500_000

const RUNS_MS = 5
const RESTS_MS = 45

/**
 * Lets each data node run for a tenth of the time, as a CPU limit does. So each has the same to give however few
 * processors there are, and three can give three times as much as one.
 */
const limitProcessors = (cluster: LocalCluster): AsyncDisposable => {
  let isOver = false
  const limit = async (node: LocalNode): Promise<void> => {
    while (!isOver) {
      await cluster.pause(node)
      await sleep(RESTS_MS)
      await cluster.resume(node)
      await sleep(RUNS_MS)
    }
  }
  const limits = cluster.nodes.map(limit)
  return {
    [Symbol.asyncDispose]: async () => {
      isOver = true
      await Promise.all(limits)
    },
  }
}

/** Several processes read at once, so that no client is the limit. The first pass is a warm-up. */
const measure = async (client: string, cluster: LocalCluster): Promise<number> => {
  const children = Array.from({ length: READERS.processes }, () => startClientProcess<ReaderApi>(PROCESS))
  using _children = killAll(children)
  const readAll = (): Promise<unknown> =>
    Promise.all(children.map((child) => child.call('read', KEY, READS / READERS.processes, READERS.callers)))
  await Promise.all(children.map((child) => child.call('connect', client, placeOf(cluster))))
  await readAll()
  const since = performance.now()
  await readAll()
  return performance.now() - since
}

/** The time that many reads take where one, two and three nodes can answer them. */
export const measureReads = async (clients: readonly ClientAdapter[]): Promise<readonly Sample[]> => {
  const samples: Sample[] = []
  for (const nodes of [1, 2, 3]) {
    await using cluster = await startCluster({ replicas: nodes - 1 })
    await cluster.command(cluster.master, 'SETBIT', KEY, BYTES * 8 - 1, 1)
    await cluster.command(cluster.master, 'WAIT', nodes - 1, 5_000)
    await using _limits = limitProcessors(cluster)
    for (const { name } of clients) {
      samples.push({ metric: `reads-${nodes}`, client: name, value: await measure(name, cluster) })
    }
  }
  return samples
}
