import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setUp, toolchain } from './setup/index.mjs'
import { root } from './setup/paths.mjs'
import { findOnPath, runQuietly } from './setup/shell.mjs'

// Puts the Helm chart beside the release of the manifests, and into the registry that CHART_REGISTRY names (oci://...).
const isRehearsal = process.argv.includes('--dry-run')
const env = setUp(toolchain)
if (!findOnPath('helm', env.PATH)) {
  console.error('helm is not on PATH. Install it (https://helm.sh/docs/intro/install) and retry.')
  process.exit(1)
}
const folder = mkdtempSync(join(tmpdir(), 'switchmaster-chart-'))
const manifests = join(root, 'packages/manifests')
const { name, version } = JSON.parse(readFileSync(join(manifests, 'package.json'), 'utf8'))

/** Does a step that others see, or says it. */
const publish = (command, ...args) => {
  if (isRehearsal) console.log(`would run ${[command, ...args].join(' ')}`)
  else console.log(runQuietly(command, args, { env, cwd: root }))
}

try {
  const chart = join(root, 'charts/switchmaster')
  runQuietly('helm', ['lint', '--strict', '--set', 'auth.enabled=false', chart], { env })
  runQuietly('helm', ['package', chart, '--destination', folder], { env })
  const archive = join(folder, readdirSync(folder).find((file) => file.endsWith('.tgz')) ?? '')
  console.log(`packed the chart of version ${version}`)
  publish('gh', 'release', 'upload', `${name}@${version}`, archive, '--clobber')
  if (env.CHART_REGISTRY) publish('helm', 'push', archive, env.CHART_REGISTRY)
  else console.log('CHART_REGISTRY is not set, so the chart was packed but not pushed')
} finally {
  rmSync(folder, { recursive: true, force: true })
}
