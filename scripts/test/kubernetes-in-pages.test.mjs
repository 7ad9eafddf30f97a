import { spawnSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readFlags } from '../../packages/manifests/src/cli/flags.ts'
import { buildKustomization } from '../../packages/manifests/src/kustomize/build.ts'
import { parseDocuments } from '../../packages/manifests/src/kustomize/documents.ts'
import { knownOverlays } from '../../packages/manifests/src/options/overlays.ts'
import { readManifests } from '../../packages/manifests/src/render/manifests-folder.ts'
import { root } from '../setup/paths.mjs'
import { markdown } from './markdown.mjs'

/** All that is written anywhere, since every page may say what to do with a cluster. */
const pages = markdown.map((page) => readFileSync(join(root, page), 'utf8')).join('\n')

const found = (what) => [...new Set([...pages.matchAll(what)].map(([, part = '']) => part))]
const shell = found(/^ *```sh\n(.*?)^ *```/gms)
const yaml = found(/^ *```yaml\n(.*?)^ *```/gms)

const files = readManifests()

it.each(shell)('a shell can read %j', (input) => {
  expect(spawnSync('sh', ['-n'], { input, encoding: 'utf8' }).stderr).toBe('')
})

it.each(
  found(/(?:kubectl switchmaster|switchmaster-manifests) ([a-z][^`\n#&>|]*\w)/g).filter(
    (line) => !line.includes('...'),
  ),
)('kubectl switchmaster %s is understood', (line) => {
  expect(readFlags(line.split(/\s+/), {})).toMatchObject({ type: expect.stringMatching(/^(run|operate)$/) })
})

it('the pages name files of the repository that there are', () => {
  const named = found(/\b((?:scripts\/)?packages\/[\w./-]+)/g)
  expect(named.length).toBeGreaterThan(5)
  // Vitest takes the beginning of a name.
  expect(named.filter((path) => globSync(`${path}*`, { cwd: root }).length === 0)).toEqual([])
})

it('the pages name what switchmaster.sh in the pods can do', () => {
  const words = files.get('base/scripts/switchmaster.sh')?.match(/(?<=^ {2})\w+(?=\))/gm)
  expect(words).toEqual(expect.arrayContaining(found(/\/scripts\/switchmaster\.sh (\w+)/g)))
})

it('the pages give redis-cli the password in every pod of ours: there is one unless it was refused', () => {
  const lines = found(/^(kubectl exec (?:redis|sentinel)-\d .*redis-cli.*)$/gm)
  expect(lines.length).toBeGreaterThan(5)
  expect(lines.filter((line) => !/REDISCLI_AUTH=\$\(cat \/auth\/(sentinel-)?password\) redis-cli/.test(line))).toEqual(
    [],
  )
})

it('the pages name objects that there are', () => {
  const folders = ['base', ...knownOverlays(files).map((name) => `overlays/${name}`)]
  const rendered = JSON.stringify(folders.map((folder) => buildKustomization(files, folder)))
  const KINDS = 'statefulset|deployment|configmap|cronjob|secret(?: generic)?|pvc|pod'
  const NAMED = new RegExp(`\\bkubectl (?:exec|logs|[^|#\\n]*\\b(?:${KINDS}))[ /](?:data-)?([a-z][a-z0-9-]*\\w)`, 'g')
  const named = shell.flatMap((code) => [...code.matchAll(NAMED)].map(([, name]) => name))
  expect(named.length).toBeGreaterThan(20)
  expect(named.filter((name) => !new RegExp(`"(name|secretName)":"${name}"`).test(rendered))).toEqual([])
})

it.each(yaml)('%j is YAML, and renders where it is a kustomization', (code) => {
  expect(parseDocuments(code, 'the page')).toHaveLength(1)
  if (!/^(resources|configMapGenerator|patches):/m.test(code)) return
  const kustomization = (/^resources:/m.test(code) ? code : `resources: [../base]\n${code}`)
    // The loader does not know files of variables.
    .replace(/envs: \[.*?\]/, 'literals: [name=value]')
  const own = new Map([...files, ['own/kustomization.yaml', kustomization], ['own/redis.conf', 'maxmemory 4gb\n']])
  expect(buildKustomization(own, 'own')).not.toEqual([])
})

it('the runbook quotes only log messages that the pod scripts contain', () => {
  const scripts = [...files].flatMap(([path, text]) => (path.startsWith('base/scripts/') ? [text] : [])).join('\n')
  const [, table] = readFileSync(join(root, 'docs/runbook.md'), 'utf8').split('## Log messages')
  const quoted = [...table.matchAll(/^\| (`.*?) \|/gm)]
    .flatMap(([, cell]) => [...cell.matchAll(/`([^`]+)`/g)])
    .flatMap(([, message]) => message.split('...').map((part) => part.trim()))
  expect(quoted.length).toBeGreaterThan(20)
  expect(quoted.filter((part) => !scripts.includes(part))).toEqual([])
})
