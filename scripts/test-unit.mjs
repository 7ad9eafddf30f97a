import { runInForeground } from './run.mjs'
import { build, setUp, toolchain, workspace } from './setup/index.mjs'

const env = setUp(toolchain, workspace, build)
// Sharing workers between files more than halves the time. `npm test` runs the same files, each in isolation.
await runInForeground('vitest', ['run', '--project', 'unit', '--no-isolate', ...process.argv.slice(2)], env)
