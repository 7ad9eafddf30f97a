import { execFileSync } from 'node:child_process'
import type { Options } from '@switchmaster/client'
import { type LocalCluster, startLocal } from '@switchmaster/e2e'
import { killAll } from '@switchmaster/e2e/internal'
import type { ResultTable } from '../measuring/result-table.js'
import { type ServerSample, withServerCpu } from '../measuring/server-usage.js'
import { sentinelOptions } from '../setup/cluster.js'
import { startClientProcess } from '../setup/start-client.js'
import type { ThroughputApi } from '../speed/throughput-process.js'
import { type CostCase, lossCostTable, type Pair, type Variant } from './loss-cost-table.js'

const PROCESS = new URL('../speed/throughput-process.js', import.meta.url)
const OFF: Options = { failover: { reportLoss: false, isolation: 'serve' } }

/** Only the default has to meet a close goal, so the others are measured in every third round. */
const VARIANTS: Readonly<Record<Variant, { readonly options: Options; readonly every: number }>> = {
  on: { options: {}, every: 1 },
  journal: { options: { failover: { journal: true } }, every: 3 },
  second: { options: OFF, every: 3 },
}

/** A client samples less for a while after many ticks a second, so the load with the most ticks comes last. */
const DEPTHS = [256, 16, 1]
/** The warm-up counts commands, because V8 takes longer to optimize the code on a slower machine. */
const WARM_UP = { inFlight: 256, stepMs: 400, operations: 80_000, maxSteps: 15 } as const
const LEAD_IN_MS = 300
const DURATION_MS = 1_000
/** The servers share a busy core, which must not look like a failure to the sentinel. */
const DOWN_AFTER_MS = 30_000

interface Side {
  readonly options: Options
  readonly cluster: LocalCluster
}

/** Restricts this process to one core. The processes that it starts from now on inherit that. */
const pinToOneCore = (): void => {
  const taskset = (...args: string[]): string =>
    execFileSync('taskset', ['--cpu-list', '--pid', ...args, String(process.pid)], { encoding: 'utf8' })
  try {
    const lastCore = /\d+$/.exec(taskset().trim())?.[0] ?? '0'
    taskset('--all-tasks', lastCore)
  } catch (cause) {
    throw new Error('This scenario needs a working taskset, which is part of util-linux.', { cause })
  }
}

/** Runs new client processes at the same time. Returns the samples of all sides for each of {@link DEPTHS}. */
const measureTogether = async (sides: readonly Side[]): Promise<ServerSample[][]> => {
  const clients = sides.map((side) => ({ ...side, child: startClientProcess<ThroughputApi>(PROCESS) }))
  using _children = killAll(clients.map(({ child }) => child))
  await Promise.all(
    clients.map(({ child, cluster, options }) => {
      const { host, port } = cluster.master
      return child.call('connect', 'switchmaster', { host, port, ...sentinelOptions(cluster), options })
    }),
  )
  const run = (inFlight: number, durationMs: number): Promise<ServerSample[]> =>
    Promise.all(
      clients.map(({ child, cluster }) => {
        const master = { info: async () => String(await cluster.command(cluster.master, 'INFO', 'cpu')) }
        const load = { workload: 'set', inFlight, durationMs } as const
        return withServerCpu(master, () => child.call('run', load))
      }),
    )
  for (let step = 0, done = 0; step < WARM_UP.maxSteps && done < WARM_UP.operations; step++)
    done += Math.min(...(await run(WARM_UP.inFlight, WARM_UP.stepMs)).map(({ operations }) => operations))
  const samples: ServerSample[][] = []
  for (const inFlight of DEPTHS) {
    await run(inFlight, LEAD_IN_MS)
    samples.push(await run(inFlight, DURATION_MS))
  }
  return samples
}

/**
 * Compares clients that differ only in their accounting. Both clients of a pair run at the same time on one core, so the
 * kernel interleaves them within milliseconds, and a slow phase of the machine affects both alike. Turns that short would
 * not work in one process, where one client's timers would fire in the other's turn.
 */
export const measureLossCost = async (rounds: number): Promise<ResultTable> => {
  pinToOneCore()
  await using one = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: DOWN_AFTER_MS })
  await using other = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: DOWN_AFTER_MS })
  const cases = DEPTHS.map((inFlight): CostCase => ({ inFlight, pairs: { on: [], journal: [], second: [] } }))
  for (let round = 0; round < rounds; round++) {
    for (const variant of Object.keys(VARIANTS) as Variant[]) {
      const { options, every } = VARIANTS[variant]
      if (round % every !== 0) continue
      // The two clients swap their clusters and their order from round to round.
      const order = round % 2 === 0 ? ['own', 'off'] : ['off', 'own']
      const found = await measureTogether(
        order.map((name, index) => ({ options: name === 'own' ? options : OFF, cluster: index === 0 ? one : other })),
      )
      for (const [depth, samples] of found.entries())
        cases[depth]?.pairs[variant].push({
          own: samples[order.indexOf('own')],
          off: samples[order.indexOf('off')],
        } as Pair)
    }
  }
  return lossCostTable(`loss-cost: SET relative to a client without accounting, ${rounds} rounds`, cases.toReversed())
}
