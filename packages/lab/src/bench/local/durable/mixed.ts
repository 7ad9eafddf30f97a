import { startLocal } from '@switchmaster/e2e'
import { count, killAll, type RpcProcess } from '@switchmaster/e2e/internal'
import { Redis as IORedis } from 'ioredis'
import { estimateOf, medianOf } from '../../statistics.js'
import { interleave, ratioOf } from '../measuring/interleave.js'
import type { OpenSample } from '../measuring/open-loop.js'
import { type RatioGoal, type ResultTable, showRate, showRatio } from '../measuring/result-table.js'
import { sentinelOptions } from '../setup/cluster.js'
import { startClientProcess } from '../setup/start-client.js'
import { delayMaster } from './delay-master.js'
import type { Contestant, MixedApi } from './mixed-process.js'
import { loadData, WORKLOADS, type WorkloadName } from './mixed-workloads.js'

const LABELS: Readonly<Record<Contestant, string>> = {
  ioredis: 'ioredis',
  waitPerTick: 'ioredis, `WAIT` per tick',
  waitOneAtATime: 'ioredis, one `WAIT` at a time',
  plain: '`durable: false`',
  once: "`resend: 'once'`",
  durable: 'Switchmaster',
}

interface MixedSample extends OpenSample {
  readonly replicatedBytesPerOp: number
}

type Samples = Readonly<Record<Contestant, readonly MixedSample[]>>

const CONTESTANTS = Object.keys(LABELS) as Contestant[]
const PROCESS = new URL('./mixed-process.js', import.meta.url)
const DELAY_MS = 1
const DURATION_MS = 1000
const MAX_DRAIN_MS = 3000
/** The last reply of a round can be a few milliseconds late without any backlog. */
const MIN_SERVED_SHARE = 0.99
const MAX_LATENCY_RATIO = 1.5

const offsetOf = async (master: IORedis): Promise<number> => Number((await master.role())[1])

const medianField = (samples: readonly MixedSample[], field: keyof MixedSample): number =>
  medianOf(samples.map((sample) => sample[field]))

/** The reference is whichever way of sending `WAIT` has the lower median latency in this workload. */
const betterWait = ({ waitPerTick, waitOneAtATime }: Samples): readonly MixedSample[] =>
  medianField(waitPerTick, 'p50Ms') < medianField(waitOneAtATime, 'p50Ms') ? waitPerTick : waitOneAtATime

const rowsOf = (workload: WorkloadName, samples: Samples): readonly (readonly string[])[] => {
  const { title, perSecond } = WORKLOADS[workload]
  const reference = betterWait(samples)
  return CONTESTANTS.map((name, index) => [
    index === 0 ? `${title}, ${count(perSecond)}/s` : '',
    LABELS[name],
    showRate(samples[name]),
    medianField(samples[name], 'p50Ms').toFixed(1),
    samples[name] === reference ? 'Reference' : showRatio(ratioOf(samples[name], reference, 'p50Ms')),
    medianField(samples[name], 'p99Ms').toFixed(1),
    count(Math.round(medianField(samples[name], 'replicatedBytesPerOp'))),
  ])
}

const targetsOf = (workload: WorkloadName, samples: Samples): readonly RatioGoal[] => {
  const { title, perSecond } = WORKLOADS[workload]
  return [
    {
      title: `${title}, Switchmaster, served share of the offered rate`,
      ratio: estimateOf(samples.durable.map(({ opsPerSecond }) => opsPerSecond / perSecond)),
      atLeast: MIN_SERVED_SHARE,
    },
    {
      title: `${title}, Switchmaster, median latency relative to ioredis with WAIT`,
      ratio: ratioOf(samples.durable, betterWait(samples), 'p50Ms'),
      atMost: MAX_LATENCY_RATIO,
    },
  ]
}

/** Measures mixed reads and writes at fixed rates, with latency. This process runs the relay, and each client has its own. */
export const measureMixed = async (rounds: number): Promise<ResultTable> => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  using relay = await delayMaster(cluster, DELAY_MS)
  const entries = CONTESTANTS.map((name) => [name, startClientProcess<MixedApi>(PROCESS)])
  const children: Record<Contestant, RpcProcess<MixedApi>> = Object.fromEntries(entries)
  using _children = killAll(Object.values(children))
  const master = new IORedis({ host: cluster.master.host, port: cluster.master.port })
  const rows: (readonly string[])[] = []
  const targets: RatioGoal[] = []
  try {
    await loadData(master)
    for (const name of CONTESTANTS) await children[name].call('connect', name, sentinelOptions(cluster))
    for (const workload of Object.keys(WORKLOADS) as WorkloadName[]) {
      const load = { perSecond: WORKLOADS[workload].perSecond, durationMs: DURATION_MS, drainMs: MAX_DRAIN_MS }
      const samples = await interleave(children, rounds, async (child: RpcProcess<MixedApi>): Promise<MixedSample> => {
        const before = await offsetOf(master)
        const sample = await child.call('run', workload, load)
        return { ...sample, replicatedBytesPerOp: ((await offsetOf(master)) - before) / sample.operations }
      })
      rows.push(...rowsOf(workload, samples))
      targets.push(...targetsOf(workload, samples))
    }
  } finally {
    master.disconnect()
  }
  return {
    title: `mixed: ${DELAY_MS} ms each way, ${rounds} rounds of ${DURATION_MS} ms; the relay adds ${relay.roundTripMs.toFixed(2)} ms to a PING`,
    headings: [
      'Workload, offered',
      'Client',
      'Served (requests/s)',
      'Median (ms)',
      'Against `WAIT`',
      'p99 (ms)',
      'Replicated (bytes/request)',
    ],
    rows,
    targets,
  }
}
