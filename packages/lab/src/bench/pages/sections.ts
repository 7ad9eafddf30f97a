import { KIND_SETS, type KindSetName } from '../kind/metrics.js'
import { isFaultKind, PUBLISHED_FAULTS, SCRIPT_FAULTS } from '../local/faults/scenarios.js'
import { SETS, type SetName } from '../local/jobs/job.js'
import { remarksOf, unhandledRejectionsOf } from '../local/jobs/run-jobs.js'
import { estimate, schedule } from '../local/jobs/schedule.js'
import { markdownTable, type ResultTable } from '../local/measuring/result-table.js'
import { CLIENTS } from '../local/setup/clients.js'
import { comparisonTable, ratesTable, throughputCases } from '../local/speed/throughput-report.js'
import type { Machine } from '../machine.js'
import { medianOf } from '../statistics.js'
import { findings, headline } from './findings.js'
import { paragraph, range } from './prose.js'
import { faultsOf, type KindResultSets, type LocalResults, type ResultSets } from './results.js'
import {
  faultTable,
  fullSizeTable,
  kubernetesTables,
  lostMachineTable,
  memoryTable,
  replicaKillTable,
} from './tables.js'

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
  if (all.length === 0) return ['This set has not been measured.']
  const rates = figures
    .filter(({ metric }) => metric.endsWith('-rate') && !metric.includes('lagging'))
    .map(({ median }) => median ?? 0)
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
const commands = (sets: ResultSets, onKind: KindResultSets): string => {
  const lines = Object.entries(SETS).map(([name, { file, kinds }]) => {
    const { runs } = sets[name as SetName]
    const jobs = schedule({ kinds, runs, clients: CLIENTS.map((client) => client.name), failovers: 0 })
    return `npm run bench -- --only ${name} --runs ${runs} --json ${file}  # about ${Math.ceil(estimate(jobs) / 60)} min`
  })
  return [
    '```sh',
    ...lines,
    ...Object.entries(KIND_SETS).map(
      ([name, { file }]) =>
        `npm run bench:kind -- --only ${name} --runs ${onKind[name as KindSetName].runs} --json ${file}`,
    ),
    '```',
  ].join('\n')
}

const markdownOf = ({ headings, rows }: ResultTable): string => markdownTable(headings, rows)

/** The generated sections of the pages, by name. */
export const sectionsOf = (sets: ResultSets, onKind: KindResultSets): Readonly<Record<string, string>> => ({
  ...Object.fromEntries(PUBLISHED_FAULTS.map((kind) => [kind, faultTable(faultsOf(sets), kind)])),
  ...Object.fromEntries(SCRIPT_FAULTS.map((kind) => [kind, faultTable(sets.scripts, kind)])),
  ...Object.fromEntries(
    Object.values(sets)
      .flatMap(({ all }) => all)
      .flatMap(({ kind, table }) => (table ? [[kind, markdownOf(table)]] : [])),
  ),
  findings: findings(sets),
  headline: headline(sets),
  throughput: markdownOf(comparisonTable(throughputCases(sets.speed.all))),
  'throughput-rates': markdownOf(ratesTable(throughputCases(sets.speed.all))),
  'replica-kill': replicaKillTable(sets.published),
  memory: memoryTable(sets.speed),
  commands: commands(sets, onKind),
  method: bullets(faultMethod(sets.published)),
  'speed-method': speedMethod(sets.speed),
  'losses-method': bullets(faultMethod(sets.losses)),
  'scripts-method': bullets(faultMethod(sets.scripts)),
  'full-size': fullSizeTable(sets['full-size']),
  'full-size-method': tableMethod(sets['full-size']),
  'lost-machine': lostMachineTable(sets['lost-machine']),
  'ten-masters': lostMachineTable(sets['ten-masters']),
  'lost-machine-method': bullets(
    (['lost-machine', 'ten-masters'] as const).map(
      (name) =>
        `The set \`${name}\`: ${tableMethod(sets[name])} Attempts repeated because they gave no result: ${failedAttempts(sets[name])}.`,
    ),
  ),
  'overhead-method': tableMethod(sets.overhead),
  'durable-method': tableMethod(sets.durable),
  kubernetes: kubernetesTables(onKind),
  'kubernetes-method': bullets(
    Object.entries(onKind).map(
      ([name, set]) =>
        `The set \`${name}\`: ${machine(set)} Kubernetes ${set.kubernetes}; ${set.runs} runs of each row.`,
    ),
  ),
})

/** Replaces the text between each `<!-- bench:NAME -->` and the next `<!-- /bench -->`. */
export const fillPage = (page: string, sections: Readonly<Record<string, string>>): string =>
  page.replace(/(<!-- bench:(\S+) -->).*?(<!-- \/bench -->)/gs, (_, open: string, name: string, close: string) => {
    if (!Object.hasOwn(sections, name)) throw new Error(`The result files have no section ${name}.`)
    return `${open}\n\n${sections[name]}\n\n${close}`
  })
