import { join } from 'node:path'
import { runInForeground } from './run.mjs'
import { build, setUp, toolchain, workspace } from './setup/index.mjs'
import { root } from './setup/paths.mjs'

const env = setUp(toolchain, workspace, build)
await runInForeground('node', [join(root, 'scripts/surface/update.mjs'), ...process.argv.slice(2)], env)
