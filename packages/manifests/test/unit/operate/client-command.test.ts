import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { clientCommand } from '../../../src/operate/client-command.js'

const base = mkdtempSync(join(tmpdir(), 'client-command-'))
const client = join(base, 'project/node_modules/@switchmaster/client')
const bin = join(base, 'bin')
for (const folder of [client, bin]) mkdirSync(folder, { recursive: true })
writeFileSync(join(client, 'package.json'), JSON.stringify({ bin: { switchmaster: './lib/main.js' } }))
writeFileSync(join(bin, 'switchmaster'), '')
afterAll(() => rmSync(base, { recursive: true }))

it.each([
  ['beside the plugin', ['project/node_modules/@switchmaster/manifests/dist/operate', 'elsewhere']],
  ['in the current project', ['elsewhere', 'project/src']],
])('doctor runs the client that is installed %s', (_, folders) => {
  expect(clientCommand({ folders: folders.map((folder) => join(base, folder)), path: bin })).toEqual([
    process.execPath,
    join(client, 'lib/main.js'),
  ])
})

it('doctor falls back to the command on PATH', () => {
  expect(clientCommand({ folders: [base], path: bin })).toEqual(['switchmaster'])
})

it('doctor says how to install a missing client, and downloads nothing', () => {
  expect(() => clientCommand({ folders: [base], path: base })).toThrow(/needs @switchmaster\/client.*npm run pack/)
})
