import { expect, it } from 'vitest'
import { WriteRate } from '../../../src/replication/write-rate.js'
import { ManualClock } from '../delivery/manual-clock.js'

it('is high within the first window of a burst, and low again after a quiet one', () => {
  const clock = new ManualClock()
  const rate = new WriteRate(clock)
  const isHighAfter = (packets: number, everyMs: number) => {
    for (let left = packets; left > 0; left--, clock.advance(everyMs)) rate.count(clock.now())
    return rate.isHigh
  }
  expect(isHighAfter(100, 10)).toBe(false)
  expect(isHighAfter(11, 1)).toBe(true)
  expect(isHighAfter(1000, 5)).toBe(true)
  clock.advance(200)
  expect([rate.isHigh, clock.timers]).toEqual([false, 0])
})
