import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { OPTIONS, optionsFromEnv, warnOfUnappliedVariables } from '../../../src/options/variables.js'

const ROOT = join(import.meta.dirname, '../../../../..')
const SOURCES = [
  'server/**/*.{sh,yaml,service}',
  'packages/manifests/kustomize/**/*.{sh,yaml}',
  'charts/switchmaster/templates/**/*.{tpl,yaml}',
  'packages/e2e/src/**/*.ts',
  'scripts/setup/*.mjs',
]

/** The codes of the harness's warnings have the same prefix. */
const VARIABLE = /(?<!code: ')\bSWITCHMASTER_\w+/g

const names = globSync(SOURCES, { cwd: ROOT })
  .flatMap((file) => readFileSync(join(ROOT, file), 'utf8').match(VARIABLE) ?? [])
  .filter((name) => !OPTIONS.has(name))

afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

it('ignores every variable of the server scripts, the pods and the harness', () => {
  expect(names).toEqual(expect.arrayContaining(['SWITCHMASTER_ADDRESS', 'SWITCHMASTER_SOURCE_ADDRESS']))
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  for (const name of names) vi.stubEnv(name, 'x')
  expect(optionsFromEnv()).toEqual({})
  warnOfUnappliedVariables({}, 'client')
  expect(warn).not.toHaveBeenCalled()
})

it.each(['SWITCHMASTER_ADRESS', 'switchmaster_address'])('still reports %s, with the right name', (name) => {
  const message = `Unknown environment variable ${name}: did you mean SWITCHMASTER_ADDRESS?`
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  vi.stubEnv(name, 'x')
  expect(optionsFromEnv).toThrow(message)
  warnOfUnappliedVariables({}, 'client')
  expect(String(warn.mock.lastCall?.[0])).toContain(message)
})
