import { expect, test } from 'vitest'
import { twoMasters } from '../../../../src/checks/writers/two-masters.js'
import { sample } from '../../samples.js'

const every50 = (from: number, to: number) => Array.from({ length: (to - from) / 50 }, (_, index) => from + index * 50)

test('one master after another is no split brain', () => {
  const samples = [
    ...every50(0, 1_000).map((at) => sample('redis-0', at)),
    ...every50(0, 2_400).map((at) => sample('redis-1', at, 'slave')),
    ...every50(2_400, 4_000).map((at) => sample('redis-1', at)),
  ]
  expect(twoMasters(samples)).toBe(0)
})

test('an old master that nobody has told is one, for as long as it says so', () => {
  const samples = [
    ...every50(0, 3_000).map((at) => sample('redis-0', at)),
    ...every50(3_000, 4_000).map((at) => sample('redis-0', at, 'slave')),
    ...every50(1_000, 4_000).map((at) => sample('redis-1', at)),
  ]
  expect(twoMasters(samples)).toBe(1_950)
})
