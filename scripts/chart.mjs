import { renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { build, setUp, toolchain, workspace } from './setup/index.mjs'
import { root } from './setup/paths.mjs'
import { runQuietly } from './setup/shell.mjs'

// Regenerates charts/switchmaster. The old folder stays if the generator fails.
const env = setUp(toolchain, workspace, build)
const folder = join(root, 'charts/switchmaster')
const fresh = `${folder}.new`
rmSync(fresh, { recursive: true, force: true })
runQuietly('node', [join(root, 'packages/manifests/dist/cli/main.js'), 'render', '--chart', fresh], { env })
rmSync(folder, { recursive: true, force: true })
renameSync(fresh, folder)
console.log('Wrote charts/switchmaster.')
