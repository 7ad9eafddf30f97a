import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runInForeground } from './run.mjs'
import { setUp, toolchain, workspace } from './setup/index.mjs'
import { root } from './setup/paths.mjs'

await runInForeground('changeset', ['version'], setUp(toolchain, workspace))

// An install from git reports the root's version, which Changesets does not manage.
const { version } = JSON.parse(readFileSync(join(root, 'packages/client/package.json'), 'utf8'))
const manifest = join(root, 'package.json')
writeFileSync(manifest, readFileSync(manifest, 'utf8').replace(/"version": ".*?"/, `"version": "${version}"`))

// The committed chart carries the version too.
await runInForeground('node', [join(root, 'scripts/chart.mjs')], process.env)
