import { existsSync, readFileSync, rmSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { additionsTo, writeFiles } from './packages/additions.mjs'
import { placeOf, withPlace } from './packages/place.mjs'
import { published } from './packages/published.mjs'
import { runInForeground } from './run.mjs'
import { build, setUp, toolchain, workspace } from './setup/index.mjs'
import { root } from './setup/paths.mjs'
import { runQuietly } from './setup/shell.mjs'

const isRehearsal = process.argv.includes('--dry-run')
const place = placeOf(process.env)
if (!place) {
  console.error('Publish from the `release` workflow, which supplies the repository URL for the packages.')
  process.exit(1)
}

/** The outermost folder or file that writing `path` would create. */
const firstMissing = (path) => (existsSync(dirname(path)) ? path : firstMissing(dirname(path)))

const env = setUp(toolchain, workspace, build)
const changes = published().map(({ folder, manifest }) => {
  const placed = `${JSON.stringify(withPlace(manifest, place, relative(root, folder)), null, 2)}\n`
  const files = additionsTo(relative(root, folder)).set('package.json', placed)
  const own = [...files.keys()].filter((path) => existsSync(join(folder, path)))
  const added = [...files.keys()].filter((path) => !own.includes(path)).map((path) => firstMissing(join(folder, path)))
  return { folder, files, added, before: own.map((path) => [path, readFileSync(join(folder, path))]) }
})
const summary = join(root, 'pnpm-publish-summary.json')
try {
  for (const { folder, files } of changes) writeFiles(folder, files)
  const how = isRehearsal ? ['--dry-run'] : ['--provenance', '--report-summary']
  await runInForeground('pnpm', ['publish', '--recursive', '--access', 'public', '--no-git-checks', ...how], env)
  if (!isRehearsal && !process.exitCode) tagAll(JSON.parse(readFileSync(summary, 'utf8')).publishedPackages)
} finally {
  for (const { folder, added, before } of changes) {
    writeFiles(folder, before)
    for (const path of added) rmSync(path, { recursive: true, force: true })
  }
  rmSync(summary, { force: true })
}

/** By these lines changesets/action knows what it is to make releases of, and that there is a chart to publish. */
function tagAll(packages) {
  for (const { name, version } of packages) {
    const tag = `${name}@${version}`
    runQuietly('git', ['tag', tag], { env, cwd: root })
    console.log(`New tag: ${tag}`)
  }
}
