import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { root } from '../setup/paths.mjs'
import { PACKAGES, readSnapshot, removedFrom, surfaceOf } from '../surface/surface.mjs'

const TIMEOUT_MS = 120_000

it.each(PACKAGES)(
  '@switchmaster/%s still has every name in its snapshot',
  async (name) => {
    const snapshot = readSnapshot(name)
    expect(snapshot).toContain('subpath .')
    const advice = 'Public names were removed. Keep them as deprecated aliases; see "Public surface" in CONTRIBUTING.md'
    expect(await removedFrom(join(root, 'packages', name), snapshot), advice).toEqual([])
  },
  TIMEOUT_MS,
)

/** Writes a small package in which `word` names one thing of each kind. */
const packageWith = (word, moreTypes = '') => {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-planted-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const variable = `REDIS_${word.toUpperCase()}`
  const files = {
    'package.json': JSON.stringify({
      name: '@switchmaster/client',
      type: 'module',
      exports: { '.': './dist/index.js' },
      bin: { tool: './dist/cli.js' },
    }),
    'dist/index.js': `export const ${word} = 1`,
    'dist/index.d.ts': `export declare const ${word}: 1
      interface Timing { ${word}Ms?: number }
      export interface Options { timing?: Timing }
      export type ErrorCode = 'KEPT' | '${word}'
      export { ${moreTypes} }`,
    'dist/checks/scenario/record.d.ts': `export interface ScenarioVerdict { checks: { id: 'kept' | '${word}' }[] }`,
    'dist/cli.js': `console.log('  ${word}  a command\\n  --${word}  a flag')`,
    'dist/chart/values.js': `export const valuesOf = () => [{ path: 'auth.${word}' }]`,
    'src/index.ts': `env.${variable}; meter.createCounter('switchmaster.${word}'); client.emit('${word}', 1)`,
    'README.md': variable,
    [`kustomize/${word}/kustomization.yaml`]: '',
  }
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}

it(
  'a planted removal of each kind is reported, and an addition is not',
  async () => {
    const snapshot = await surfaceOf(packageWith('old'))
    expect(await removedFrom(packageWith('old', 'Timing'), snapshot)).toEqual([])
    expect(await removedFrom(packageWith('renamed'), snapshot)).toEqual([
      'command tool old',
      'declaration . old',
      'event old',
      'export . old',
      'flag tool --old',
      'helm-value auth.old',
      "json results/record checks[].id = 'old'",
      'kustomization kustomize/old',
      'telemetry switchmaster.old',
      "type ErrorCode = 'old'",
      'type Options.timing.oldMs',
      'type Options.timing.oldMs = number',
      'variable REDIS_OLD',
    ])
  },
  TIMEOUT_MS,
)
