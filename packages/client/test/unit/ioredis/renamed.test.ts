import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { EXPORTS, MEMBERS, namesIn, SUPPORTED_VERSIONS } from '../../../src/ioredis/internals.js'

const PROGRAM = fileURLToPath(new URL('renamed.cjs', import.meta.url))

const members = Object.values(MEMBERS).flatMap(({ methods }) => namesIn(methods))

it('refuses an ioredis in which a method or export is renamed, and names it', { timeout: 120_000 }, async () => {
  const names = [...members, 'closeHandler', 'addTransactionSupport', ...Object.keys(EXPORTS)]
  const { stdout } = await promisify(execFile)(process.execPath, [PROGRAM, 'nothing', ...names])
  const { nothing, ...results } = JSON.parse(stdout)
  expect(nothing).toBe('accepted')
  expect(names.length).toBeGreaterThan(35)
  for (const name of names) {
    expect(results[name]).toMatch(new RegExp(`^IOREDIS_INCOMPATIBLE: the installed ioredis lacks .*\\b${name}\\b`))
    expect(results[name]).toContain(`ioredis ${SUPPORTED_VERSIONS}`)
  }
})
