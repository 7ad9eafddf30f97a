import { runInForeground } from './run.mjs'
import { setUp, toolchain, workspace } from './setup/index.mjs'

const env = setUp(toolchain, workspace)
await runInForeground('tsc', ['-b'], env)
const compiled = process.exitCode
await runInForeground('biome', ['check', '--error-on-warnings', '.'], env)
process.exitCode ||= compiled
