import { runInForeground } from './run.mjs'
import { build, setUp, toolchain, workspace } from './setup/index.mjs'

const env = setUp(toolchain, workspace, build)
await runInForeground('vitest', ['run', '--project', 'unit', ...process.argv.slice(2)], env)
