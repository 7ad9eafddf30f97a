import { expect, test } from 'vitest'
import { clientLane } from '../../../src/reports/html/client-lane.js'

const slice = (at: number, acknowledged: number, failed = 0, lost = 0) => ({
  at,
  acknowledged,
  failed,
  lost,
  slowestMs: null,
})

test('a client writes, waits, gets errors, and goes astray where most of what it writes is lost', () => {
  const slices = [slice(0, 9), slice(1, 8, 1, 1), slice(2, 0), slice(3, 0, 5), slice(4, 5, 0, 5), slice(5, 9)]
  expect(clientLane(slices, 6).map(({ doing, at, until }) => [doing, at, until])).toEqual([
    ['writes', 0, 2],
    ['waits', 2, 3],
    ['fails', 3, 4],
    ['astray', 4, 5],
    ['writes', 5, 6],
  ])
})

test('a pause between two answers is no wait', () => {
  const slices = [
    slice(0, 1),
    slice(0.05, 0),
    slice(0.1, 1),
    slice(0.15, 0),
    slice(0.2, 0),
    slice(0.25, 0),
    slice(0.3, 0),
  ]
  expect(clientLane(slices, 0.4).map(({ doing, at }) => [doing, at])).toEqual([
    ['writes', 0],
    ['waits', 0.15],
  ])
})
