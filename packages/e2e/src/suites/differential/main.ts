import { guardOutput, outputWritten } from '../../terminal/output.js'
import { runProgram } from '../../terminal/program.js'
import { differential } from './differential.js'
import { readOptions, USAGE } from './options.js'

guardOutput('differential')
const code = await runProgram(
  {
    name: 'The differential test',
    usage: USAGE,
    readOptions,
    action: async (options, signal) => {
      if (!(await differential(options, signal))) process.exitCode = 1
    },
  },
  process.argv.slice(2),
)
await outputWritten()
process.exit(code || process.exitCode)
