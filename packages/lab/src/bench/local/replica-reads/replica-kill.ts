import { setTimeout as sleep } from 'node:timers/promises'
import type { ClientAdapter } from '@switchmaster/e2e'
import type { Sample } from '../../benchmark.js'
import { startCluster } from '../setup/cluster.js'
import { openReader, placeOf, type Reader } from './readers.js'

const KEY = 'read'
const CALLERS = 20
const BEFORE_MS = 500
const MEASURED_MS = 1_000

interface Read {
  readonly askedAt: number
  /** Until it was answered, or for how long it has been waiting. */
  tookMs?: number
  isFailed?: boolean
}

/** Callers that each ask again as soon as they are answered, until it is over. A read that is never answered counts as well. */
const reading = (reader: Reader): { readonly end: () => readonly Read[] } => {
  const reads: Read[] = []
  let isOver = false
  const call = async (): Promise<void> => {
    while (!isOver) {
      const read: Read = { askedAt: performance.now() }
      reads.push(read)
      await reader.get(KEY).catch(() => {
        read.isFailed = true
      })
      read.tookMs ??= performance.now() - read.askedAt
    }
  }
  for (let i = 0; i < CALLERS; i++) void call()
  return {
    end: () => {
      isOver = true
      for (const read of reads) read.tookMs ??= performance.now() - read.askedAt
      return reads
    },
  }
}

const measure = async (client: string): Promise<readonly Sample[]> => {
  await using cluster = await startCluster()
  const [replica] = cluster.replicas
  if (replica === undefined) throw new Error('There is no replica to kill.')
  await cluster.command(cluster.master, 'SET', KEY, 'x')
  // node-redis does not read from the master either.
  const reader = await openReader(client, placeOf(cluster), { readFrom: 'replicaPreferred' })
  const callers = reading(reader)
  await sleep(BEFORE_MS)
  const killedAt = performance.now()
  await cluster.kill(replica)
  await sleep(MEASURED_MS)
  // One that is under way when the replica dies is of those that matter most.
  const reads = callers.end().filter(({ askedAt, tookMs = 0 }) => askedAt + tookMs >= killedAt)
  await reader.close()
  const sorted = reads.map(({ tookMs = 0 }) => tookMs).sort((a, b) => a - b)
  const at = (share: number): number | null => sorted[Math.ceil(share * sorted.length) - 1] ?? null
  return [
    { metric: 'replica-kill-p99', client, value: at(0.99) },
    { metric: 'replica-kill-worst', client, value: at(1) },
    { metric: 'replica-kill-failed', client, value: reads.filter(({ isFailed }) => isFailed).length },
  ]
}

/** How long reads take in the second after kill -9 of a replica that answers a part of them. */
export const measureReplicaKill = async (clients: readonly ClientAdapter[]): Promise<readonly Sample[]> => {
  const samples: Sample[] = []
  for (const { name } of clients) samples.push(...(await measure(name)))
  return samples
}
