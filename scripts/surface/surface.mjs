// The public surface of a built package, as lines of text: one line for each name that an application may depend on.
import { execFile } from 'node:child_process'
import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { membersOf, typesOf } from './types.mjs'

export const PACKAGES = ['client', 'e2e', 'manifests']

export const snapshotFile = (name) => join(import.meta.dirname, `${name}.txt`)

export const readSnapshot = (name) =>
  existsSync(snapshotFile(name)) ? readFileSync(snapshotFile(name), 'utf8').split(/\r?\n/).filter(Boolean) : []

const load = (file) => import(pathToFileURL(file).href)

const textOf = (folder, pattern) =>
  globSync(pattern, { cwd: folder })
    .map((file) => readFileSync(join(folder, file), 'utf8'))
    .join('\n')

const captures = (text, pattern) => [...text.matchAll(pattern)].map(([, captured]) => captured)

/** Maps each subpath to the module that `import` loads. */
const entryPoints = (folder, { exports }) =>
  Object.entries(exports)
    .filter(([subpath]) => subpath !== './package.json' && !subpath.startsWith('./internal'))
    .map(([subpath, target]) => [subpath, join(folder, target.import ?? target.default ?? target)])

/** Some loaders add these names to a CommonJS module. */
const INTEROP = new Set(['__esModule', 'module.exports'])

async function exportsOf(entries) {
  const lines = []
  for (const [subpath, file] of entries) {
    // Importing vitest outside a test run fails, so only the declarations of that entry point are listed.
    // `./register` exports nothing, and would replace ioredis in this process.
    const names = ['./vitest', './register'].includes(subpath)
      ? []
      : Object.keys(await load(file)).filter((name) => !INTEROP.has(name))
    lines.push(`subpath ${subpath}`, ...names.map((name) => `export ${subpath} ${name}`))
  }
  return lines
}

async function commandsOf(folder, { bin = {} }) {
  const lines = Object.keys(bin).map((name) => `command ${name}`)
  for (const [name, file] of Object.entries(bin).slice(0, 1)) {
    const help = async (...words) =>
      (await promisify(execFile)(process.execPath, [join(folder, file), ...words, '--help'])).stdout
    const flagsIn = (text, prefix) =>
      captures(text, /^ +((?:-\w, )?--[a-z-]+)/gm).flatMap((flags) =>
        flags.split(', ').map((flag) => `flag ${prefix} ${flag}`),
      )
    const overview = await help()
    const commands = captures(overview, /^ {2}([a-z][a-z-]*)(?: [A-Z[<]\S*(?: \S+)?)? {2}/gm)
    lines.push(...flagsIn(overview, name), ...commands.map((command) => `command ${name} ${command}`))
    if (!/COMMAND --help|a command with --help/.test(overview)) continue
    const flags = await Promise.all(commands.map(async (each) => flagsIn(await help(each), `${name} ${each}`)))
    lines.push(...flags.flat())
  }
  return lines
}

async function helmValuesOf(folder) {
  const table = join(folder, 'dist/chart/values.js')
  if (!existsSync(table)) return []
  return (await load(table)).valuesOf({ name: 'redis', tag: 'latest' }).map(({ path }) => `helm-value ${path}`)
}

const kustomizationsOf = (folder) => [
  ...globSync('kustomize/**/kustomization.yaml', { cwd: folder }).map((file) => `kustomization ${dirname(file)}`),
  ...captures(textOf(folder, 'kustomize/**/kustomization.yaml'), /^ +- ([a-z-]+)=/gm).map((key) => `setting ${key}`),
  ...captures(textOf(folder, 'kustomize/**/alerts.yaml'), /alert: (\w+)/g).map((name) => `alert ${name}`),
]

/** A variable is public once a page mentions it, and present for as long as the code does. */
const variablesOf = (folder, code, snapshot) => {
  const pages = textOf(folder, ['README.md', '../../docs/*.md'])
  return captures(code, /\b((?:REDIS|REDISCLI|SWITCHMASTER|KIND)_[A-Z_]+)\b/g)
    .filter((name) => pages.includes(name) || snapshot?.includes(`variable ${name}`))
    .map((name) => `variable ${name}`)
}

/** Lists the client's names that exist only as strings. The events of `topology` and of a pool are among the types. */
const clientNamesOf = (folder, code) => [
  ...captures(code, /(?<!Symbol\.for\()'(switchmaster\.[a-z_.]+)'/g).map((name) => `telemetry ${name}`),
  ...captures(code, /'(switchmaster:[a-z-]+)'/g).map((name) => `channel ${name}`),
  ...captures(code, /\.emit\('(?!drain|error)([a-z-]+)', /g).map((name) => `event ${name}`),
  // Another test keeps these rows equal to the findings in the code.
  ...captures(textOf(folder, '../../docs/command-line.md').split('\n## Findings\n')[1] ?? '', /^\| `([a-z-]+)` /gm).map(
    (id) => `finding ${id}`,
  ),
]

/**
 * The types of what is printed or stored as JSON, where no entry point exports them. Their keys and identifiers are public. Each has
 * a name in the snapshots, which stays when its module moves.
 */
const JSON_OUTPUTS = {
  'cli/status/report': { type: 'Report' },
  'cli/doctor/check': { type: 'Finding' },
  'results/record': { type: 'ScenarioVerdict', module: 'checks/scenario/record' },
  'explore/judge/verdict': { type: 'ScheduleVerdict', module: 'checks/mixed/verdict' },
}

const jsonOutputsOf = (folder) =>
  Object.entries(JSON_OUTPUTS).flatMap(([name, { type, module = name }]) => {
    const file = join(folder, `dist/${module}.d.ts`)
    if (!existsSync(file)) return []
    return membersOf(file, type).map((line) => line.replace(`type ${type}.`, `json ${name} `))
  })

/** These variables are derived from the names of the options. */
async function optionVariablesOf(folder) {
  const table = join(folder, 'dist/options/variables.js')
  return existsSync(table) ? [...(await load(table)).OPTIONS.keys()].map((name) => `variable ${name}`) : []
}

/** Lists the surface of the package in `folder`. With a snapshot, the lines are comparable with those of the snapshot. */
export async function surfaceOf(folder, snapshot) {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const entries = entryPoints(folder, manifest)
  const declarations = Object.fromEntries(
    entries.map(([subpath, file]) => [subpath, file.replace(/\.(m|c)?js$/, '.d.$1ts')]),
  )
  const code = textOf(folder, '{src,kustomize}/**/*.{ts,sh,yaml,mjs}').replace(/^\s*(\/\/|\/?\*|#).*$/gm, '')
  const lines = [
    ...(await exportsOf(entries)),
    ...typesOf(declarations, snapshot),
    ...(await commandsOf(folder, manifest)),
    ...(await helmValuesOf(folder)),
    ...kustomizationsOf(folder),
    ...variablesOf(folder, code, snapshot),
    ...(await optionVariablesOf(folder)),
    ...jsonOutputsOf(folder),
    ...(manifest.name === '@switchmaster/client' ? clientNamesOf(folder, code) : []),
  ]
  return [...new Set(lines)].sort()
}

/** Returns the lines of a snapshot that the package in `folder` no longer offers. */
export async function removedFrom(folder, snapshot) {
  const current = new Set(await surfaceOf(folder, snapshot))
  return snapshot.filter((line) => !current.has(line))
}
