// The sentences in this file describe the committed run, so read them again after a new one.

import { type FaultKind, PUBLISHED_FAULTS } from '../local/faults/scenarios.js'
import { SETS } from '../local/jobs/job.js'
import { ratioOf } from '../local/measuring/interleave.js'
import { DURABLE, OURS, PLAIN, POLLING, TUNED, WITH_WAIT } from '../local/setup/clients.js'
import type { ThroughputCase } from '../local/speed/throughput.js'
import { compare, throughputCases } from '../local/speed/throughput-report.js'
import { DEFAULTS, type Row, rowCalled } from '../local/speed/throughput-rows.js'
import { summarize } from '../statistics.js'
import { paragraph, range } from './prose.js'
import { columnOf, faultsOf, figureOf, type ResultSets, show } from './results.js'
import { headlineTable } from './tables.js'

const isUnderLoad = ({ setup, inFlight }: Row): boolean => setup === DEFAULTS && inFlight >= 64

/** The groups of throughput rows that the findings summarize. */
const GROUPS = {
  reads: (row) => isUnderLoad(row) && ['get', 'hgetall', 'pipeline'].includes(row.workload),
  writes: (row) => isUnderLoad(row) && ['set', 'incr', 'script', 'multi'].includes(row.workload),
  largeOrFew: ({ workload, inFlight }) => /-(16kb|1mb)$/.test(workload) || inFlight <= 8,
} as const satisfies Record<string, (row: Row) => boolean>

type Group = keyof typeof GROUPS

const casesIn = (sets: ResultSets, groups: readonly Group[]): readonly ThroughputCase[] =>
  throughputCases(sets.speed.all).filter(({ row }) => groups.some((group) => GROUPS[group](rowCalled(row))))

const againstFastest = (sets: ResultSets, ...groups: Group[]): string =>
  range(
    casesIn(sets, groups).map((one) => compare(one).throughput.median),
    1,
  )

const againstIoredis = (sets: ResultSets, ...groups: Group[]): string =>
  range(
    casesIn(sets, groups).map(
      ({ turns }) => ratioOf(turns.switchmaster ?? [], turns['ioredis-pipelining'] ?? []).median,
    ),
    1,
  )

/** The number of runs of each fault. */
const faultRuns = ({ published, losses, scripts }: ResultSets): string =>
  [...new Set([published.runs, losses.runs, scripts.runs])].sort((a, b) => a - b).join(' or ')

const downtimeWithScripts = ({ scripts }: ResultSets, kind: FaultKind, client: string): string =>
  show(figureOf(scripts, `${kind}-downtime`, client).median, 'ms')

const lostMachine = (sets: ResultSets): string => {
  const { count, median, worst } = summarize(
    SETS['lost-machine'].kinds.flatMap((kind) => figureOf(sets['lost-machine'], `${kind}-downtime`, OURS).values),
  )
  return `In ${count} losses of the master's whole machine, with the scripts and half of them under CPU load, Switchmaster's median
    downtime was ${show(median, 'ms')} and its worst ${show(worst, 'ms')}.`
}

/** Compares `durable: true` with our default, row by row, in both tables of the set `durable`. */
const durableCost = ({ durable }: ResultSets): string => {
  const rates = (client: string): number[] => columnOf(durable, 'exactly-once', client).map(Number.parseFloat)
  const clients = columnOf(durable, 'mixed', 'Client')
  const latencies = (client: string): number[] =>
    columnOf(durable, 'mixed', 'Median (ms)')
      .filter((_, row) => clients[row] === client)
      .map(Number)
  const againstDefault = (valuesOf: (client: string) => number[]): string => {
    const reference = valuesOf('Switchmaster')
    return range(
      valuesOf('`durable: true`').map((value, row) => value / (reference[row] ?? Number.NaN)),
      1,
    )
  }
  return `\`durable\` has ${againstDefault(rates)} times the default's throughput for simple writes, and ${againstDefault(latencies)} times its
    median latency in mixed workloads with 2\u00a0ms round trips.`
}

