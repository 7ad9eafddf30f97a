import { Redis } from '@switchmaster/client'
import { type ClientAdapter, type LocalCluster, readFinalState, startLocal, startWriters } from '@switchmaster/e2e'
import { accountFor } from '@switchmaster/e2e/internal'
import type { Sample } from '../../benchmark.js'
import { impactOf } from '../faults/impact.js'
import { REST_MS } from '../faults/scenarios.js'
import { sentinelOptions, targetOf } from '../setup/cluster.js'
import { fill, startOverwriting } from './data.js'
import { SIZED_FAULTS, type SizedFault, untilComplete } from './faults.js'

const SIZES = [
  { label: '200 MB', megabytes: 200 },
  { label: '2 GB', megabytes: 2_000 },
] as const

export interface SizedScenario {
  /** The first part of its metrics' names. */
  readonly name: string
  readonly size: { readonly label: string; readonly megabytes: number }
  readonly fault: SizedFault
}

export const SIZED_SCENARIOS: readonly SizedScenario[] = Object.entries(SIZED_FAULTS).flatMap(([name, fault]) =>
  SIZES.map((size) => ({ name: `${name}-${size.megabytes}mb`, size, fault })),
)

/** The servers need most of the processor, so each client has few writers. */
const WRITERS = 2
/** Each client makes this many writes before and after a fault, which takes about two seconds. */
const STEADY_WRITES = 200

const measureScenario = async (
  cluster: LocalCluster,
  { name, fault }: SizedScenario,
  clients: readonly ClientAdapter[],
  signal: AbortSignal,
): Promise<readonly Sample[]> => {
  const running = await Promise.all(
    clients.map(async (client) => {
      const key = `${name}:${client.name}`
      const traffic = client.open(targetOf(cluster, key))
      await traffic.ready()
      const writers = startWriters({ write: (id) => traffic.write(id), count: WRITERS, restMs: REST_MS })
      return { client: client.name, key, traffic, writers }
    }),
  )
  await Promise.all(running.map(({ writers }) => writers.acknowledge(STEADY_WRITES)))
  await fault.prepare?.(cluster)
  const faultAt = performance.now()
  await fault.run(cluster, signal)
  const recovery = { metric: `${name}-recovery`, value: performance.now() - faultAt }
  const impacts = running.map(async ({ client, key, traffic, writers }) => {
    // A client that writes no more is reported as not recovered.
    await writers.acknowledge(STEADY_WRITES).catch(() => {})
    const history = await writers.stop()
    await traffic.close()
    const account = accountFor(history, await readFinalState(cluster, key))
    return Object.entries(impactOf(undefined, { history, account, faultAt })).map(([impact, value]) => ({
      metric: `${name}-${impact}`,
      client,
      value,
    }))
  })
  return [recovery, ...(await Promise.all(impacts)).flat()]
}

/** Puts the recommended servers through the faults, on one cluster for each size. */
export const measureFullSize = async (
  clients: readonly ClientAdapter[],
  signal: AbortSignal,
): Promise<readonly Sample[]> => {
  const samples: Sample[] = []
  for (const [{ megabytes }, scenarios] of Map.groupBy(SIZED_SCENARIOS, ({ size }) => size)) {
    await using cluster = await startLocal({ recommended: true })
    await using redis = new Redis({ ...sentinelOptions(cluster), durable: false })
    redis.on('error', () => {})
    const keys = await fill(cluster, redis, megabytes * 2 ** 20, signal)
    await untilComplete(cluster, cluster.nodes, signal)
    using _load = startOverwriting(redis, keys)
    for (const scenario of scenarios) samples.push(...(await measureScenario(cluster, scenario, clients, signal)))
  }
  return samples
}
