import { type LocalCluster, startLocal } from '@switchmaster/e2e'
import type { Sample as Measurement } from '../benchmark.js'
import type { CommandName, Sample } from './closed-loop.js'
import { interleave } from './interleave.js'
import { endAll, type Subprocess, startSubprocess } from './subprocess.js'
import { sentinelOptions } from './target.js'
import type { ThroughputApi } from './throughput-process.js'

/** `second` is configured like `bare`, so their difference is noise. `limit` is a socket without a client. */
export const CONTESTANTS = ['bare', 'ours', 'pipelined', 'second', 'iovalkey', 'nodeRedis', 'glide', 'limit'] as const
export type Contestant = (typeof CONTESTANTS)[number]

/** One command at one number of callers. Samples with the same index belong to the same round. */
export interface ThroughputCase {
  readonly command: CommandName
  readonly inFlight: number
  readonly samples: Readonly<Record<Contestant, readonly Sample[]>>
}

const PROCESS = new URL('./throughput-process.js', import.meta.url)
const DURATION_MS = 100
/** V8 optimizes the same code differently from one process to the next, so no process decides a result alone. */
const ROUNDS_PER_PROCESS = 4
const VALUE = 'x'.repeat(64)

/** Connects a client, and runs it until V8 has optimized its code. */
const warmUp = async (child: Subprocess<ThroughputApi>, name: Contestant, cluster: LocalCluster): Promise<void> => {
  await child.call('connect', name, {
    host: cluster.master.host,
    port: cluster.master.port,
    ...sentinelOptions(cluster),
  })
  for (const command of ['SET', 'GET'] as const)
    await child.call('run', { command, inFlight: 64, durationMs: 250, value: VALUE })
}

/** The clients take turns on one master, each in its own process. */
const measureInNewProcesses = async (
  rounds: number,
  depths: readonly number[],
  earlierRounds: number,
): Promise<ThroughputCase[]> => {
  await using cluster = await startLocal({ replicas: 0, sentinels: 1 })
  const entries = CONTESTANTS.map((name) => [name, startSubprocess<ThroughputApi>(PROCESS)])
  const children: Record<Contestant, Subprocess<ThroughputApi>> = Object.fromEntries(entries)
  using _children = endAll(Object.values(children))
  for (const name of CONTESTANTS) await warmUp(children[name], name, cluster)
  const cases: ThroughputCase[] = []
  for (const inFlight of depths) {
    for (const command of ['SET', 'GET'] as const) {
      const load = { command, inFlight, durationMs: DURATION_MS, value: VALUE }
      const samples = await interleave(children, rounds, (child) => child.call('run', load), earlierRounds)
      cases.push({ command, inFlight, samples })
    }
  }
  return cases
}

const joined = (later: ThroughputCase, earlier: ThroughputCase | undefined): ThroughputCase => {
  const entries = CONTESTANTS.map((name) => [name, [...(earlier?.samples[name] ?? []), ...later.samples[name]]])
  return { ...later, samples: Object.fromEntries(entries) }
}

/** Measures `SET` and `GET` at each of these numbers of callers. */
export const measureThroughput = async (rounds: number, depths: readonly number[]): Promise<ThroughputCase[]> => {
  let cases: ThroughputCase[] = []
  for (let done = 0; done < rounds; done += ROUNDS_PER_PROCESS) {
    const more = await measureInNewProcesses(Math.min(ROUNDS_PER_PROCESS, rounds - done), depths, done)
    cases = more.map((one, index) => joined(one, cases[index]))
  }
  return cases
}

/** Measures the memory of a process with one client, after its warm-up and a garbage collection. */
export const measureMemory = async (): Promise<readonly Measurement[]> => {
  await using cluster = await startLocal({ replicas: 0, sentinels: 1 })
  const samples: Measurement[] = []
  const clients = {
    switchmaster: 'ours',
    ioredis: 'bare',
    'iovalkey-tuned': 'iovalkey',
    'node-redis': 'nodeRedis',
  } as const
  for (const [client, contestant] of Object.entries(clients)) {
    using child = startSubprocess<ThroughputApi>(PROCESS)
    await warmUp(child, contestant, cluster)
    const { heapUsed, rss } = await child.call('memory')
    samples.push({ metric: 'memory-heap', client, value: heapUsed }, { metric: 'memory-rss', client, value: rss })
  }
  return samples
}
