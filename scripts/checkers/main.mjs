import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { render } from '../../packages/manifests/dist/index.js'
import { root } from '../setup/paths.mjs'
import { tryQuietly } from '../setup/shell.mjs'
import { findingsIn } from './findings.mjs'
import { writeSchemas } from './schemas.mjs'

const RELEASES = ['1.30.14', '1.31.14', '1.32.13', '1.33.13', '1.34.4']

/** Every overlay is in one of these. */
const SETS = [
  ['metrics', 'haproxy', 'role-labels', 'backup-s3'],
  ['tls', 'metrics', 'cache', 'backup'],
  ['hostnames', 'ha-zones', 'valkey', 'kind'],
  ['user-assigned'],
]

const { env } = process
const folder = mkdtempSync(join(tmpdir(), 'switchmaster-checkers-'))

/** Prints whether a check has passed, and what is wrong where it has not. */
const tell = (name, problems) => {
  console.log(`${problems.length === 0 ? 'ok    ' : 'failed'} ${name}`)
  if (problems.length === 0) return
  console.log(problems.join('\n'))
  process.exitCode = 1
}

try {
  const sets = SETS.map((overlays) => ({ objects: render({ overlays }), file: join(folder, `${overlays[0]}.yaml`) }))
  for (const { objects, file } of sets)
    writeFileSync(file, objects.map((object) => JSON.stringify(object)).join('\n---\n'))
  const files = sets.map(({ file }) => file)
  const kinds = new Set(sets.flatMap(({ objects }) => objects.map(({ kind }) => kind)))

  for (const release of RELEASES) {
    const schemas = join(folder, release)
    mkdirSync(schemas)
    writeSchemas(release, kinds, schemas, env)
    const where = ['-schema-location', join(schemas, '{{.ResourceKind}}{{.KindSuffix}}.json')]
    const { ok, output } = tryQuietly('kubeconform', ['-strict', ...where, ...files], { env })
    tell(`kubeconform: Kubernetes ${release}`, ok ? [] : [output])
  }

  const page = readFileSync(join(root, 'scripts/checkers/README.md'), 'utf8')
  const answered = new Set(
    [...page.matchAll(/^\| (`.*?) \|/gm)].flatMap(([, cell]) => cell.match(/(?<=`)[\w-]+(?=`)/g)),
  )
  const found = new Set(files.flatMap((file) => findingsIn(file, env)))
  tell('checkov and kube-score: every finding is explained in scripts/checkers/README.md', [
    ...found.difference(answered),
  ])
  tell('every finding in scripts/checkers/README.md is still reported', [...answered.difference(found)])
} finally {
  rmSync(folder, { recursive: true, force: true })
}
