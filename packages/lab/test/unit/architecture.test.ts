import { dirname } from 'node:path'
import { expect, it } from 'vitest'
import { circlesIn, type Import, importsOf } from '../../../../scripts/test/layers.mjs'

const { sources, imports } = importsOf('lab')

it('has no import cycle between files, not even for a type', () => {
  expect(imports.filter(({ to }) => !sources.includes(to))).toEqual([])
  expect(circlesIn(imports)).toEqual([])
})

it('detects a planted cycle between files', () => {
  const planted = { from: 'bench/local/speed/workloads.ts', to: 'bench/local/speed/drivers.ts' }
  expect(circlesIn([...imports, planted])).not.toEqual([])
})

const betweenFolders = (all: readonly Import[]): readonly Import[] =>
  all.map(({ from, to }) => ({ from: dirname(from), to: dirname(to) })).filter(({ from, to }) => from !== to)

it('has no import cycle between folders', () => {
  expect(circlesIn(betweenFolders(imports))).toEqual([])
})

it('detects a planted cycle between folders', () => {
  const planted = { from: 'bench/local/measuring/closed-loop.ts', to: 'bench/local/speed/workloads.ts' }
  expect(circlesIn(betweenFolders([...imports, planted]))).not.toEqual([])
})
