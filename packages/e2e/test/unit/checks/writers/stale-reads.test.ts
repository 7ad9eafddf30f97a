import { expect, test } from 'vitest'
import { staleReads } from '../../../../src/checks/writers/stale-reads.js'
import { evidence, ok } from '../../evidence.js'

const written = evidence([ok('0-0', 10), ok('0-1', 20), ok('0-2', 30)], ['0-0', '0-2'])
const reading = (...reads: readonly (readonly [tInvoke: number, count: number])[]) => ({
  ...written,
  history: { ...written.history, reads: reads.map(([tInvoke, count]) => ({ tInvoke, tDone: tInvoke + 1, count })) },
})

test('a read that finds what was acknowledged before it is right, whatever else it finds', () => {
  expect(staleReads(reading([5, 0], [15, 1], [35, 3]))).toBe(0)
})

test('a write that is lost later need not be found', () => {
  expect(staleReads(reading([25, 1]))).toBe(0)
})

test('a read that lacks a write that is still there is stale', () => {
  expect(staleReads(reading([15, 0], [35, 1], [36, 2]))).toBe(2)
})
