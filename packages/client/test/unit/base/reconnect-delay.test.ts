import { expect, it } from 'vitest'
import { backoffMs, reconnectDelay } from '../../../src/base/reconnect-delay.js'

it('doubles the delay up to its limit, however many attempts have failed', () => {
  const delays = [0, 1, 2, 4, 5, 31, 5000].map((attempt) => backoffMs({ firstMs: 2, maxMs: 50 }, attempt))
  expect(delays).toEqual([2, 4, 8, 32, 50, 50, 50])
})

it('makes half of a reconnect delay random', () => {
  expect([0, 0.5, 1].map((random) => reconnectDelay('sentinel', 1, random))).toEqual([100, 150, 200])
  expect(reconnectDelay('pooled', 5000, 1)).toBe(2000)
})
