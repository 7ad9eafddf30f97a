#!/usr/bin/env node
import { printableLine } from '../terminal/escape.js'
import { guardOutput, outputWritten } from '../terminal/output.js'
import { runProgram } from '../terminal/program.js'
import { nodeTooOld } from './node-version.js'

const COMMANDS = `Usage: switchmaster-e2e COMMAND [OPTIONS]

  list     the scenarios and the clients there are
  run      puts any client through scenarios on real processes, and judges it
  compare  puts many clients through the same scenarios
  judge    judges again what was kept
  explore  random schedules of faults on real processes, each judged

switchmaster-e2e COMMAND --help says more.
`

/** Each command is loaded when it is called: who has mistyped one is told at once. */
const run = async ([command, ...args]: readonly string[]): Promise<number> => {
  const tooOld = nodeTooOld(process.versions.node)
  if (tooOld !== undefined) {
    process.stderr.write(`switchmaster-e2e: ${tooOld}\n`)
    return 1
  }
  switch (command) {
    case 'list':
      return runProgram((await import('./list.js')).listing, args)
    case 'run':
      return runProgram((await import('./run.js')).running, args)
    case 'compare':
      return runProgram((await import('./compare.js')).comparing, args)
    case 'judge':
      return runProgram((await import('./judge.js')).judging, args)
    case 'explore':
      return runProgram((await import('./explore.js')).exploring, args)
    case '--help':
    case '-h':
      process.stdout.write(COMMANDS)
      return 0
    default: {
      const reason = command === undefined ? 'Expected a command.' : `Unknown command '${printableLine(command)}'.`
      process.stderr.write(`${reason}\n\n${COMMANDS}`)
      return 2
    }
  }
}

guardOutput('switchmaster-e2e')
const code = await run(process.argv.slice(2))
await outputWritten()
process.exit(code || process.exitCode)
