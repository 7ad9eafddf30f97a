// A program that follows the manual of the last release keeps working. See "What stays compatible" in CONTRIBUTING.md.
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { OPTIONS } from '../../packages/client/src/options/variables.ts'
import { root } from '../setup/paths.mjs'
import { modulesOf, typeErrorsOf } from './compile.mjs'

const RELEASE = '49e84382'

/** Words of that manual that have left the code on purpose. One that programs use needs an upgrade step. */
const REMOVED = [
  // The manual means `docker compose`, and the code meant a folder.
  'compose',
]

const MANUAL = ['README.md', 'docs/!(upgrading).md', 'packages/{client,e2e,manifests}/README.md']
const PRODUCT = [
  'packages/{client,e2e,manifests}/{src,cli,kustomize}/**/*.{ts,sh,yaml,txt}',
  '{server,examples/compose}/**/*.{sh,yaml,conf,service}',
  'charts/switchmaster/{templates/**/*.*,values.yaml}',
]

/** Each entry point, and the module that lists its exports. */
const ENTRY_POINTS = {
  client: 'client/src/index.ts',
  'client/otel': 'client/src/otel/index.ts',
  e2e: 'e2e/src/index.ts',
  'e2e/kind': 'e2e/src/kind.ts',
  'e2e/vitest': 'e2e/src/vitest.ts',
  manifests: 'manifests/src/index.ts',
}

const textOf = (folder, patterns) =>
  globSync(patterns, { cwd: folder })
    .map((file) => readFileSync(join(folder, file), 'utf8'))
    .join('\n')

const captures = (text, pattern) => [...new Set([...text.matchAll(pattern)].map(([, name]) => name))]

/** Identifiers, codes, events, variables and metrics. */
const wordsOf = (text) => new Set(text.match(/[a-z]\w*(?:[-:][a-z]\w*)*|switchmaster(?:\.\w+)+/gi))

const codeOf = (folder) => wordsOf(textOf(folder, PRODUCT).replace(/^\s*(\/\/|\/?\*|#).*$/gm, ''))

function expectKept(names, isKept) {
  expect(names.length).toBeGreaterThan(3)
  expect(names.filter((name) => !isKept(name) && !REMOVED.includes(name))).toEqual([])
}

const hasHistory = spawnSync('git', ['cat-file', '-e', RELEASE], { cwd: root }).status === 0

describe('the manual of the last release', { timeout: 60_000 }, () => {
  const old = mkdtempSync(join(tmpdir(), 'switchmaster-release-'))
  afterAll(() => rmSync(old, { recursive: true }))
  let shown
  beforeAll(() => {
    if (!hasHistory) return
    execFileSync('sh', ['-c', 'git archive "$0" | tar -xf - -C "$1"', RELEASE, old], { cwd: root })
    shown = wordsOf(
      textOf(old, MANUAL)
        .match(/^```.*?^```|`[^`\n]+`/gms)
        .join(' '),
    )
  })
  const check = (name, body) => it(name, (ctx) => (hasHistory ? body() : ctx.skip('needs the history of git')))

  check('has examples that compile, and exports that exist', () => {
    const examples = globSync(MANUAL, { cwd: old }).flatMap((page) => modulesOf(page, textOf(old, page)))
    const imports = Object.entries(ENTRY_POINTS).map(([entry, file]) => {
      const statements = textOf(old, `packages/${file}`).match(/^export (type )?\{[^}]*\}|^export \w+ \w+/gm)
      const names = captures(statements.join('}'), /(\w+)\s*(?=[,}]|$)/g)
      const kept = names.filter((name) => shown.has(name) && !['default', ...REMOVED].includes(name))
      return [entry.replace('/', '+'), `import type { ${kept} } from '@switchmaster/${entry}'`]
    })
    expect(examples.length).toBeGreaterThan(30)
    expect(typeErrorsOf([...examples, ...imports])).toBe('')
  })

  check('has no name that has left the code', () => {
    const now = codeOf(root)
    expectKept([...shown.intersection(codeOf(old))], (name) => now.has(name))
  })

  check('has options that exist, with the variables that its rule gives them', () => {
    const optionsIn = (folder) => captures(textOf(folder, 'docs/options.md'), /^\| `([a-z][\w.]+)`/gm)
    // Another test keeps the present page equal to the code.
    expectKept(optionsIn(old), (name) => optionsIn(root).includes(name))
    const rows = [...textOf(old, 'docs/options.md').matchAll(/^\| `([\w.]+)`.* \| `(SWITCHMASTER_\w+)` \|$/gm)]
    expectKept(rows, ([, option, variable]) => OPTIONS.get(variable) === option)
  })

  check('has Helm values and kustomizations that exist', () => {
    const pathsIn = ({ properties = {} }) =>
      Object.entries(properties).flatMap(([key, inner]) => [key, ...pathsIn(inner).map((path) => `${key}.${path}`)])
    const valuesOf = (folder) => pathsIn(JSON.parse(textOf(folder, 'charts/switchmaster/values.schema.json')))
    const now = valuesOf(root)
    expectKept(valuesOf(old), (path) => now.includes(path))
    const kustomizations = globSync('packages/manifests/kustomize/**/kustomization.yaml', { cwd: old })
    expectKept(kustomizations, (path) => existsSync(join(root, path)))
  })

  check('has flags that --help still lists', () => {
    for (const name of ['client', 'e2e', 'manifests']) {
      const main = join(root, `packages/${name}/dist/cli/main.js`)
      const help = (...words) => execFileSync(process.execPath, [main, ...words, '--help'], { encoding: 'utf8' })
      const commands = name === 'manifests' ? [] : captures(help(), /^ {2}(?!help)([a-z]+)\b.* {2}/gm)
      const now = captures([help(), ...commands.map((command) => help(command))].join(), /--([a-z-]+)/g)
      const source = textOf(old, `packages/${name}/src/cli/*.ts`)
      const declared = name === 'client' ? /^ {2}'?([a-z-]+)'?: \{\s+type:/gm : /[[(]\s*'(?:-\w, )?--([a-z-]+)/g
      expectKept(captures(source, declared), (flag) => now.includes(flag))
    }
  })
})
