// The sentences in this file describe the committed run, so read them again after a new one.

import { type FaultKind, PUBLISHED_FAULTS } from '../local/faults/scenarios.js'
import { ratioOf } from '../local/measuring/interleave.js'
import { DURABLE, OURS, PLAIN, POLLING, TUNED, WITH_WAIT } from '../local/setup/clients.js'
import type { ThroughputCase } from '../local/speed/throughput.js'
import { compare, throughputCases } from '../local/speed/throughput-report.js'
import { DEFAULTS, type Row, rowCalled } from '../local/speed/throughput-rows.js'
import { paragraph, range } from './prose.js'
import { faultsOf, figureOf, type ResultSets, show } from './results.js'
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
const faultRuns = ({ published, losses }: ResultSets): string =>
  [...new Set([published.runs, losses.runs])].sort((a, b) => a - b).join(' or ')

/** The table and the sentence on speed of the front pages. */
export const headline = (sets: ResultSets): string =>
  `${headlineTable(faultsOf(sets), faultRuns(sets))}\n\n${paragraph(
    `Without \`durable\`, and with 64 or more small commands in flight, Switchmaster is ${againstIoredis(sets, 'reads', 'writes')} times as fast as ioredis with auto-pipelining, and
    ${againstFastest(sets, 'reads', 'writes')} times as fast as the fastest other client, node-redis.`,
  )}`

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
    `**Only Switchmaster loses nothing in every planned failover.** It kept every write in ${lossless([planned], OURS)}, tuned node-redis
    in ${lossless([planned], POLLING)}, and tuned ioredis in ${lossless([planned], TUNED)}. A [switchover](#switchover) protects every client.`,
    `**With \`durable: true\`, no fault lost a write.** It kept every write in ${lossless(PUBLISHED_FAULTS, DURABLE)}, including those with Redis'
    default settings. In a crash with lagging replicas, the default lost ${lost(lagging, OURS)} writes, and tuned ioredis
    ${lost(lagging, TUNED)}. ioredis with \`WAIT\` lost ${lost(lagging, WITH_WAIT)} there, but ${lost(planned, WITH_WAIT)} in a planned failover.`,
    `**By default, a partition loses about a quarter of a second of writes.** In 8\u00a0s, Switchmaster lost ${lost(partition, OURS)} writes and
    tuned ioredis ${lost(partition, TUNED)}. Tuned node-redis lost the fewest of the three, ${lost(partition, POLLING)}.`,
    `**After a crash, the downtime is Sentinel's.** Writes resumed after ${time('kill-min-replicas-downtime', OURS)}, against
    ${time('kill-min-replicas-downtime', TUNED)} with tuned ioredis, ${time('kill-min-replicas-downtime', PLAIN)} with its defaults, and
    ${time('kill-min-replicas-downtime', POLLING)} with tuned node-redis.`,
    `**Throughput is about level with the fastest other client, and higher for hashes and pipelines.** With 64 to 512 commands in flight, throughput
    is ${againstFastest(sets, 'reads')} times the fastest peer's for reads and pipelines, and
    ${againstFastest(sets, 'writes')} times for writes, scripts and transactions. It is ${againstFastest(sets, 'largeOrFew')} times
    with large values, or with 1 to 8 commands in flight. The machine is noisy, so see the
    [margins](benchmark-details.md#throughput) before you rely on a small difference.`,
  ]
  const list = items.map((finding, index) => `${index + 1}. ${paragraph(finding, '   ')}`).join('\n')
  return `Counts and times are medians of ${faultRuns(sets)} runs of each fault.\n\n${list}`
}
