import { expect, it } from 'vitest'
import { architectureOf, circlesIn } from '../../../../scripts/test/layers.mjs'

const { layers, sources, imports, levelOf, upwards } = architectureOf('e2e')

it('has a place among the layers for every file', () => {
  expect(sources.length).toBeGreaterThan(200)
  expect(sources.filter((file) => levelOf(file) === -1)).toEqual([])
})

// Two folders in one row could use each other.
it('has a row for each folder and file at the top, and for nothing else', () => {
  const tops = new Set(sources.map((file) => file.split('/')[0]))
  expect(layers.map((names) => names.join(', ')).sort()).toEqual([...tops].sort())
})

it('imports nothing from a later layer', () => {
  expect(imports.length).toBeGreaterThan(500)
  expect(upwards(imports)).toEqual([])
})

it.each(['drivers/local/start.ts', 'index.ts'])('would notice traffic that imports %s', (to) => {
  const wrong = { from: 'traffic/writers.ts', to }
  expect(upwards([...imports, wrong])).toEqual([wrong])
})

it('has no file that imports itself by way of others, not even for a type', () => {
  expect(imports.filter(({ to }) => !sources.includes(to))).toEqual([])
  expect(circlesIn(imports)).toEqual([])
})

it('would notice one that does', () => {
  const wrong = { from: 'explore/judge/hearing.ts', to: 'explore/judge/loss.ts' }
  expect(circlesIn([...imports, wrong])).toContainEqual(expect.stringContaining(`${wrong.from} > ${wrong.to}`))
})
