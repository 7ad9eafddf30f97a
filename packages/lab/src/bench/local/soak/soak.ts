import type { ClientAdapter, LocalCluster } from '@switchmaster/e2e'
import {
  abortable,
  causeFailover,
  killAll,
  killMaster,
  plannedFailover,
  type RpcProcess,
} from '@switchmaster/e2e/internal'
import type { Sample } from '../../benchmark.js'
import { driftOf, slopeOf } from '../../statistics.js'
import { startCluster, targetOf } from '../setup/cluster.js'
import { startClientProcess } from '../setup/start-client.js'
import type { Footprint, SoakApi } from './soak-process.js'

const PROCESS = new URL('./soak-process.js', import.meta.url)
/** So many measurements, whatever the number of failovers. */
const MEASUREMENTS = 30
/**
 * The failovers of the first third do not count: V8 still compiles, and throws away what it compiled. Growth is told for
 * the second and for the last: what has merely not reached its high-water mark grows less and less, a leak does not.
 */
const WARM_UP = 1 / 3
const LAST = 2 / 3
const MEASURE_TIMEOUT_MS = 30_000
const PROMOTION_TIMEOUT_MS = 15_000
/** Every so many failovers the master is killed; the others are asked for. */
const KILL_EVERY = 5

interface SoakClient {
  readonly name: string
  readonly child: RpcProcess<SoakApi>
  readonly footprints: { readonly failovers: number; readonly footprint: Footprint }[]
  /** After so many failovers it had not written anything for a long time. It is not asked again. */
  stuckAfter?: number
}

const failOver = async (cluster: LocalCluster, turn: number, signal: AbortSignal): Promise<void> => {
  const { sentinels } = cluster
  const fault = turn % KILL_EVERY === 0 ? killMaster : plannedFailover(sentinels[turn % sentinels.length])
  await causeFailover(cluster, fault, { timeoutMs: PROMOTION_TIMEOUT_MS, signal })
  // Between the failovers the sentinels look more often than usual. No client notices, and it saves ten seconds each.
  await cluster.waitHealthy({ hurry: true, signal })
}

const measure = async (client: SoakClient, failovers: number, signal: AbortSignal): Promise<void> => {
  const { name, child, footprints } = client
  if (client.stuckAfter !== undefined) return
  const limit = AbortSignal.timeout(MEASURE_TIMEOUT_MS)
  try {
    const footprint = await abortable(child.call('measure'), AbortSignal.any([signal, limit]))
    footprints.push({ failovers, footprint })
  } catch (error) {
    if (signal.aborted || !(limit.aborted || child.hasExited)) throw error
    client.stuckAfter = failovers
    process.stderr.write(`  soak: ${name} has stopped writing\n`)
  }
}

const samplesOf = ({ name, footprints, stuckAfter }: SoakClient, failovers: number): readonly Sample[] => {
  const through = { metric: 'soak-through', client: name, value: stuckAfter ?? failovers }
  const settled = footprints.filter((measured) => measured.failovers > failovers * WARM_UP)
  const last = settled.filter((measured) => measured.failovers > failovers * LAST)
  const second = settled.slice(0, settled.length - last.length)
  if (second.length < 2 || last.length < 2) return [through]
  const growthOf = (of: 'heapUsed' | 'rss', during: SoakClient['footprints']): number =>
    slopeOf(during.map(({ failovers: x, footprint }) => ({ x, y: footprint[of] })))
  const more = (of: 'sockets' | 'listeners'): number => driftOf(settled.map(({ footprint }) => footprint[of]))
  return [
    through,
    { metric: 'soak-heap-before', client: name, value: growthOf('heapUsed', second) },
    { metric: 'soak-heap', client: name, value: growthOf('heapUsed', last) },
    { metric: 'soak-rss-before', client: name, value: growthOf('rss', second) },
    { metric: 'soak-rss', client: name, value: growthOf('rss', last) },
    { metric: 'soak-sockets', client: name, value: more('sockets') },
    { metric: 'soak-listeners', client: name, value: more('listeners') },
  ]
}

/** Takes a cluster through many failovers, with each client in a process of its own, and measures what they keep. */
export const measureSoak = async (
  adapters: readonly ClientAdapter[],
  failovers: number,
  signal: AbortSignal,
): Promise<{ readonly samples: readonly Sample[]; readonly details: unknown }> => {
  // The recommended down-after would only make hundreds of failovers take longer.
  await using cluster = await startCluster({ downAfterMs: 1_000 })
  const clients = adapters.map(
    ({ name }): SoakClient => ({ name, child: startClientProcess<SoakApi>(PROCESS), footprints: [] }),
  )
  using _children = killAll(clients.map(({ child }) => child))
  await Promise.all(clients.map(({ name, child }) => child.call('start', name, targetOf(cluster, '').env)))
  const step = Math.max(1, Math.floor(failovers / MEASUREMENTS))
  for (let done = 1; done <= failovers; done++) {
    await failOver(cluster, done, signal)
    if (done % step !== 0) continue
    await Promise.all(clients.map((client) => measure(client, done, signal)))
    process.stderr.write(`  soak: ${done} of ${failovers} failovers\n`)
  }
  const footprints = Object.fromEntries(clients.map((client) => [client.name, client.footprints]))
  return { samples: clients.flatMap((client) => samplesOf(client, failovers)), details: footprints }
}
