#!/usr/bin/env node
import { guardOutput, outputWritten } from '../terminal/output.js'
import { runProgram } from '../terminal/program.js'
import { nodeTooOld } from './node-version.js'

interface Subcommand {
  readonly description: string
  readonly run: (args: readonly string[]) => Promise<number>
}

/** Each command is loaded only when it is called, so that a typo is reported without delay. */
const COMMANDS: Readonly<Record<string, Subcommand>> = {
  list: {
    description: 'list the scenarios and clients',
    run: async (args) => runProgram((await import('./list.js')).listing, args),
  },
  run: {
    description: 'run a client through failure scenarios and check the results',
    run: async (args) => runProgram((await import('./run.js')).running, args),
  },
  compare: {
    description: 'run several clients through the same scenarios',
    run: async (args) => runProgram((await import('./compare.js')).comparing, args),
  },
  judge: {
    description: 'check saved results again',
    run: async (args) => runProgram((await import('./judge.js')).judging, args),
  },
  explore: {
    description: 'run random fault schedules and check each one',
    run: async (args) => runProgram((await import('./explore.js')).exploring, args),
  },
  field: {
    description: 'run an application through faults on a production-like network',
    run: async (args) => runProgram((await import('./field.js')).fieldTesting, args),
  },
}

const run = async (args: readonly string[]): Promise<number> => {
  const tooOld = nodeTooOld(process.versions.node)
  if (tooOld !== undefined) {
    process.stderr.write(`switchmaster-e2e: ${tooOld}\n`)
    return 1
  }
  // Imported after the version check, because an older Node.js may fail to load commander.
  const { commandLine } = await import('../terminal/command-line.js')
  const { usage, parse } = commandLine('switchmaster-e2e', (root) => {
    root.usage('COMMAND [options]').helpCommand(false)
    root.description("Tests how a Redis client handles failovers. Run a command with --help for the command's options.")
    for (const [name, { description }] of Object.entries(COMMANDS)) root.command(name).description(description)
  })
  const [name = '', ...rest] = args
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
  if (command) return command.run(rest)
  // Without a known command, parsing ends in the help or in a usage error.
  return runProgram({ name: 'The command', usage, readOptions: parse, action: async () => {} }, args.slice(0, 1))
}

guardOutput('switchmaster-e2e')
const code = await run(process.argv.slice(2))
await outputWritten()
process.exit(code || process.exitCode)
