import { wrap } from '@switchmaster/e2e/internal'
import { remarksOf, unhandledRejectionsOf } from '../local/bench.js'
import { CLIENTS, DURABLE, FENCED, OURS, PLAIN, POLLING, TUNED, WITH_WAIT } from '../local/clients.js'
import { FAULT_KINDS, type FaultKind, isFaultKind } from '../local/faults/scenarios.js'
import { SETS, type SetName } from '../local/job.js'
import { markdownTable, type ResultTable } from '../local/result-table.js'
import { estimate, schedule } from '../local/schedule.js'
import { compare, comparisonTable, ratesTable, throughputCases } from '../local/throughput-report.js'
import { DEFAULTS, type Row } from '../local/throughput-rows.js'
import type { Machine } from '../machine.js'
import { medianOf } from '../statistics.js'
import { faultsOf, figureOf, type KindResults, type LocalResults, type ResultSets, show } from './results.js'
import { faultTable, headlineTable, kubernetesTables, memoryTable, replicaKillTable } from './tables.js'

const paragraph = (text: string, indent = ''): string => wrap(text.replace(/\n\s*/g, ' '), 136).join(`\n${indent}`)

const range = (values: readonly number[], digits: number): string =>
  `${Math.min(...values).toFixed(digits)} to ${Math.max(...values).toFixed(digits)}`

/** The groups of throughput rows that the findings summarize. */
const GROUPS = {
  reads: ({ setup, workload, inFlight }) =>
    setup === DEFAULTS && inFlight >= 64 && ['get', 'hgetall'].includes(workload),
  writes: ({ setup, workload, inFlight }) =>
    setup === DEFAULTS && inFlight >= 64 && ['set', 'incr', 'script'].includes(workload),
  pipelines: ({ workload }) => workload === 'pipeline',
  transactions: ({ workload }) => workload === 'multi',
  large: ({ workload }) => /-(16kb|1mb)$/.test(workload),
  few: ({ workload, inFlight }) => inFlight <= 8 && (workload === 'get' || workload === 'set'),
} as const satisfies Record<string, (row: Row) => boolean>

/** The range of a ratio to the fastest peer over a group of rows, and its widest margin. */
const speed = (sets: ResultSets, group: keyof typeof GROUPS): string => {
  const estimates = throughputCases(sets.speed.all)
    .map(compare)
    .flatMap((one) => (GROUPS[group](one.row) ? [one.throughput] : []))
  const medians = estimates.map(({ median }) => median)
  return `${medians.length > 1 ? range(medians, 2) : medians[0]?.toFixed(2)}\u00a0(±\u00a0${Math.max(...estimates.map(({ margin }) => margin)).toFixed(2)})`
}

/** A median hides a client that loses nothing in some runs and much in the others. */
const losslessRuns = (results: LocalResults, kind: FaultKind, client: string): string =>
  `${figureOf(results, `${kind}-lost`, client).values.filter((lost) => lost === 0).length} of ${results.runs} runs`

/** The number of runs of each fault. */
const faultRuns = ({ published, losses }: ResultSets): string =>
  [...new Set([published.runs, losses.runs])].sort((a, b) => a - b).join(' or ')

const headline = (sets: ResultSets, results = sets.published): string =>
  `${headlineTable(faultsOf(sets), faultRuns(sets))}\n\n${paragraph(
    `Tuned node-redis lost nothing in the planned failover in ${losslessRuns(results, 'planned', POLLING)}. On a master
    with two replicas and 64 to 512 commands in flight, throughput is ${speed(sets, 'reads')} times that of the
    fastest other client for reads, ${speed(sets, 'writes')} times for writes, and ${speed(sets, 'transactions')} times for transactions.`,
  )}`

/** The sentences describe the committed run, so read them again after a new one. */
const findings = (sets: ResultSets): string => {
  const [results, faults] = [sets.published, faultsOf(sets)]
  const lost = (kind: FaultKind, client: string): string =>
    show(figureOf(faults, `${kind}-lost`, client).median, 'count')
  const time = (metric: string, client: string): string => show(figureOf(faults, metric, client).median, 'ms')
  const losses = (client: string): readonly (number | null)[] =>
    FAULT_KINDS.flatMap((kind) => figureOf(faults, `${kind}-lost`, client).values)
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
    `**In a partition, the write lease limits the loss.** In 8\u00a0s, Switchmaster lost ${lost('partition', OURS)} writes, acknowledged within
    ${time('partition-span', OURS)} (${show(figureOf(faults, 'partition-span', OURS).worst, 'ms')} in its worst run). Tuned ioredis lost
    ${lost('partition', TUNED)}, and tuned node-redis ${lost('partition', POLLING)}. A partition of 30\u00a0s outlasts the lease's timeout:
    Switchmaster lost ${lost('partition-long', OURS)} and tuned node-redis ${lost('partition-long', POLLING)}. Switchmaster lost
    ${lost('partition-long-min-replicas', OURS)} with \`min-replicas-to-write\`, and ${lost('partition-long', FENCED)} with \`isolation: 'fence'\`.`,
    `**\`durable: true\` lost writes in ${losses(DURABLE).filter(Boolean).length} of ${losses(DURABLE).length} runs,** and the default in
    ${losses(OURS).filter(Boolean).length}. In a crash with lagging replicas, \`durable\` lost ${lost('kill-lagging', DURABLE)}, the default
    ${lost('kill-lagging', OURS)}, and tuned ioredis ${lost('kill-lagging', TUNED)}. It has a
    [cost in throughput](#durable-writes). ioredis with \`WAIT 1\` after every write lost ${lost('partition', WITH_WAIT)} in a
    partition, but ${lost('planned', WITH_WAIT)} in a planned failover.`,
    `**Reads and pipelines are faster than with any peer, writes about level, and transactions slower than with node-redis.** With 64 to
    512 commands in flight, throughput is ${speed(sets, 'reads')} times the fastest peer's for reads, ${speed(sets, 'pipelines')} times
    for pipelines, ${speed(sets, 'writes')} times for writes and scripts, and ${speed(sets, 'transactions')} times for transactions. It is
    ${speed(sets, 'large')} times for values of 16\u00a0kB and 1\u00a0MB, and ${speed(sets, 'few')} times with 1 to 8 in flight. The
    master has two replicas, and the ± is the widest [margin](#method) of those rows.`,
  ]
    .map((finding, index) => `${index + 1}. ${paragraph(finding, '   ')}`)
    .join('\n')
}

