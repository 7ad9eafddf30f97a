import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build, setUp, toolchain, workspace } from './setup/index.mjs'
import { root } from './setup/paths.mjs'
import { runQuietly } from './setup/shell.mjs'
import { DERIVED_CONFS, withSharedSettings } from './shared-settings.mjs'
import { SECURITY_PAGE, withShippedRules } from './shipped-rules.mjs'

writeFileSync(SECURITY_PAGE, withShippedRules(readFileSync(SECURITY_PAGE, 'utf8')))
for (const file of DERIVED_CONFS) writeFileSync(file, withSharedSettings(readFileSync(file, 'utf8')))

// Regenerates charts/switchmaster. The old folder stays if the generator fails.
const env = setUp(toolchain, workspace, build)
const folder = join(root, 'charts/switchmaster')
const fresh = `${folder}.new`
rmSync(fresh, { recursive: true, force: true })
runQuietly('node', [join(root, 'packages/manifests/dist/cli/main.js'), 'render', '--chart', fresh], { env })
rmSync(folder, { recursive: true, force: true })
renameSync(fresh, folder)
console.log("Wrote the manual's ACL rules, the shared settings and charts/switchmaster.")
