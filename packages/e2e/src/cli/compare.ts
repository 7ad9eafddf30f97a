import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { allClients, clientCommand } from '../program/command.js'
import { FOREIGN, howToSetUp, isSetUp } from '../program/foreign.js'
import { describeEntry } from '../results/comparison.js'
import { wordOf } from '../results/describe.js'
import { onProcesses } from '../run/local-site.js'
import { compareFolder } from '../run/report-folder.js'
import { type Runs, runAll } from '../run/run-all.js'
import { scenariosNamed } from '../scenarios/sets.js'
import { listOf, wholeNumber } from '../terminal/arguments.js'
import { printableLine } from '../terminal/escape.js'
import type { Program } from '../terminal/program.js'
import { table } from '../terminal/table.js'

const USAGE = `Usage: switchmaster-e2e compare [OPTIONS]

Puts clients through the same scenarios and prints them side by side. The table has every run that the folder holds, so
that a comparison can be made in parts.

  --clients A,B    names that \`list\` has (default: all that are set up)
  --scenarios A,B  names that \`list\` has, or a set of them (default: core)
  --times N        how often each is run; the worst counts (default: 1)
  --jobs N         runs at the same time (default: 1): times are better where there is one
  --report DIR     where the runs are kept (default: e2e-report)
`

export const readOptions = (args: readonly string[]): Runs | undefined => {
  const { values } = parseArgs({
    args: [...args],
    options: {
      clients: { type: 'string', default: 'all' },
      scenarios: { type: 'string', default: 'core' },
      times: { type: 'string', default: '1' },
      jobs: { type: 'string', default: '1' },
      report: { type: 'string', default: 'e2e-report' },
      help: { type: 'boolean', short: 'h', default: false },
    },
  })
  if (values.help) return undefined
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

export const comparing: Program<Runs> = { name: 'The comparison', usage: USAGE, readOptions, action }
