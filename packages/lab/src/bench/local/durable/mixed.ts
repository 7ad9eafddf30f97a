import { type LocalCluster, startLocal } from '@switchmaster/e2e'
import { count, killAll, type RpcProcess, until } from '@switchmaster/e2e/internal'
import { Redis as IORedis } from 'ioredis'
import { estimateOf, medianOf } from '../../statistics.js'
import { callInLoop } from '../measuring/closed-loop.js'
import { interleave, ratioOf } from '../measuring/interleave.js'
import type { OpenSample } from '../measuring/open-loop.js'
import { type RatioGoal, type ResultTable, showRate, showRatio } from '../measuring/result-table.js'
import { type Address, sentinelOptions } from '../setup/cluster.js'
import { startClientProcess } from '../setup/start-client.js'
import { startDelayRelay } from './delay-relay.js'
import type { Contestant, MixedApi } from './mixed-process.js'
import { loadData, WORKLOADS, type WorkloadName } from './mixed-workloads.js'

const LABELS: Readonly<Record<Contestant, string>> = {
  ioredis: 'ioredis',
  waitPerTick: 'ioredis, `WAIT` per tick',
  waitOneAtATime: 'ioredis, one `WAIT` at a time',
  plain: 'Switchmaster',
  once: "`resend: 'once'`",
  durable: '`durable: true`',
}

interface MixedSample extends OpenSample {
  readonly replicatedBytesPerOp: number
}

type Samples = Readonly<Record<Contestant, readonly MixedSample[]>>

const CONTESTANTS = Object.keys(LABELS) as Contestant[]
const PROCESS = new URL('./mixed-process.js', import.meta.url)
const DELAY_MS = 1
/** A trial that finds more has been disturbed by other work on the machine. */
const MAX_FORWARDING_MS = 0.25
const DURATION_MS = 1000
const MAX_DRAIN_MS = 3000
/** The last reply of a round can be a few milliseconds late without any backlog. */
const MIN_SERVED_SHARE = 0.99
const MAX_LATENCY_RATIO = 1.5

/** Gives the master the relay's address, so that the clients, the replica and the sentinel all reach it with the delay. */
const routeThrough = async (cluster: LocalCluster, { host, port }: Address): Promise<void> => {
  const { masterName, master, nodes, sentinels } = cluster
  const [replica, sentinel] = [nodes.find((node) => node !== master), sentinels[0]]
  if (!replica || !sentinel) throw new Error('The cluster needs a replica and a sentinel.')
  const waitFor = (what: string, look: () => Promise<unknown>, pattern: RegExp): Promise<unknown> =>
    until(async () => pattern.test(String(await look())) || undefined, { what, timeoutMs: 15_000, everyMs: 50 })
  await cluster.command(sentinel, 'SENTINEL', 'REMOVE', masterName)
  await cluster.command(replica, 'REPLICAOF', host, port)
  await waitFor('the replica', () => cluster.command(replica, 'INFO', 'replication'), /master_link_status:up/)
  await cluster.command(sentinel, 'SENTINEL', 'MONITOR', masterName, host, port, 1)
  await waitFor('the sentinel', () => cluster.command(sentinel, 'SENTINEL', 'REPLICAS', masterName), /link-status,ok/)
}

/** The median round trip of a `PING` in the best of several tries, because other work on the machine only adds to it. */
const pingMs = async ({ host, port }: Address): Promise<number> => {
  const redis = new IORedis({ host, port })
  const medians: number[] = []
  for (let tries = 0; tries < 8; tries++) medians.push((await callInLoop(() => redis.ping(), 1, 100)).p50Ms)
  redis.disconnect()
  return Math.min(...medians)
}

/** What a relay adds to a round trip. */
const addedMs = async (relay: Address, master: Address): Promise<number> =>
  (await pingMs(relay)) - (await pingMs(master))

/** Forwarding takes time too, so a trial relay measures how much less the real one has to wait. */
const calibratedDelayMs = async (master: Address): Promise<number> => {
  using trial = await startDelayRelay(master, DELAY_MS)
  const forwardingMs = (await addedMs(trial, master)) / 2 - DELAY_MS
  return DELAY_MS - Math.min(Math.max(forwardingMs, 0), MAX_FORWARDING_MS)
}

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
      title: `${title}, durable: true, served share of the offered rate`,
      ratio: estimateOf(samples.durable.map(({ opsPerSecond }) => opsPerSecond / perSecond)),
      atLeast: MIN_SERVED_SHARE,
    },
    {
      title: `${title}, durable: true, median latency relative to ioredis with WAIT`,
      ratio: ratioOf(samples.durable, betterWait(samples), 'p50Ms'),
      atMost: MAX_LATENCY_RATIO,
    },
  ]
}

/** Measures mixed reads and writes at fixed rates, with latency. This process runs the relay, and each client has its own. */
export const measureMixed = async (rounds: number): Promise<ResultTable> => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  using relay = await startDelayRelay(cluster.master, await calibratedDelayMs(cluster.master))
  await routeThrough(cluster, relay)
  const roundTripMs = await addedMs(relay, cluster.master)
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
    title: `mixed: ${DELAY_MS} ms each way, ${rounds} rounds of ${DURATION_MS} ms; the relay adds ${roundTripMs.toFixed(2)} ms to a PING`,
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
