import { runInForeground } from './run.mjs'
import { build, redis, setUp, toolchain, workspace } from './setup/index.mjs'
import { namesTests } from './vitest/arguments.mjs'

const args = process.argv.slice(2)
if (namesTests(args)) {
  // A file or a project that is asked for by name runs, whether or not it belongs to the default selection.
  await import('./test-all.mjs')
} else {
  const env = setUp(redis, toolchain, workspace, build)
  await runInForeground('vitest', ['run', '--project', 'unit', '--project', 'failover', ...args], env)
}
