import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { BASE, otherScriptFiles, runs, SCRIPTS, scriptFiles } from './shells.js'

test('the scripts are clean for shellcheck, as POSIX sh', { timeout: 300_000 }, (context) => {
  if (!runs('shellcheck', '--version')) context.skip('shellcheck is not installed')
  // SC3043 forbids `local`, which dash and BusyBox both have.
  const how = ['--exclude=SC3043', '--shell=sh', '--external-sources', '--source-path=SCRIPTDIR']
  const { stdout } = spawnSync('shellcheck', [...how, ...scriptFiles(), ...otherScriptFiles()], { encoding: 'utf8' })
  expect(stdout).toBe('')
})

test('the scripts use no command that one of the images lacks', () => {
  for (const file of scriptFiles()) {
    // A program that find_program looks for is optional.
    const code = readFileSync(file, 'utf8').replace(/#.*$|find_program \w+/gm, '')
    expect(code, file).not.toMatch(/\b(bash|curl|wget|kubectl|hostname|pidof|nc|python|perl|getent|jq|seq)\s/)
  }
})

test('a setting that is missing counts as the base has it', () => {
  const { configMapGenerator } = parse(readFileSync(`${BASE}kustomization.yaml`, 'utf8'))
  const base = configMapGenerator.find(({ name }: { name: string }) => name === 'redis-config')
  const lib = readFileSync(`${SCRIPTS}lib.sh`, 'utf8')
  const fallbacks = [...lib.matchAll(/^read_line "\$CONFIG_DIR\/(\S+)" && \w+=\$\{REPLY:-(\S+)\}$/gm)]
  // auth has no fallback, so that the scripts can run outside a pod without passwords. The base must therefore set it.
  expect([...fallbacks.map(([, name, value]) => `${name}=${value}`), 'auth=all']).toEqual(base.literals)
})