const machine = ({ date, commit, processors, cpu }: Machine): string =>
  `Measured on ${date} at commit \`${commit}\`, on a shared virtual machine with ${processors} cores (${cpu}).`

const bullets = (items: readonly string[]): string => items.map((item) => `- ${paragraph(item, '  ')}`).join('\n')

const machineAndVersions = (results: LocalResults): string => {
  const versions = Object.entries(results.clients).map((entry) => entry.join(' '))
  return `${machine(results)} Redis ${results.redis}, Node.js ${results.node}, ${versions.join(', ')}.`
}

const failedAttempts = ({ all }: LocalResults): number => all.reduce((sum, run) => sum + (run.failedAttempts ?? 0), 0)

const speedMethod = (results: LocalResults): string =>
  paragraph(
    `${machineAndVersions(results)} Rounds of each throughput row: ${throughputCases(results.all)[0]?.turns.switchmaster?.length}. The load
    average before the run was ${results.load.toFixed(1)}. Attempts repeated because they gave no result: ${failedAttempts(results)}.`,
  )

/** The method of a result file that has faults. */
const faultMethod = (results: LocalResults): readonly string[] => {
  const { runs, all, figures } = results
  const rates = figures.filter(({ metric }) => /(?<!lagging)-rate$/.test(metric)).map(({ median }) => median ?? 0)
  const load = medianOf(all.filter(({ kind }) => isFaultKind(kind)).map((run) => run.load))
  return [
    machineAndVersions(results),
    `Runs of each fault: ${runs}. Without replication lag, the clients made ${range(rates, 0)} writes a second each before it (medians).
    The load average was ${results.load.toFixed(1)} before the benchmark, and ${load.toFixed(1)} during the faults (median).`,
    `No finished run is left out. Runs in which Sentinel promoted two replicas: ${remarksOf(all).length}. Attempts repeated because they gave no result:
    ${failedAttempts(results)}. ${unhandledRejectionsOf(all).join('. ') || 'No client caused an unhandled rejection'}.`,
  ]
}

/** The method of a result file that has only tables. */
const tableMethod = (results: LocalResults): string =>
  paragraph(
    `${machine(results)} Redis ${results.redis}, Node.js ${results.node}, \`--runs\u00a0${results.runs}\`. The load average before the run was
    ${results.load.toFixed(1)}.`,
  )

/** The commands that have written the result files. */
const commands = (sets: ResultSets, onKind: KindResults): string => {
  const lines = Object.entries(SETS).map(([name, { file, kinds }]) => {
    const { runs } = sets[name as SetName]
    const jobs = schedule({ kinds, runs, clients: CLIENTS.map((client) => client.name), failovers: 0 })
    return `npm run bench -- --only ${name} --runs ${runs} --json ${file}  # about ${Math.ceil(estimate(jobs) / 60)} min`
  })
  return [
    '```sh',
    ...lines,
    `npm run bench:kind -- --runs ${onKind.runs} --json docs/benchmarks/kind.json`,
    '```',
  ].join('\n')
}

const markdownOf = ({ headings, rows }: ResultTable): string => markdownTable(headings, rows)

/** The generated sections of the pages, by name. */
export const sectionsOf = (sets: ResultSets, onKind: KindResults): Readonly<Record<string, string>> => ({
  ...Object.fromEntries(FAULT_KINDS.map((kind) => [kind, faultTable(faultsOf(sets), kind)])),
  ...Object.fromEntries(
    Object.values(sets)
      .flatMap(({ all }) => all)
      .flatMap(({ kind, table }) => (table ? [[kind, markdownOf(table)]] : [])),
  ),
  findings: `These are medians of ${faultRuns(sets)} runs of each fault.\n\n${findings(sets)}`,
  headline: headline(sets),
  throughput: markdownOf(comparisonTable(throughputCases(sets.speed.all))),
  'throughput-rates': markdownOf(ratesTable(throughputCases(sets.speed.all))),
  'replica-kill': replicaKillTable(sets.published),
  memory: memoryTable(sets.speed),
  commands: commands(sets, onKind),
  method: bullets(faultMethod(sets.published)),
  'speed-method': speedMethod(sets.speed),
  'losses-method': bullets(faultMethod(sets.losses)),
  'overhead-method': tableMethod(sets.overhead),
  'durable-method': tableMethod(sets.durable),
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
