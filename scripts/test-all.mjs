import { runInForeground } from './run.mjs'
import { build, compiler, helm, kind, neighbours, openssl, redis, setUp, toolchain, workspace } from './setup/index.mjs'

const env = setUp(kind, redis, openssl, compiler, helm, toolchain, workspace, neighbours, build)
await runInForeground('vitest', ['run', ...process.argv.slice(2)], env)
