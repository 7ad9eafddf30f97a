import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { installSize } from './packages/install-size.mjs'
import { pack } from './packages/pack.mjs'
import { published } from './packages/published.mjs'
import { setUp, toolchain, workspace } from './setup/index.mjs'
import { root } from './setup/paths.mjs'
import { runQuietly, tryQuietly } from './setup/shell.mjs'

/** What installing a package may bring: packages, and megabytes. */
const budgets = {
  '@switchmaster/client': { packages: 13, megabytes: 5.4 },
  '@switchmaster/manifests': { packages: 71, megabytes: 76.22 },
  '@switchmaster/e2e': { packages: 24, megabytes: 17.2 },
}

/** What is an ES module alone is not asked to be there for CommonJS of old; the client is. */
const loaders = ({ type }) => (type === 'module' ? ['--profile', 'esm-only'] : [])

const env = setUp(toolchain, workspace)
const folder = mkdtempSync(join(tmpdir(), 'switchmaster-check-'))

/** Prints whether a check has passed, and what it said where it has not. */
const tell = (name, { ok, output }) => {
  console.log(`${ok ? 'ok    ' : 'failed'} ${name}`)
  if (ok) return
  console.log(output)
  process.exitCode = 1
}

const weigh = ({ folder: source, manifest: { name } }, tarball) => {
  const unpacked = join(folder, name.replace('/', '-'))
  mkdirSync(unpacked)
  runQuietly('tar', ['-xzf', tarball, '-C', unpacked])
  const { packages, bytes } = installSize(source, unpacked)
  const budget = budgets[name]
  const megabytes = bytes / 1_000_000
  return {
    what: `${packages} packages, ${megabytes.toFixed(1)} MB`,
    ok: packages <= budget.packages && megabytes <= budget.megabytes,
    output: `The limit is ${budget.packages} packages and ${budget.megabytes} MB.`,
  }
}

try {
  tell('biome: lint and format', tryQuietly('biome', ['check', '--error-on-warnings', '.'], { env, cwd: root }))
  tell('tsc: sources and type tests', tryQuietly('tsc', ['-b', 'tsconfig.check.json'], { env, cwd: root }))
  // What tsc has built, as it would be published.
  for (const each of published()) {
    const { name } = each.manifest
    const tarball = pack(each.folder, folder, env)
    tell(`publint: ${name}`, tryQuietly('publint', ['run', '--strict', tarball], { env }))
    // attw would look for @types packages on the network.
    tell(`attw: ${name}`, tryQuietly('attw', ['--no-definitely-typed', ...loaders(each.manifest), tarball], { env }))
    const { what, ...size } = weigh(each, tarball)
    tell(`install size: ${name}, ${what}`, size)
  }
} finally {
  rmSync(folder, { recursive: true, force: true })
}
