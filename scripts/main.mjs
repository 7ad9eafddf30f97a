// The root commands that only set up what they need and start a program. The others have a file of their own.
import { runInForeground, runInTerminal } from './run.mjs'
import * as step from './setup/index.mjs'
import { namesTests } from './vitest/arguments.mjs'

const { build, checkers, compiler, helm, kind, kindOrFail, neighbours, openssl, published, redis } = step
const installed = [step.toolchain, step.workspace]
const built = [...installed, build]

/** The lab compares the client with ioredis in one process. */
const LAB = 'node --disable-warning=SWITCHMASTER_PLAIN_IOREDIS packages/lab/dist'

/** Each command's steps of the set-up, and its program, which gets the arguments. */
const COMMANDS = {
  build: [built],
  demo: [[redis, ...built], `${LAB}/demo/main.js`],
  bench: [[redis, ...built, published], `${LAB}/bench/local/main.js`],
  'bench:kind': [[kindOrFail, ...built], 'node packages/lab/dist/bench/kind/main.js'],
  checkers: [[...built, checkers], 'node scripts/checkers/main.mjs'],
  differential: [[redis, ...built], 'node packages/e2e/dist/suites/differential/main.js'],
  matrix: [[redis, ...built], 'node scripts/matrix/main.mjs'],
  neighbours: [[redis, ...installed, neighbours, build], 'node neighbours/main.mjs'],
  test: [[redis, ...built], 'vitest run --project unit --project failover'],
  'test:all': [[kind, redis, openssl, compiler, helm, ...installed, neighbours, build], 'vitest run'],
  'test:kind': [[kindOrFail, redis, helm, ...built], 'vitest run --project kind'],
  'test:unit': [built, 'vitest run --project unit'],
  'test:watch': [built, 'vitest watch --project unit', runInTerminal],
}

const [name, ...args] = process.argv.slice(2)
// A file or a project that is asked for by name runs, whether or not it belongs to the default selection.
const [steps, line, run = runInForeground] = COMMANDS[name === 'test' && namesTests(args) ? 'test:all' : name]
const env = step.setUp(...steps)
if (line !== undefined) {
  const [program, ...own] = line.split(' ')
  await run(program, [...own, ...args], env)
}
