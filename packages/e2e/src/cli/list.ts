import { ADAPTERS } from '../clients/known.js'
import { FOREIGN } from '../clients/program/foreign.js'
import { KIND_SCENARIOS } from '../suites/scenarios/catalogue/kind.js'
import { SCENARIOS } from '../suites/scenarios/catalogue/local.js'
import { CORE, KIND_CORE } from '../suites/scenarios/catalogue/sets.js'
import { commandLine } from '../terminal/command-line.js'
import { paint } from '../terminal/format.js'
import type { Program } from '../terminal/program.js'

const COMMAND_LINE = commandLine('switchmaster-e2e list', (command) =>
  command.description('Lists the scenarios and the built-in clients.'),
)

const readOptions = (args: readonly string[]): object | undefined => {
  return COMMAND_LINE.parse(args)
}

const action = async (): Promise<void> => {
  const width = Math.max(...[...SCENARIOS, ...KIND_SCENARIOS].map(({ name }) => name.length))
  const lines = [
    ...SCENARIOS.map(({ name, title, lastsMs }) => {
      const core = CORE.includes(name) ? ' (core)' : ''
      return `${paint('bold', name.padEnd(width))}  ${title}; ${lastsMs / 1000} s${core}`
    }),
    '',
    'On Kubernetes, with run --driver kind:',
    ...KIND_SCENARIOS.map(({ name, title }) => {
      const core = KIND_CORE.includes(name) ? ' (core)' : ''
      return `${paint('bold', name.padEnd(width))}  ${title}${core}`
    }),
    '',
    `Clients: ${ADAPTERS.map(({ name }) => name).join(', ')}`,
    `Clients in other languages (need setup): ${FOREIGN.map(({ name }) => name).join(', ')}`,
    'To test any other client, pass its command line to --client.',
  ]
  process.stdout.write(`${lines.join('\n')}\n`)
}

export const listing: Program<object> = { name: 'The list', usage: COMMAND_LINE.usage, readOptions, action }
