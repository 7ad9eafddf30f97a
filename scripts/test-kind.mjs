import { runInForeground } from './run.mjs'
import { build, helm, kindOrFail, redis, setUp, toolchain, workspace } from './setup/index.mjs'

const env = setUp(kindOrFail, redis, helm, toolchain, workspace, build)
await runInForeground('vitest', ['run', '--project', 'kind', ...process.argv.slice(2)], env)
