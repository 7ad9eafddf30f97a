import { join } from 'node:path'
import { installLine, packAll } from './packages/pack.mjs'
import { build, setUp, toolchain, workspace } from './setup/index.mjs'
import { root } from './setup/paths.mjs'

if (process.argv.length > 2) {
  console.error(
    `npm run pack takes no arguments, but got '${process.argv.slice(2).join(' ')}'. It writes to tarballs/.`,
  )
  process.exit(1)
}

setUp(toolchain, workspace, build, (env) => {
  packAll(join(root, 'tarballs'), env)
  console.log(`To install or upgrade, run the lines that you need in your project, and commit vendor/.

# The client
${installLine(root, 'client')}

# The test harness
${installLine(root, 'e2e')}

# Only for Kubernetes: the installer, which the harness needs on kind
${installLine(root, 'manifests')}`)
  return env
})
