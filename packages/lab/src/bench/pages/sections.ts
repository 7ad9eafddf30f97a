import { KIND_SETS, type KindSetName } from '../kind/metrics.js'
import { SERVICE_COLUMNS } from '../local/durable/service.js'
import { SETS, type SetName } from '../local/jobs/job.js'
import { remarksOf, unhandledRejectionsOf } from '../local/jobs/run-jobs.js'
import { estimate, schedule } from '../local/jobs/schedule.js'
import { CLIENTS, OURS } from '../local/setup/clients.js'
import { costTable, headline } from './headline.js'
import { paragraph, range } from './prose.js'
import { clientsOf, figureOf, type KindResultSets, type ResultSets, show, totalOf } from './results.js'
import {
  fullSizeTable,
  kubernetesTables,
  lostMachineTable,
  memoryTable,
  mixedTable,
  plainTable,
  recommendedTable,
  storedTable,
  throughputTable,
} from './tables.js'

const distinct = (values: readonly string[]): string => [...new Set(values)].join(' or ')

/** The hardware and the versions of all result files, and anything unusual in their runs. */
const environment = (sets: ResultSets, onKind: KindResultSets): string => {
  const local = Object.values(sets)
  const machines = [...local, ...Object.values(onKind)].map(({ processors, cpu }) => `${processors} cores (${cpu})`)
  const versions = local.map(({ redis, node, clients }) =>
    Object.entries({ Redis: redis, 'Node.js': node, ...clients })
      .map((entry) => entry.join(' '))
      .join(', '),
  )
  const kubernetes = Object.values(onKind).map((set) => set.kubernetes)
  const loads = local.map(({ load }) => load)
  const runs = local.flatMap(({ all }) => all)
  const failed = runs.reduce((sum, run) => sum + (run.failedAttempts ?? 0), 0)
  const twice = remarksOf(runs).length
  const sentences = [
    `The machine was a shared virtual machine with ${distinct(machines)}, and a load average of ${range(loads, 1)} before the local sets`,
    `It ran ${distinct(versions)} and Kubernetes ${distinct(kubernetes)}`,
    'No finished run is left out',
    ...(failed > 0 ? [`Attempts repeated because they gave no result: ${failed}`] : []),
    ...(twice > 0 ? [`Runs in which Sentinel promoted two replicas: ${twice}`] : []),
    ...unhandledRejectionsOf(runs),
  ]
  return paragraph(`${sentences.join('. ')}.`)
}

/** The commands that write the result files. */
const commands = (sets: ResultSets, onKind: KindResultSets): string => {
  const local = Object.entries(SETS).map(([name, { file, kinds }]) => {
    const { runs, commit } = sets[name as SetName]
    const jobs = schedule({ kinds, runs, clients: CLIENTS.map((client) => client.name) })
    return `npm run bench -- --only ${name} --runs ${runs} --json ${file}  # ${commit}, ${Math.ceil(estimate(jobs) / 60)} min`
  })
  const kind = Object.entries(KIND_SETS).map(([name, { file }]) => {
    const { runs, commit } = onKind[name as KindSetName]
    return `npm run bench:kind -- --only ${name} --runs ${runs} --json ${file}  # ${commit}`
  })
  return ['```sh', ...local, ...kind, '```'].join('\n')
}

const withRuns = ({ runs }: { readonly runs: number }, table: string): string =>
  `Each fault ran ${runs === 1 ? 'once' : `${runs} times`}.\n\n${table}`

/** The planned failovers in which the hook has to share the processor with only one client. */
const hookAlone = ({ hook }: ResultSets): string => {
  const clients = clientsOf(hook, 'planned-scripts-lost')
  const lost = clients.reduce((sum, client) => sum + totalOf(hook, ['planned-scripts'], 'lost', client), 0)
  const { median } = figureOf(hook, 'planned-scripts-downtime', OURS)
  return paragraph(
    `With one client at a time, the ${clients.length} clients of the next table lost ${lost} writes in ${clients.length * hook.runs} ` +
      `planned failovers on the recommended servers. Switchmaster's median downtime was then ${show(median, 'ms')}.`,
  )
}

/** The generated sections of the pages, by name. */
export const sectionsOf = (sets: ResultSets, onKind: KindResultSets): Readonly<Record<string, string>> => ({
  headline: headline(sets),
  cost: costTable(sets.service),
  recommended: withRuns(sets.recommended, recommendedTable(sets.recommended)),
  hook: hookAlone(sets),
  plain: withRuns(sets.plain, plainTable(sets.plain)),
  'lost-machine': lostMachineTable(sets['lost-machine'], sets['ten-masters']),
  'full-size': withRuns(sets['full-size'], fullSizeTable(sets['full-size'])),
  throughput: throughputTable(sets.speed),
  latency: storedTable(sets.speed, 'latency', [
    'Command, offered',
    'Switchmaster, median (ms)',
    'node-redis, median (ms)',
    'Switchmaster, p99 (ms)',
    'node-redis, p99 (ms)',
  ]),
  service: storedTable(sets.service, 'service', ['Client', ...SERVICE_COLUMNS.map(({ heading }) => heading)]),
  mixed: mixedTable(sets.durable),
  'exactly-once': storedTable(sets.durable, 'exactly-once', [
    'Command, in flight',
    'Switchmaster',
    '`durable: false`',
    'ioredis, pipelining',
    'The same + WAIT',
  ]),
  fleet: storedTable(sets.overhead, 'fleet', ['Client, offered', 'Master CPU (ms)', 'Bytes sent', 'Sentinel CPU (ms)']),
  'loss-cost': storedTable(sets.overhead, 'loss-cost', ['In flight', 'Accounting on', 'With the journal']),
  'cached-service': storedTable(sets.caching, 'cached-service', [
    'Reads per request',
    'Client',
    'Requests/s',
    'Master CPU (µs/request)',
  ]),
  cache: storedTable(sets.caching, 'cache', ['Read, in flight', 'Client', 'ops/s']),
  memory: memoryTable(sets.speed),
  'pending-memory': storedTable(sets.speed, 'pending-memory', [
    'Pending command',
    'Switchmaster (bytes)',
    'node-redis (bytes)',
  ]),
  kubernetes: kubernetesTables(onKind),
  environment: environment(sets, onKind),
  commands: commands(sets, onKind),
})

/** Replaces the text between each `<!-- bench:NAME -->` and the next `<!-- /bench -->`. */
export const fillPage = (page: string, sections: Readonly<Record<string, string>>): string =>
  page.replace(/(<!-- bench:(\S+) -->).*?(<!-- \/bench -->)/gs, (_, open: string, name: string, close: string) => {
    if (!Object.hasOwn(sections, name)) throw new Error(`The result files have no section ${name}.`)
    return `${open}\n\n${sections[name]}\n\n${close}`
  })
