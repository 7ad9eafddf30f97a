import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pack } from './packages/pack.mjs'
import { build, setUp, toolchain, workspace } from './setup/index.mjs'
import { root } from './setup/paths.mjs'
import { runQuietly, say } from './setup/shell.mjs'

// The image of the walkthrough's client: the program beside this workspace's client, as it is published.
const image = 'switchmaster-example:1'
const env = setUp(toolchain, workspace, build)
const folder = mkdtempSync(join(tmpdir(), 'switchmaster-example-'))
try {
  const client = pack(join(root, 'packages/client'), folder, env)
  const app = join(folder, 'app')
  cpSync(join(root, 'packages/manifests/examples/client'), app, { recursive: true })
  runQuietly('npm', ['install', '--no-audit', '--no-fund', '--prefix', app, client], { env })
  runQuietly('docker', ['build', '--tag', image, app], { env })
  say(`built ${image}; load it into a kind cluster with \`kind load docker-image ${image}\``)
} finally {
  rmSync(folder, { recursive: true, force: true })
}
