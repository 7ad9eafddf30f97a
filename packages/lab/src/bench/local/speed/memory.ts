import type { Options } from '@switchmaster/client'
import { count, until } from '@switchmaster/e2e/internal'
import type { Sample } from '../../benchmark.js'
import { medianOf } from '../../statistics.js'
import { interleave, ratioOf } from '../measuring/interleave.js'
import { type ResultTable, showRatio } from '../measuring/result-table.js'
import { encode } from './raw-socket.js'
import { type ClientProcess, type SeededCluster, startSeededCluster } from './seeded-cluster.js'
import { WORKLOADS } from './workloads.js'

/** The other speed measurements turn `durable` off. A peer ignores the option. */
const DEFAULT_DURABILITY: Options = { durable: 'preferred' }
const PENDING = 10_000
/** The master is unpaused as soon as the memory has been read, which takes a fraction of this. */
const MAX_PAUSE_MS = 5000

/** Measures the memory of a process with one client, after its warm-up and a garbage collection. */
export const measureMemory = async (): Promise<readonly Sample[]> => {
  await using cluster = await startSeededCluster()
  const samples: Sample[] = []
  const clients = {
    switchmaster: 'switchmaster',
    ioredis: 'ioredis',
    'iovalkey-tuned': 'iovalkey-pipelining',
    'node-redis': 'node-redis',
  } as const
  for (const [client, contestant] of Object.entries(clients)) {
    using child = await cluster.startClient(contestant, ['set', 'get'], DEFAULT_DURABILITY)
    const { heapUsed, rss } = await child.call('memory')
    samples.push({ metric: 'memory-heap', client, value: heapUsed }, { metric: 'memory-rss', client, value: rss })
  }
  return samples
}

const usedBy = async (child: ClientProcess): Promise<number> => {
  const { heapUsed, external } = await child.call('memory')
  return heapUsed + external
}

/** The paused master stops at a connection's first write, and keeps the commands behind it in the query buffer. */
const pendingBytes = async (
  { master }: SeededCluster,
  child: ClientProcess,
  workload: 'get' | 'set',
): Promise<number> => {
  const sentBytes = PENDING * encode(WORKLOADS[workload].raw?.args(0) ?? []).length
  const hasArrived = async (): Promise<true | undefined> =>
    [...String(await master.client('LIST')).matchAll(/ qbuf=(\d+)/g)].some(([, bytes]) => Number(bytes) >= sentBytes) ||
    undefined
  const before = await usedBy(child)
  await master.call('CLIENT', 'PAUSE', MAX_PAUSE_MS, 'WRITE')
  await child.call('issue', workload, PENDING)
  await until(hasArrived, { what: `${PENDING} commands to reach the master`, timeoutMs: MAX_PAUSE_MS / 2, everyMs: 10 })
  const during = await usedBy(child)
  await master.call('CLIENT', 'UNPAUSE')
  await child.call('drain')
  return (during - before) / PENDING
}

/** Measures the memory of commands that have been sent and not answered, in our client and in node-redis. */
export const measurePendingMemory = async (rounds: number): Promise<ResultTable> => {
  await using cluster = await startSeededCluster()
  using ours = await cluster.startClient('switchmaster', ['set', 'get'])
  using peer = await cluster.startClient('node-redis', ['set', 'get'])
  const compared = []
  for (const workload of ['get', 'set'] as const) {
    const found = await interleave({ ours, peer }, rounds, async (child: ClientProcess) => ({
      bytes: await pendingBytes(cluster, child, workload),
    }))
    const sizes = [found.ours, found.peer].map((own) => count(Math.round(medianOf(own.map(({ bytes }) => bytes)))))
    compared.push({ title: WORKLOADS[workload].title, sizes, ratio: ratioOf(found.ours, found.peer, 'bytes') })
  }
  return {
    title: `pending-memory: ${count(PENDING)} commands sent and unanswered, ${rounds} rounds`,
    headings: ['Pending command', 'Switchmaster (bytes)', 'node-redis (bytes)', 'Against node-redis'],
    rows: compared.map(({ title, sizes, ratio }) => [title, ...sizes, showRatio(ratio)]),
    targets: compared.map(({ title, ratio }) => ({
      title: `Memory of a pending ${title} relative to node-redis`,
      ratio,
      atMost: 1,
    })),
  }
}
