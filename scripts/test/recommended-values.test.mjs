import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { root } from '../setup/paths.mjs'
import { DERIVED_CONFS, withSharedSettings } from '../shared-settings.mjs'

const read = (file) => readFileSync(join(root, file), 'utf8')

const BASE = 'packages/manifests/kustomize/base'

/** The settings of the manifests, by the names that Redis and Sentinel use. */
const installed = new Map([
  ...[...read(`${BASE}/defaults.conf`).matchAll(/^([a-z-]+) (.*)$/gm)].map(([, name, value]) => [name, value]),
  ['down-after-milliseconds', /down-after-ms=(\d+)/.exec(read(`${BASE}/kustomization.yaml`))[1]],
  ['failover-timeout', /failover-timeout-ms=(\d+)/.exec(read(`${BASE}/kustomization.yaml`))[1]],
])

const COMMAND = /(?:CONFIG SET|SENTINEL SET \S+) ([a-z-]+) (\w+)/g
const CONF_LINE = /^(?:sentinel )?([a-z-]+) (?:mymaster )?(\w+)$/gm

it('every command that doctor or the manual recommends sets the value that the manifests use', () => {
  const files = globSync(['packages/client/cli/doctor/**/*.ts', 'docs/*.md'], { cwd: root })
    // Its commands lift a setting for the time of an emergency.
    .filter((file) => !file.endsWith('runbook.md'))
  const recommended = files.flatMap((file) =>
    [...read(file).matchAll(COMMAND), ...read(file).matchAll(CONF_LINE)]
      .filter(([, name]) => installed.has(name))
      .map(([, name, value]) => ({ file, name, value })),
  )
  expect(recommended.length).toBeGreaterThan(8)
  expect(recommended.filter(({ name, value }) => value !== installed.get(name))).toEqual([])
})

it.each(DERIVED_CONFS)('%s has the sections of server/redis.conf; npm run chart writes them', (file) => {
  const text = readFileSync(file, 'utf8')
  const edited = text.replace('repl-timeout 20', 'repl-timeout 21')
  expect(edited).not.toBe(text)
  expect(withSharedSettings(edited)).toBe(text)
})
