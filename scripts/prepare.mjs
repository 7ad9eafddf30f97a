import { renameSync, rmSync } from 'node:fs'
import { delimiter, join, relative } from 'node:path'
import { additionsTo, writeFiles } from './packages/additions.mjs'
import { setUp } from './setup/index.mjs'
import { root } from './setup/paths.mjs'
import { runQuietly, SetupError } from './setup/shell.mjs'
import { isAtLeast, OLDEST_NODE } from './setup/version.mjs'

// npm runs this in its own clone when it installs this repository from a git URL. It builds only the client's package.

function buildClient(env) {
  if (!isAtLeast(process.versions.node, OLDEST_NODE))
    throw new SetupError(
      `@switchmaster/client needs Node.js ${OLDEST_NODE} or later, but this is ${process.versions.node}.`,
    )
  const PATH = [join(root, 'node_modules/.bin'), env.PATH].join(delimiter)
  const options = { env: { ...env, PATH }, cwd: join(root, 'packages/client') }
  // CI checks the types. Here the dependencies are not locked, and a change in their types must not fail an install.
  runQuietly('tsc', ['--project', '.', '--noCheck'], options)
  runQuietly(process.execPath, [join(root, 'scripts/packages/join.mjs')], options)
  // The placeholders in this folder explain an install that has skipped this script.
  const target = join(options.cwd, 'from-git')
  rmSync(target, { recursive: true })
  renameSync(join(options.cwd, 'lib'), target)
  // `npm pack` in a checkout gets here too, and must not rewrite the pages that somebody is working on.
  writeFiles(
    root,
    [...additionsTo('.')].filter(([path]) => isNpmsClone || path.startsWith('server/')),
  )
  return env
}

// pnpm runs `prepare` too, whenever it installs the workspace. The root commands build on demand instead.
const isPnpm = /pnpm[^/\\]*$/.test(process.env.npm_execpath ?? '')
// A checkout keeps its placeholders. npm also runs `npm install` in its own clone of a git URL, and sets this variable there.
const { INIT_CWD = '', npm_command: command, _PACOTE_NO_PREPARE_: isNpmsClone } = process.env
const isInCheckout = ['install', 'ci'].includes(command) && !isNpmsClone && !relative(root, INIT_CWD).startsWith('..')
if (!isPnpm) {
  // `npm install` in a checkout replaces what pnpm has installed, so the next root command has to install again.
  rmSync(join(root, 'node_modules/.switchmaster-installed'), { force: true })
  if (!isInCheckout) setUp(buildClient)
}
