import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { architectureOf } from '../../../../scripts/test/layers.mjs'

const packageAt = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url))

const { page, sources, imports, levelOf, upwards } = architectureOf('client')

it('has a place among the layers for every file', () => {
  expect(sources.length).toBeGreaterThan(100)
  expect(sources.filter((file) => levelOf(file) === -1)).toEqual([])
})

it('imports nothing from a layer above', () => {
  expect(imports.length).toBeGreaterThan(500)
  expect(upwards(imports)).toEqual([])
})

it('would notice one that does', () => {
  const wrong = { from: 'topology/observe.ts', to: 'delivery/gate.js' }
  expect(upwards([...imports, wrong])).toEqual([wrong])
})

it('has every file that the page names on its ways', () => {
  const named = [...page.matchAll(/`([\w-]+\/[\w-]+\.ts)`/g)].map(([, file]) => file as string)
  expect(named.length).toBeGreaterThan(30)
  expect(named.filter((file) => !sources.includes(file))).toEqual([])
})

// The command line tells the time of day, and of the servers.
it('takes the time from base/clock.ts alone', () => {
  const time = /(?<![.`\w])(?:Date\.now|performance\.now|setTimeout|setInterval)\((?!ms: )/
  const tells = (file: string): boolean => time.test(readFileSync(packageAt(`src/${file}`), 'utf8'))
  expect(sources.filter((file) => !file.startsWith('cli/') && tells(file))).toEqual(['base/clock.ts'])
})
