import { setTimeout as sleep } from 'node:timers/promises'
import type { ClientAdapter, LocalCluster } from '@switchmaster/e2e'
import { Redis } from 'ioredis'
import type { Sample } from '../../benchmark.js'
import { startCluster } from '../setup/cluster.js'
import { openReader, placeOf } from './readers.js'

/** How late everything reaches the replicas. */
export const REPLICATION_DELAYS_MS: readonly number[] = [50, 500, 5_000]
/** How old the data may be that ours answers with meanwhile. */
export const MAX_LAG_MS = 100

const KEY = 'time'
const MEASURED_MS = 1_000
const EVERY_MS = 2

/** Writes the time to the master until it is disposed of. */
const keepTime = ({ master: { host, port } }: LocalCluster): AsyncDisposable => {
  const redis = new Redis({ host, port })
  let isOver = false
  const writing = (async () => {
    while (!isOver) {
      await redis.set(KEY, performance.now())
      await sleep(EVERY_MS)
    }
  })()
  return {
    [Symbol.asyncDispose]: async () => {
      isOver = true
      await writing
      redis.disconnect()
    },
  }
}

/** How old the oldest answer was when it was asked for. */
const oldestAnswer = async (client: string, cluster: LocalCluster): Promise<number> => {
  const reader = await openReader(client, placeOf(cluster), { reads: { maxLagMs: MAX_LAG_MS } })
  try {
    let oldest = 0
    for (const end = performance.now() + MEASURED_MS; performance.now() < end; await sleep(EVERY_MS)) {
      const asked = performance.now()
      oldest = Math.max(oldest, asked - Number(await reader.get(KEY)))
    }
    return oldest
  } finally {
    await reader.close()
  }
}

/** The age of what is read where everything reaches the replicas late. */
export const measureStaleness = async (clients: readonly ClientAdapter[]): Promise<readonly Sample[]> => {
  const samples: Sample[] = []
  await using cluster = await startCluster({ network: 'proxied', downAfterMs: 30_000 })
  await using _time = keepTime(cluster)
  for (const delayMs of REPLICATION_DELAYS_MS) {
    await cluster.delay(cluster.master, cluster.replicas, delayMs)
    // Until the replicas are as late as that.
    await sleep(delayMs + MEASURED_MS)
    for (const { name } of clients) {
      samples.push({ metric: `stale-${delayMs}`, client: name, value: await oldestAnswer(name, cluster) })
    }
  }
  return samples
}
