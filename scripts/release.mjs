import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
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

const env = setUp(toolchain, workspace, build)
const manifests = published().map(({ folder, manifest }) => {
  const file = join(folder, 'package.json')
  const before = readFileSync(file)
  writeFileSync(file, `${JSON.stringify(withPlace(manifest, place, relative(root, folder)), null, 2)}\n`)
  return () => writeFileSync(file, before)
})
const summary = join(root, 'pnpm-publish-summary.json')
try {
  const how = isRehearsal ? ['--dry-run'] : ['--provenance', '--report-summary']
  await runInForeground('pnpm', ['publish', '--recursive', '--access', 'public', '--no-git-checks', ...how], env)
  if (!isRehearsal && !process.exitCode) tagAll(JSON.parse(readFileSync(summary, 'utf8')).publishedPackages)
} finally {
  for (const restore of manifests) restore()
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
