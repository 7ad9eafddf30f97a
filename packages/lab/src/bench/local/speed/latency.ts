import { count } from '@switchmaster/e2e/internal'
import { medianOf, ratioOfMeans } from '../../statistics.js'
import { interleave, ratioOf } from '../measuring/interleave.js'
import type { OpenSample } from '../measuring/open-loop.js'
import { type ResultTable, showRatio } from '../measuring/result-table.js'
import { commandsBetween, readUsage } from '../measuring/server-usage.js'
import { type ClientProcess, startSeededCluster } from './seeded-cluster.js'
import { WORKLOADS } from './workloads.js'

/** The alarm cannot space more requests evenly, so a higher load comes in bursts. */
const REQUESTS_PER_SECOND = 2000
const LOAD = { perSecond: REQUESTS_PER_SECOND, durationMs: 400, drainMs: 3000 } as const
const CASES = [1, 16].flatMap((burst) => (['get', 'set'] as const).map((workload) => ({ workload, burst })))
/** V8 optimizes the same code differently from one process to the next, so no process decides a result alone. */
const ROUNDS_PER_PROCESS = 8

const MAX_COMMANDS_PER_CALL = 1.1

interface Turn extends OpenSample {
  readonly calls: number
  /** Everything that the master has executed, including the commands of its replicas and sentinels. */
  readonly commands: number
}

type Samples = Record<'ours' | 'peer', Turn[]>

/** Measures the latency of our client and of node-redis at the same offered load, and the master's commands for it. */
export const measureLatency = async (rounds: number): Promise<ResultTable> => {
  await using cluster = await startSeededCluster()
  const results = CASES.map((one) => ({ ...one, ours: [], peer: [] }) as (typeof CASES)[number] & Samples)
  for (let done = 0; done < rounds; done += ROUNDS_PER_PROCESS) {
    using ours = await cluster.startClient('switchmaster', ['set', 'get'])
    using peer = await cluster.startClient('node-redis', ['set', 'get'])
    for (const result of results) {
      const turn = async (child: ClientProcess): Promise<Turn> => {
        const before = await readUsage(cluster.master)
        const sample = await child.call('runAtRate', result.workload, result.burst, LOAD)
        if (sample.unserved > 0) throw new Error(`${sample.unserved} requests of ${result.workload} were not served.`)
        const after = await readUsage(cluster.master)
        return { ...sample, calls: sample.operations * result.burst, commands: commandsBetween(before, after) }
      }
      const found = await interleave({ ours, peer }, Math.min(ROUNDS_PER_PROCESS, rounds - done), turn, done)
      for (const child of [ours, peer]) await child.call('verify', result.workload, result.burst)
      result.ours.push(...found.ours)
      result.peer.push(...found.peer)
    }
  }
  const compared = results.map(({ workload, burst, ours, peer }) => ({
    title: `${WORKLOADS[workload].title}, ${count(burst * REQUESTS_PER_SECOND)}/s`,
    ratio: ratioOf(ours, peer, 'p99Ms'),
    perCall: ratioOfMeans(
      ours.map(({ commands }) => commands),
      ours.map(({ calls }) => calls),
    ),
    times: (['p50Ms', 'p99Ms'] as const).flatMap((field) =>
      [ours, peer].map((samples) => medianOf(samples.map((sample) => sample[field])).toFixed(2)),
    ),
  }))
  return {
    title: `latency: at an equal offered load, ${rounds} rounds of ${LOAD.durationMs} ms`,
    headings: [
      'Command, offered',
      'Switchmaster, median (ms)',
      'node-redis, median (ms)',
      'Switchmaster, p99 (ms)',
      'node-redis, p99 (ms)',
      'p99 against node-redis',
      "Master's commands per Switchmaster call",
    ],
    rows: compared.map(({ title, times, ratio, perCall }) => [
      title,
      ...times,
      showRatio(ratio),
      perCall.median.toFixed(2),
    ]),
    targets: compared.flatMap(({ title, ratio, perCall }) => [
      { title: `${title}, p99 relative to node-redis`, ratio, atMost: 1 },
      { title: `${title}, master's commands per call`, ratio: perCall, atMost: MAX_COMMANDS_PER_CALL },
    ]),
  }
}
