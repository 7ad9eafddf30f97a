import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { pack } from '../packages/pack.mjs'
import { root } from '../setup/paths.mjs'
import { tryQuietly } from '../setup/shell.mjs'
import { tools } from './tools.mjs'
import { tryTool } from './try-tool.mjs'

/** As `TypeScript ~5.4`. */
const wantedOf = ({ name, packages }) => `${name} ${Object.values(packages)[0]}`

const works = ([program, ...args]) => tryQuietly(program, args).ok

const { values } = parseArgs({ options: { here: { type: 'boolean' }, only: { type: 'string' } } })
// What the workspace has itself needs no download.
const chosen = tools.filter((tool) => (values.here ? tool.here : wantedOf(tool).includes(values.only ?? '')))

const folder = mkdtempSync(join(tmpdir(), 'switchmaster-matrix-'))
try {
  const packed = (name) => pack(join(root, 'packages', name), folder)
  const client = packed('client')
  const harness = chosen.some(({ example }) => example) ? packed('e2e') : undefined

  console.log('| tool | passed | failed |\n|---|---|---|')
  for (const [index, tool] of chosen.entries()) {
    if (tool.needs && !works(tool.needs)) {
      console.error(`${tool.name}: skipped, because \`${tool.needs.join(' ')}\` failed on this machine`)
      continue
    }
    const project = join(folder, `project-${index}`)
    mkdirSync(project)
    const { version, results } = tryTool(tool, { project, client, harness, here: values.here })
    const names = (ok) => results.filter((result) => result.ok === ok).map(({ name }) => name)
    console.log(`| ${tool.name} ${version} | ${names(true).join(', ')} | ${names(false).join(', ')} |`)
    for (const { name, ok, output } of results) if (!ok) console.error(`\n${tool.name}, ${name}:\n${output}`)
    if (names(false).length > 0) process.exitCode = 1
    rmSync(project, { recursive: true, force: true })
  }
} finally {
  rmSync(folder, { recursive: true, force: true })
}
