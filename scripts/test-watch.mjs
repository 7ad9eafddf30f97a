import { runInTerminal } from './run.mjs'
import { build, setUp, toolchain, workspace } from './setup/index.mjs'

const env = setUp(toolchain, workspace, build)
await runInTerminal('vitest', ['watch', '--project', 'unit', ...process.argv.slice(2)], env)
