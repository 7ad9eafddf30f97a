import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { installLine } from '../packages/pack.mjs'
import { published } from '../packages/published.mjs'
import { root } from '../setup/paths.mjs'

// npm knows nothing of pnpm's catalog or publishConfig, so the root package repeats what an install from git needs.

const read = (file) => readFileSync(join(root, file), 'utf8')
const manifest = JSON.parse(read('package.json'))
const client = JSON.parse(read('packages/client/package.json'))

it('the root and the published packages have one version', () => {
  expect(published().map((each) => each.manifest.version)).toEqual(Array(3).fill(manifest.version))
})

it("the root has the client's entry points and command", () => {
  const fromRoot = JSON.stringify(client.publishConfig).replaceAll('./lib/', './packages/client/from-git/')
  const { imports: _, ...expected } = JSON.parse(fromRoot)
  expect(Object.fromEntries(Object.keys(expected).map((field) => [field, manifest[field]]))).toEqual(expected)
})

it("the root has the client's dependencies, in the versions of the catalog", () => {
  const inCatalog = (name) => new RegExp(`^ {2}"?${name}"?: (.*)$`, 'm').exec(read('pnpm-workspace.yaml'))?.[1]
  const names = Object.keys(client.dependencies)
  expect(manifest.dependencies).toEqual(Object.fromEntries(names.map((name) => [name, inCatalog(name)])))
  for (const field of ['peerDependencies', 'peerDependenciesMeta', 'engines'])
    expect(manifest[field]).toEqual(client[field])
})

it('an install from git fetches only the tools that build the client; others belong in scripts/package.json', () => {
  expect(Object.keys(manifest.devDependencies)).toEqual(['@types/node', 'rolldown', 'typescript'])
  for (const version of Object.values(manifest.devDependencies)) expect(version).toMatch(/^\d+\.\d+\.\d+$/)
})

it.each([
  [['-e', "require('switchmaster')"]],
  [['--input-type=module', '-e', "import { createPool } from 'switchmaster'"]],
  [['--input-type=module', '-e', "import { recordMetrics } from 'switchmaster/otel'"]],
  [['--require', 'switchmaster/register', '-e', '0']],
  [[manifest.bin.switchmaster]],
])('without its build step, node %j fails and names the cause', (args) => {
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' })
  expect(status).toBe(1)
  expect(stderr).toMatch(/^Error.*skipped (its|the) build step/m)
})

it('no root command has a hook, which npm would run before the set-up has installed anything', () => {
  const names = Object.keys(manifest.scripts)
  expect(names.filter((name) => names.includes(`pre${name}`))).toEqual([])
})

it('the install line of `npm run pack` is quoted for the shell', () => {
  expect(installLine("/it's $here", 'e2e')).toBe(
    `npm install --save-dev "./vendor/$(mkdir -p vendor && npm pack --loglevel error --pack-destination vendor '/it'\\''s $here/tarballs'/*-e2e-*.tgz)"`,
  )
})
