import { expect, it } from 'vitest'
import { circlesIn, importsOf } from '../../../../scripts/test/layers.mjs'

const { sources, imports } = importsOf('manifests')

it('has no import cycle between files, not even for a type', () => {
  expect(imports.filter(({ to }) => !sources.includes(to))).toEqual([])
  expect(circlesIn(imports)).toEqual([])
})

it('detects a planted cycle between files', () => {
  const planted = { from: 'chart/chart-value.ts', to: 'chart/values.ts' }
  expect(circlesIn([...imports, planted])).not.toEqual([])
})
