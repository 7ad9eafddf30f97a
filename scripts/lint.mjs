import { runInForeground } from './run.mjs'
import { setUp, toolchain, workspace } from './setup/index.mjs'

const env = setUp(toolchain, workspace)
await runInForeground('tsc', ['-b', 'tsconfig.check.json'], env)
const compiled = process.exitCode
await runInForeground('biome', ['check', '--error-on-warnings', '.'], env)
process.exitCode ||= compiled
