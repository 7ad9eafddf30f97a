import { join } from 'node:path'
import { allClients, clientCommand } from '../clients/program/command.js'
import { FOREIGN, howToSetUp, isSetUp } from '../clients/program/foreign.js'
import { describeEntry } from '../reports/comparison.js'
import { wordOf } from '../reports/scenario-verdict.js'
import { scenariosNamed } from '../suites/scenarios/catalogue/sets.js'
import { onProcesses } from '../suites/scenarios/local/environment.js'
import { compareFolder } from '../suites/scenarios/report-folder.js'
import { type Runs, runAll } from '../suites/scenarios/run-all.js'
import { commandLine, listOf, wholeNumber } from '../terminal/command-line.js'
import { printableLine } from '../terminal/escape.js'
import type { Program } from '../terminal/program.js'
import { table } from '../terminal/table.js'

type Values = Readonly<Record<'clients' | 'scenarios' | 'times' | 'jobs' | 'report', string>>

const COMMAND_LINE = commandLine<Values>('switchmaster-e2e compare', (command) =>
  command
    .description(
      'Runs several clients through the same scenarios and prints the results side by side. The table includes every ' +
        'run in the report folder, so you can build a comparison in parts.',
    )
    .option('--clients <a,b>', 'clients from `list`, or all that are set up', 'all')
    .option('--scenarios <a,b>', 'scenarios from `list`, or the set core or all', 'core')
    .option('--times <n>', 'number of runs of each; the worst result counts', '1')
    .option('--jobs <n>', 'number of runs in parallel; timings are more accurate with 1', '1')
    .option('--report <dir>', 'folder for the results', 'e2e-report'),
)

export const readOptions = (args: readonly string[]): Runs | undefined => {
  const parsed = COMMAND_LINE.parse(args)
  if (parsed === undefined) return undefined
  const { values } = parsed
  return {
    scenarios: scenariosNamed(listOf(values.scenarios)).map(onProcesses),
    clients: values.clients === 'all' ? allClients() : listOf(values.clients).map(clientCommand),
    times: wholeNumber('times', values.times),
    jobs: wholeNumber('jobs', values.jobs),
    report: values.report,
  }
}

const action = async (options: Runs, signal: AbortSignal): Promise<void> => {
  // A client that fails is what this is for: it is no failure of the comparison.
  await runAll(options, signal)
  const { scenarios, clients } = await compareFolder(options.report)
  const columns = ['client', ...scenarios].map((heading) => ({
    heading: printableLine(heading),
    align: 'left' as const,
  }))
  const rows = clients.map(({ name, entries }) => [
    printableLine(name),
    ...scenarios.map((scenario) => {
      const entry = entries.get(scenario)
      return entry ? `${wordOf(entry.worst.verdict)}: ${describeEntry(entry)}` : ''
    }),
  ])
  const missing = FOREIGN.filter((client) => !isSetUp(client)).map(howToSetUp)
  process.stdout.write(
    `${['', ...table(columns, rows), '', `See ${printableLine(join(options.report, 'index.html'))}.`, ...missing].join('\n')}\n`,
  )
}

export const comparing: Program<Runs> = { name: 'The comparison', usage: COMMAND_LINE.usage, readOptions, action }
