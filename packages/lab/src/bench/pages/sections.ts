import { wrap } from '../../harness.js'
import { remarksOf, unhandledRejectionsOf } from '../local/bench.js'
import { DURABLE, OURS, PLAIN, POLLING, TUNED, WITH_WAIT } from '../local/clients.js'
import { FAULT_KINDS, type FaultKind, isFaultKind } from '../local/faults/scenarios.js'
import { ratioOf } from '../local/interleave.js'
import { markdownTable } from '../local/result-table.js'
import type { ThroughputCase } from '../local/throughput.js'
import { againstFastestPeer, compare } from '../local/throughput-report.js'
import type { Machine } from '../machine.js'
import { type Estimate, medianOf } from '../statistics.js'
import { figureOf, type KindResults, type LocalResults, show } from './results.js'
import {
  faultTable,
  headlineTable,
  kubernetesTables,
  memoryTable,
  replicaKillTable,
  throughputCases,
  throughputTable,
} from './tables.js'

const paragraph = (text: string, indent = ''): string => wrap(text.replace(/\n\s*/g, ' '), 136).join(`\n${indent}`)

const range = (values: readonly number[], digits: number): string =>
  `${Math.min(...values).toFixed(digits)} to ${Math.max(...values).toFixed(digits)}`

type Ratio = (one: ThroughputCase) => Estimate

const againstFastest: Ratio = (one) => againstFastestPeer(one).ratio
const againstPipelining: Ratio = ({ samples }) => ratioOf(samples.ours, samples.pipelined)
const againstPlain: Ratio = ({ samples }) => ratioOf(samples.ours, samples.bare)

/** The range of a throughput ratio over the cases with these numbers of commands in flight, and its widest margin. */
const speed = (results: LocalResults, depths: readonly number[], ratio: Ratio): string => {
  const estimates = throughputCases(results)
    .filter(({ inFlight }) => depths.includes(inFlight))
    .map(ratio)
  const medians = estimates.map(({ median }) => median)
  return `${range(medians, 2)}\u00a0(±\u00a0${Math.max(...estimates.map(({ margin }) => margin)).toFixed(2)})`
}

/** A median hides a client that loses nothing in some runs and much in the others. */
const losslessRuns = (results: LocalResults, kind: FaultKind, client: string): string =>
  `${figureOf(results, `${kind}-lost`, client).values.filter((lost) => lost === 0).length} of ${results.runs} runs`

const headline = (results: LocalResults): string =>
  `${headlineTable(results)}\n\n${paragraph(
    `Tuned node-redis lost nothing in the planned failover in ${losslessRuns(results, 'planned', POLLING)}. On a master
    without replicas, throughput is ${speed(results, [1, 4], againstPlain)} times that of ioredis with up to 4 commands in flight, and
    ${speed(results, [64, 512], againstPipelining)} times that of ioredis with auto-pipelining at 64 to 512. node-redis is faster.`,
  )}`

/** The sentences describe the committed run, so read them again after a new one. */
const findings = (results: LocalResults): string => {
  const lost = (kind: string, client: string): string => show(figureOf(results, `${kind}-lost`, client).median, 'count')
  const time = (metric: string, client: string): string => show(figureOf(results, metric, client).median, 'ms')
  const losses = (client: string): readonly (number | null)[] =>
    FAULT_KINDS.flatMap((kind) => figureOf(results, `${kind}-lost`, client).values)
  return [
    `**A planned failover loses no writes.** Switchmaster lost ${figureOf(results, 'planned-lost', OURS).worst} in its worst run. Tuned
    ioredis lost ${lost('planned', TUNED)}, tuned node-redis ${lost('planned', POLLING)} (but nothing in
    ${losslessRuns(results, 'planned', POLLING)}), and default ioredis
    ${lost('planned', PLAIN)}. With \`min-replicas-to-write\`, default ioredis lost ${lost('planned-min-replicas', PLAIN)}, and
    Switchmaster paused for ${time('planned-min-replicas-gap', OURS)} instead of ${time('planned-gap', OURS)}. A
    [switchover](#switchover) protects every client.`,
    `**After a crash, writes resume sooner, but most of the downtime is Sentinel's.** It was ${time('kill-downtime', OURS)}, against
    ${time('kill-downtime', TUNED)} for tuned ioredis. With \`min-replicas-to-write\`, which we recommend, little of that lead remains:
    ${time('kill-min-replicas-downtime', OURS)} against ${time('kill-min-replicas-downtime', TUNED)}.`,
    `**In a partition, Switchmaster's default loses writes too:** ${lost('partition', OURS)}, against ${lost('partition', TUNED)} for
    tuned ioredis and ${lost('partition', POLLING)} for tuned node-redis.`,
    `**\`durable: true\` lost writes in ${losses(DURABLE).filter(Boolean).length} of ${losses(DURABLE).length} runs,** and the default in
    ${losses(OURS).filter(Boolean).length}, all of them partitions. The crashes here cost no client a write, so they do not test it. It has a
    [cost in throughput](#durable-writes). ioredis with \`WAIT 1\` after every write lost ${lost('partition', WITH_WAIT)} in a
    partition, but ${lost('planned', WITH_WAIT)} in a planned failover.`,
    `**Throughput exceeds that of ioredis only with many commands in flight, and node-redis is faster.** With 1 and 4 in flight, it is
    ${speed(results, [1, 4], againstPlain)} times that of default ioredis. With 64 and 512, it is
    ${speed(results, [64, 512], againstPipelining)} times that of ioredis with auto-pipelining, and
    ${speed(results, [64, 512], againstFastest)} times that of the fastest peer. The master has no replicas here, and the ± is the widest [margin](#method) of those rows.`,
  ]
    .map((finding, index) => `${index + 1}. ${paragraph(finding, '   ')}`)
    .join('\n')
}

