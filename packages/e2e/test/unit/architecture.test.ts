import { expect, it } from 'vitest'
import { architectureOf, circlesIn } from '../../../../scripts/test/layers.mjs'
import { NOT_IN_PODS } from '../../src/clusters/kind/agent/image.js'

const { layers, sources, imports } = architectureOf('e2e')

// A subfolder with a row of its own comes after its parent.
const levelOf = (file: string) => layers.findLastIndex(([name]) => `${file}/`.startsWith(`${name}/`))
const upwards = (all: typeof imports) => all.filter(({ from, to }) => levelOf(to) > levelOf(from))

const suiteOf = (file: string) => /^suites\/([^/]+)/.exec(file)?.[1]
const betweenSuites = (all: typeof imports) =>
  all.filter(({ from, to }) => suiteOf(from) && suiteOf(to) && suiteOf(from) !== suiteOf(to))

it('has a place among the layers for every file', () => {
  expect(sources.length).toBeGreaterThan(200)
  expect(sources.filter((file) => levelOf(file) === -1)).toEqual([])
})

// Two folders in one row could use each other.
it('has a row for each folder and file at the top, and for nothing else', () => {
  const tops = new Set(sources.map((file) => file.split('/')[0]))
  expect(layers.map((names) => names.join(', ')).sort()).toEqual([...tops, 'clusters/kind'].sort())
})

it('imports nothing from a later layer', () => {
  expect(imports.length).toBeGreaterThan(500)
  expect(upwards(imports)).toEqual([])
})

it.each(['clusters/kind/start.ts', 'index.ts'])('would notice traffic that imports %s', (to) => {
  const wrong = { from: 'workloads/writers/writers.ts', to }
  expect(upwards([...imports, wrong])).toEqual([wrong])
})

it('has no file that imports itself by way of others, not even for a type', () => {
  expect(imports.filter(({ to }) => !sources.includes(to))).toEqual([])
  expect(circlesIn(imports)).toEqual([])
})

it('would notice one that does', () => {
  const wrong = { from: 'checks/mixed/notifications.ts', to: 'checks/mixed/diagnosis/explainer.ts' }
  expect(circlesIn([...imports, wrong])).toContainEqual(expect.stringContaining(`${wrong.from} > ${wrong.to}`))
})

it('has four suites, none of which imports another', () => {
  expect(new Set(sources.flatMap((file) => suiteOf(file) ?? []))).toEqual(
    new Set(['differential', 'explore', 'field', 'scenarios']),
  )
  expect(betweenSuites(imports)).toEqual([])
})

it('would notice a suite that imports another', () => {
  const wrong = { from: 'suites/field/field.ts', to: 'suites/explore/options.ts' }
  expect(betweenSuites([...imports, wrong])).toEqual([wrong])
})

it('puts every file that a pod imports into the pod image', () => {
  const needed = new Set(['clusters/kind/in-pod/main.ts', 'clusters/kind/in-pod/relay.ts', 'clients/program/main.ts'])
  for (const file of needed) for (const { from, to } of imports) if (from === file) needed.add(to)
  expect(sources).toEqual(expect.arrayContaining([...needed]))
  expect([...needed].filter((file) => NOT_IN_PODS.test(`dist/${file}`))).toEqual([])
})