/** The table and the sentences below it on the front pages. */
export const headline = (sets: ResultSets): string =>
  [
    headlineTable(sets),
    paragraph(
      `These are medians of ${faultRuns(sets)} runs; the last two faults ran only on plain servers. The crash kills the Redis process.
      ${lostMachine(sets)}`,
    ),
    paragraph(
      `With 64 or more small commands in flight, the default is ${againstIoredis(sets, 'reads', 'writes')} times as fast as ioredis with auto-pipelining, and
      ${againstFastest(sets, 'reads', 'writes')} times as fast as the fastest other client. ${durableCost(sets)}`,
    ),
  ].join('\n\n')

export const findings = (sets: ResultSets): string => {
  const faults = faultsOf(sets)
  const lost = (kind: FaultKind, client: string): string =>
    show(figureOf(faults, `${kind}-lost`, client).median, 'count')
  const time = (metric: string, client: string): string => show(figureOf(faults, metric, client).median, 'ms')
  const runsOf = (kinds: readonly FaultKind[], client: string): readonly (number | null)[] =>
    kinds.flatMap((kind) => figureOf(faults, `${kind}-lost`, client).values)
  // A median hides a client that loses nothing in some runs and much in the others.
  const lossless = (kinds: readonly FaultKind[], client: string): string =>
    `${runsOf(kinds, client).filter((writes) => writes === 0).length} of ${runsOf(kinds, client).length} runs`
  const [planned, lagging, partition] = [
    'planned-min-replicas',
    'kill-lagging-min-replicas',
    'partition-min-replicas',
  ] as const
  const items = [
    `**On plain servers, only Switchmaster loses nothing in every planned failover.** It kept every write in ${lossless([planned], OURS)}, tuned node-redis
    in ${lossless([planned], POLLING)}, and tuned ioredis in ${lossless([planned], TUNED)}. A [switchover](#switchover) protects every client.`,
    `**With \`durable: true\`, no fault lost a write.** It kept every write in ${lossless(PUBLISHED_FAULTS, DURABLE)}, including those with Redis'
    default settings. In a crash with lagging replicas, the default lost ${lost(lagging, OURS)} writes, and tuned ioredis
    ${lost(lagging, TUNED)}. ioredis with \`WAIT\` lost ${lost(lagging, WITH_WAIT)} there, but ${lost(planned, WITH_WAIT)} in a planned failover.
    ${durableCost(sets)}`,
    `**By default, a partition loses about a quarter of a second of writes.** In 8\u00a0s, Switchmaster lost ${lost(partition, OURS)} writes and
    tuned ioredis ${lost(partition, TUNED)}. Tuned node-redis lost the fewest of the three, ${lost(partition, POLLING)}.`,
    `**After a crash on plain servers, the downtime is Sentinel's.** Writes resumed after ${time('kill-min-replicas-downtime', OURS)}, against
    ${time('kill-min-replicas-downtime', TUNED)} with tuned ioredis, ${time('kill-min-replicas-downtime', PLAIN)} with its defaults, and
    ${time('kill-min-replicas-downtime', POLLING)} with tuned node-redis.`,
    `**With the server scripts, no client lost a write in a planned failover, and all resume sooner after a crash.** Switchmaster's downtime was
    ${downtimeWithScripts(sets, 'planned-scripts', OURS)} there and ${downtimeWithScripts(sets, 'kill-scripts', OURS)} after a crash of the Redis process, against
    ${downtimeWithScripts(sets, 'planned-scripts', TUNED)} and ${downtimeWithScripts(sets, 'kill-scripts', TUNED)} with tuned ioredis on the same servers. ioredis with its defaults took
    ${downtimeWithScripts(sets, 'planned-scripts', PLAIN)} and ${downtimeWithScripts(sets, 'kill-scripts', PLAIN)}.`,
    `**Throughput is about level with the fastest other client, and higher for hashes and pipelines.** With 64 to 512 commands in flight, throughput
    is ${againstFastest(sets, 'reads')} times the fastest peer's for reads and pipelines, and
    ${againstFastest(sets, 'writes')} times for writes, scripts and transactions. It is ${againstFastest(sets, 'largeOrFew')} times
    with large values, or with 1 to 8 commands in flight. The machine is noisy, so see the
    [margins](benchmark-details.md#throughput) before you rely on a small difference.`,
  ]
  const list = items.map((finding, index) => `${index + 1}. ${paragraph(finding, '   ')}`).join('\n')
  return `Counts and times are medians of ${faultRuns(sets)} runs of each fault.\n\n${list}`
}