const machine = ({ date, commit, processors, cpu }: Machine): string =>
  `Measured on ${date} at commit \`${commit}\`, on a shared virtual machine with ${processors} cores (${cpu}).`

const localMethod = (results: LocalResults): string => {
  const { redis, node, clients, runs, all, figures } = results
  const versions = Object.entries(clients).map((entry) => entry.join(' '))
  const rates = figures.filter(({ metric }) => metric.endsWith('-rate')).map(({ median }) => median ?? 0)
  const failed = all.reduce((sum, run) => sum + (run.failedAttempts ?? 0), 0)
  const load = medianOf(all.filter(({ kind }) => isFaultKind(kind)).map((run) => run.load))
  const noise = throughputCases(results).map((one) => compare(one, 'second').ratio)
  return [
    `${machine(results)} Redis ${redis}, Node.js ${node}, ${versions.join(', ')}.`,
    `Each fault ran ${runs} times. Before it, the clients made ${range(rates, 0)} writes a second each (medians).
    Nothing else ran on the machine, but the benchmark's own processes brought its load average to ${load.toFixed(1)} (median).`,
    `No finished run is left out. Runs in which Sentinel promoted two replicas: ${remarksOf(all).length}. Attempts repeated because they gave no result:
    ${failed}. ${unhandledRejectionsOf(all).join('. ') || 'No client caused an unhandled rejection'}.`,
    `A second, identical ioredis process reached ${range(noise, 2)} times the throughput of the first. Smaller differences mean nothing.`,
  ]
    .map((item) => `- ${paragraph(item, '  ')}`)
    .join('\n')
}

const durableMethod = (results: LocalResults): string =>
  paragraph(
    `${machine(results)} Redis ${results.redis}, Node.js ${results.node}, \`--runs\u00a0${results.runs}\`. The load average before the run was
    ${results.load.toFixed(1)}.`,
  )

/** The generated sections of the pages, by name. */
export const sectionsOf = (
  local: LocalResults,
  durable: LocalResults,
  onKind: KindResults,
): Readonly<Record<string, string>> => ({
  ...Object.fromEntries(FAULT_KINDS.map((kind) => [kind, faultTable(local, kind)])),
  ...Object.fromEntries(
    [...local.all, ...durable.all].flatMap(({ kind, table }) =>
      table ? [[kind, markdownTable(table.headings, table.rows)]] : [],
    ),
  ),
  findings: `These are medians of ${local.runs} runs of each fault.\n\n${findings(local)}`,
  headline: headline(local),
  throughput: throughputTable(local),
  'replica-kill': replicaKillTable(local),
  memory: memoryTable(local),
  method: localMethod(local),
  'durable-method': durableMethod(durable),
  kubernetes: kubernetesTables(onKind),
  'kubernetes-method': paragraph(
    `${machine(onKind)} Kubernetes ${onKind.kubernetes}; ${onKind.runs} runs of each row.`,
  ),
})

/** Replaces the text between each `<!-- bench:NAME -->` and the next `<!-- /bench -->`. */
export const fillPage = (page: string, sections: Readonly<Record<string, string>>): string =>
  page.replace(/(<!-- bench:(\S+) -->).*?(<!-- \/bench -->)/gs, (_, open: string, name: string, close: string) => {
    if (!Object.hasOwn(sections, name)) throw new Error(`The result files have no section ${name}.`)
    return `${open}\n\n${sections[name]}\n\n${close}`
  })
