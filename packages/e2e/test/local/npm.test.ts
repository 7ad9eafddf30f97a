import { globSync, readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { CLONE, install, pack, ROOT } from './installed.js'
import { typed } from './typed.js'

const pages = globSync('{.,docs,packages/*,packages/*/docs}/*.md', { cwd: ROOT }).sort()

/** The lines with which the pages install our packages. */
const lines = new Set(
  pages
    .flatMap(
      (page) => readFileSync(join(ROOT, page), 'utf8').match(/(^.*\bcp .*\n)*(\bnpm install [^`\n]*\n?)+/gm) ?? [],
    )
    .filter((line) => line.includes(CLONE))
    .map((line) => line.replaceAll(/ +#.*/g, '').trim()),
)

const COMMANDS = {
  client: ['switchmaster'],
  e2e: ['switchmaster-e2e'],
  manifests: ['switchmaster-manifests', 'kubectl-switchmaster'],
}

beforeAll(() => void pack())

it.each([...lines])('%s works, and the commands that it installs run', async (line) => {
  const cwd = await mkdtemp(join(tmpdir(), 'npm-'))
  try {
    install(`npm init --yes\n${line}`, cwd)
    const folder = line.includes('--global') ? 'global/bin' : 'node_modules/.bin'
    const commands = Object.entries(COMMANDS)
      .filter(([name]) => line.includes(`-${name}-`) || line.includes(`@switchmaster/${name}`))
      .flatMap(([, names]) => names)
    expect(commands).not.toEqual([])
    for (const command of commands)
      expect(typed(`${folder}/${command} --help`, { cwd, env: process.env })).toMatchObject({ status: 0, stderr: '' })
  } finally {
    await rm(cwd, { recursive: true })
  }
})
