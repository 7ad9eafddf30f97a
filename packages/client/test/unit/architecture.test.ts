import { globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { architectureOf, circlesIn } from '../../../../scripts/test/layers.mjs'

const packageAt = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url))

const textOf = (file: string): string => readFileSync(packageAt(`src/${file}`), 'utf8')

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

it('has no file that imports itself by way of others, not even for a type', () => {
  expect(circlesIn(imports)).toEqual([])
})

it('has every file that the page names on its ways', () => {
  const named = [...page.matchAll(/`([\w-]+\/[\w-]+\.ts)`/g)].map(([, file]) => file as string)
  expect(named.length).toBeGreaterThan(30)
  expect(named.filter((file) => !sources.includes(file))).toEqual([])
})

it('has what the drawings name, in the folder or file beside it', () => {
  const drawn = [...page.matchAll(/^```text\n(.*?)^```/gms)].flatMap(([, drawing = '']) => [
    ...drawing.matchAll(/(\w+)(?:\.(\w+))?(?:\(\))? +(\w+\/(?:[\w-]+\.ts)?|[\w-]+\.ts) /g),
  ])
  const missing = drawn.filter(([, name, method, place = '']) => {
    const declared = new RegExp(`^export (?:class|const|function) ${name}\\b`, 'm')
    const home = sources.find((file) => file.startsWith(place) && declared.test(textOf(file)))
    if (home === undefined) return true
    return method !== undefined && !new RegExp(`^  (?:override )?${method}\\(`, 'm').test(textOf(home))
  })
  expect(drawn.length).toBeGreaterThanOrEqual(12)
  expect(missing.map(([words]) => words)).toEqual([])
})

it('has every file that the README of a source folder names', () => {
  const named = globSync('*/README.md', { cwd: packageAt('src') }).flatMap((readme) =>
    [...textOf(readme).matchAll(/`([\w/-]+\.ts)`/g)].map(([, file = '']) => [file, join(dirname(readme), file)]),
  )
  expect(named.length).toBeGreaterThan(30)
  expect(named.filter((paths) => !paths.some((path) => sources.includes(path)))).toEqual([])
})

it('takes the time from base/clock.ts alone', () => {
  const time = /(?<![.`\w])(?:Date\.now|performance\.now|setTimeout|setInterval)\((?!ms: )/
  const tells = (file: string): boolean => time.test(textOf(file))
  expect(sources.filter(tells)).toEqual(['base/clock.ts'])
})
