import { field } from '../suites/field/field.js'
import { type FieldOptions, readOptions, USAGE } from '../suites/field/options.js'
import type { Program } from '../terminal/program.js'

/** The command that runs the field test. */
export const fieldTesting: Program<FieldOptions> = {
  name: 'The field test',
  usage: USAGE,
  readOptions,
  action: async (options, signal) => {
    if (!(await field(options, signal))) process.exitCode = 1
  },
}
