import { Redis } from '@switchmaster/client'
import { startLocal } from '@switchmaster/e2e'
import { createClient } from 'redis'
import { callInLoop } from '../measuring/closed-loop.js'
import { interleave, ratioOf } from '../measuring/interleave.js'
import { type ResultTable, showRate, showRatio } from '../measuring/result-table.js'
import { COST_HEADINGS, costCells, withServerCpu } from '../measuring/server-usage.js'
import { sentinelOptions } from '../setup/cluster.js'
import { FAST_NODE_REDIS } from '../setup/peer-options.js'

const DURATION_MS = 60
const MAX_ENTRIES = 1_000
/** Read in a cycle, these keys all fit into the cache. */
const HOT_KEYS = MAX_ENTRIES / 2
/** Read in a cycle, none of these keys is still cached when it is read again. */
const COLD_KEYS = MAX_ENTRIES * 20

const keysOf = (prefix: string, length: number): string[] => Array.from({ length }, (_, n) => `${prefix}:${n}`)

const cycle = (client: { get(key: string): Promise<unknown> }, keys: readonly string[]): (() => Promise<unknown>) => {
  let next = 0
  return () => client.get(keys[next++ % keys.length] ?? '')
}

/** Measures the hits and misses of our cache and of node-redis', beside the same clients without a cache. */
export const measureCache = async (rounds: number): Promise<ResultTable> => {
  await using cluster = await startLocal({ replicas: 0, sentinels: 1 })
  await using plain = new Redis({ ...sentinelOptions(cluster), durable: false })
  await using cached = new Redis({ ...sentinelOptions(cluster), durable: false, cache: { maxEntries: MAX_ENTRIES } })
  const peer = {
    socket: { host: cluster.master.host, port: cluster.master.port },
    ...FAST_NODE_REDIS,
    RESP: 3,
  } as const
  const peerPlain = await createClient(peer).connect()
  const peerCached = await createClient({ ...peer, clientSideCache: { maxEntries: MAX_ENTRIES } }).connect()
  const [hot, cold] = [keysOf('hot', HOT_KEYS), keysOf('cold', COLD_KEYS)]
  const compare = <Name extends string>(reads: Record<Name, () => Promise<unknown>>, inFlight: number) =>
    interleave(reads, rounds, (read) => withServerCpu(plain, () => callInLoop(read, inFlight, DURATION_MS)))
  try {
    await plain.mset([...hot, ...cold].flatMap((key) => [key, 'x'.repeat(64)]))
    await Promise.all(hot.flatMap((key) => [cached.get(key), peerCached.get(key)]))
    const hits = await compare({ ours: cycle(cached, hot), peer: cycle(peerCached, hot) }, 64)
    const ratio = ratioOf(hits.ours, hits.peer)
    const rows = [
      ['Hit, 64', 'Switchmaster', showRate(hits.ours), `${showRatio(ratio)} of node-redis`, ...costCells(hits.ours)],
      ['', 'node-redis', showRate(hits.peer), '', ...costCells(hits.peer)],
    ]
    const targets = [{ title: 'Hits relative to node-redis, 64', ratio, atLeast: 2 }]
    const reads = {
      ours: cycle(cached, cold),
      oursPlain: cycle(plain, cold),
      peer: cycle(peerCached, cold),
      peerPlain: cycle(peerPlain, cold),
    }
    for (const inFlight of [1, 64]) {
      const found = await compare(reads, inFlight)
      const [ours, theirs] = [ratioOf(found.ours, found.oursPlain), ratioOf(found.peer, found.peerPlain)]
      const title = `Miss, ${inFlight}`
      rows.push(
        [title, 'Switchmaster', showRate(found.ours), `${showRatio(ours)} of uncached`, ...costCells(found.ours)],
        ['', 'node-redis', showRate(found.peer), `${showRatio(theirs)} of uncached`, ...costCells(found.peer)],
      )
      targets.push({ title: `Misses relative to uncached reads, ${inFlight}`, ratio: ours, atLeast: 1 / 1.1 })
    }
    return {
      title: `cache: GET, ${rounds} rounds of ${DURATION_MS} ms`,
      headings: ['Read, in flight', 'Client', 'ops/s', 'Relative', ...COST_HEADINGS],
      rows,
      targets,
    }
  } finally {
    peerPlain.destroy()
    peerCached.destroy()
  }
}
