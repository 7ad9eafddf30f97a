import { expect, test } from 'vitest'
import { replicaLag } from '../../../../src/checks/writers/replica-lag.js'
import { sample } from '../../samples.js'

const every50 = (from: number, to: number) => Array.from({ length: (to - from) / 50 }, (_, index) => from + index * 50)

test('a replica that keeps up has no lag', () => {
  const samples = every50(0, 1_000).flatMap((at) => [sample('redis-0', at), sample('redis-1', at, 'slave')])
  expect(replicaLag(samples)).toBe(0)
})

test('one that is cut off grows older, by what its master had meanwhile', () => {
  const samples = every50(0, 1_000).flatMap((at) => [
    sample('redis-0', at),
    { ...sample('redis-1', at, 'slave'), offset: Math.min(at, 400) },
  ])
  // At 950 it has what the master had at 400; at 450 the master was seen with more.
  expect(replicaLag(samples)).toBe(949 - 450)
})

test('another history is no measure', () => {
  const samples = [sample('redis-0', 500), { ...sample('redis-1', 900, 'slave'), offset: 0, replid: 'b' }]
  expect(replicaLag(samples)).toBe(0)
})
