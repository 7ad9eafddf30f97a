import { explore } from '../suites/explore/explore.js'
import { type ExploreOptions, readOptions, USAGE } from '../suites/explore/options.js'
import type { Program } from '../terminal/program.js'

/** The command that plays random schedules. */
export const exploring: Program<ExploreOptions> = {
  name: 'The exploration',
  usage: USAGE,
  readOptions,
  action: async (options, signal) => {
    if (!(await explore(options, signal))) process.exitCode = 1
  },
}
