import { Redis } from '@switchmaster/client'
import { type LocalCluster, startLocal } from '@switchmaster/e2e'
import { Redis as IORedis } from 'ioredis'
import { createClient } from 'redis'
import { medianOf } from '../../statistics.js'
import { callInLoop, type LoadSample } from '../measuring/closed-loop.js'
import { interleave, ratioOf } from '../measuring/interleave.js'
import { type ResultTable, showRate, showRatio } from '../measuring/result-table.js'
import { usedUs } from '../measuring/server-usage.js'
import { sentinelOptions } from '../setup/cluster.js'
import { FAST_NODE_REDIS } from '../setup/peer-options.js'

const KEYS = 100_000
const MAX_ENTRIES = 10_000
// The skew, the share of writes and the size of a value are those of YCSB's workload B.
const ZIPF_EXPONENT = 0.99
const WRITES_PER_READ = 5 / 95
const VALUE = 'x'.repeat(1000)
const IN_FLIGHT = 64
const DURATION_MS = 200
const WARM_UP_MS = 2000

const RATE_LIMIT = `local count = redis.call('incr', KEYS[1])
if count == 1 then redis.call('pexpire', KEYS[1], ARGV[1]) end
return count`

/** Returns a function that draws keys with a Zipf distribution. It cycles through a sample, so that a draw costs nothing. */
const zipfKeys = (keys: readonly string[]): (() => string) => {
  let total = 0
  const cumulative = keys.map((_, rank) => (total += (rank + 1) ** -ZIPF_EXPONENT))
  const sample = Array.from({ length: 20 * keys.length }, () => {
    const wanted = Math.random() * total
    let [low, high] = [0, keys.length - 1]
    while (low < high) {
      const middle = (low + high) >> 1
      if ((cumulative[middle] as number) < wanted) low = middle + 1
      else high = middle
    }
    return keys[low] as string
  })
  let next = 0
  return () => sample[next++ % sample.length] as string
}

/** A client with a master of its own, so that it neither sees the writes of the others nor shares their CPU time. */
interface Service extends Disposable {
  readonly writer: IORedis
  get(key: string): Promise<unknown>
  limit(key: string): Promise<unknown>
  counts(): { readonly hits: number; readonly misses: number }
}

const TITLES = {
  cached: 'Switchmaster',
  peer: 'node-redis with its cache',
  uncached: 'Switchmaster, uncached',
  uncachedPeer: 'node-redis, uncached',
} as const

type Name = keyof typeof TITLES

const startService = async (name: Name, cluster: LocalCluster, keys: readonly string[]): Promise<Service> => {
  const { host, port } = cluster.master
  const writer = new IORedis({ host, port, enableAutoPipelining: true })
  const closing = (close: () => void): Disposable => ({
    [Symbol.dispose]() {
      writer.disconnect()
      close()
    },
  })
  for (let at = 0; at < keys.length; at += 1000)
    await writer.mset(keys.slice(at, at + 1000).flatMap((key) => [key, VALUE]))
  if (name === 'peer' || name === 'uncachedPeer') {
    const peer = createClient({
      socket: { host, port },
      ...FAST_NODE_REDIS,
      RESP: 3,
      ...(name === 'peer' && { clientSideCache: { maxEntries: MAX_ENTRIES } }),
    })
    await peer.connect()
    const sha = await peer.scriptLoad(RATE_LIMIT)
    const limit = (key: string) => peer.evalSha(sha, { keys: [key], arguments: ['60000'] })
    const counts = () => {
      const { hitCount: hits = 0, missCount: misses = 0 } = peer.clientSideCache?.stats() ?? {}
      return { hits, misses }
    }
    return { writer, get: (key) => peer.get(key), limit, counts, ...closing(() => peer.destroy()) }
  }
  const cache = name === 'cached' && { maxEntries: MAX_ENTRIES }
  const redis = new Redis({ ...sentinelOptions(cluster), durable: false, cache })
  const sha = String(await redis.script('LOAD', RATE_LIMIT))
  const limit = (key: string) => redis.evalsha(sha, 1, key, 60_000)
  const counts = () => redis.stats().cache
  return { writer, get: (key) => redis.get(key), limit, counts, ...closing(() => redis.disconnect()) }
}

/** Runs requests for a while. Each passes a rate limit, and then reads its keys at once. */
const serve = async (service: Service, draw: () => string, reads: number, ms: number): Promise<LoadSample> => {
  const { writer, get, limit } = service
  const request = async (user: string): Promise<unknown> => {
    await limit(user)
    const replies: Promise<unknown>[] = []
    for (let count = 0; count < reads; count++) {
      if (Math.random() < WRITES_PER_READ) void writer.set(draw(), VALUE)
      replies.push(get(draw()))
    }
    return Promise.all(replies)
  }
  const sample = await callInLoop(request, IN_FLIGHT, ms)
  await writer.ping()
  return sample
}

/** Measures a service that reads a long tail of keys and runs a script in every request, while another client writes. */
export const measureCachedService = async (rounds: number): Promise<ResultTable> => {
  const keys = Array.from({ length: KEYS }, (_, rank) => `product:${rank}`)
  const draw = zipfKeys(keys)
  const names = Object.keys(TITLES) as Name[]
  const startMaster = () => startLocal({ replicas: 0, sentinels: 1, downAfterMs: 30_000 })
  await using first = await startMaster()
  await using second = await startMaster()
  await using third = await startMaster()
  await using fourth = await startMaster()
  using cached = await startService('cached', first, keys)
  using peer = await startService('peer', second, keys)
  using uncached = await startService('uncached', third, keys)
  using uncachedPeer = await startService('uncachedPeer', fourth, keys)
  const services = { cached, peer, uncached, uncachedPeer }
  const rows: string[][] = []
  const targets = []
  for (const reads of [10, 1]) {
    for (const name of names) await serve(services[name], draw, reads, WARM_UP_MS)
    // The master's time is taken over all rounds, so that it includes what a cache sends between its own.
    const totals = () =>
      Promise.all(names.map(async (name) => ({ ...services[name].counts(), us: await usedUs(services[name].writer) })))
    const before = await totals()
    const requests = new Map<Service, number>()
    const found = await interleave(services, rounds, async (service) => {
      const sample = await serve(service, draw, reads, DURATION_MS)
      requests.set(service, (requests.get(service) ?? 0) + sample.operations)
      return sample
    })
    for (const [index, after] of (await totals()).entries()) {
      const [name, start] = [names[index] as Name, before[index] as typeof after]
      const [hits, misses] = [after.hits - start.hits, after.misses - start.misses]
      rows.push([
        index === 0 ? String(reads) : '',
        TITLES[name],
        showRate(found[name]),
        name === 'uncached' ? '' : showRatio(ratioOf(found[name], found.uncached)),
        hits + misses === 0 ? '' : `${Math.round((100 * hits) / (hits + misses))} %`,
        medianOf(found[name].map(({ p99Ms }) => p99Ms)).toFixed(2),
        ((after.us - start.us) / (requests.get(services[name]) ?? 0)).toFixed(1),
      ])
    }
    for (const other of ['peer', 'uncached'] as const)
      targets.push({
        title: `${reads} per request, relative to: ${TITLES[other]}`,
        ratio: ratioOf(found.cached, found[other]),
        atLeast: 1,
      })
  }
  return {
    title: `cached-service: ${IN_FLIGHT} requests in flight, ${rounds} rounds of ${DURATION_MS} ms`,
    headings: [
      'Reads per request',
      'Client',
      'Requests/s',
      'Against Switchmaster, uncached',
      'Hits',
      'p99 (ms)',
      'Master CPU (µs/request)',
    ],
    rows,
    targets,
  }
}
