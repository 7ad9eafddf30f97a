import { expect, it } from 'vitest'
import { describePrecision, type Judged } from '../../../../src/explore/judge/precision.js'

const judged = (kind: Judged['class'], lost: number, atLeast: number, atMost: number): Judged => ({
  class: kind,
  figures: { lost, reported: { atLeast, atMost } },
})

it('the summary has the shares of needless reports and of precise ones', () => {
  const schedules = [
    judged('healthy', 0, 0, 0),
    judged('planned', 0, 0, 9),
    judged('lossy', 10, 5, 20),
    judged('lossy', 10, 4, 20),
  ]
  expect(describePrecision(schedules)).toEqual([
    '1 of 3 schedules with a report lost nothing (33%)',
    '1 of 2 healthy or planned schedules had a report (50%)',
    '1 of 2 schedules with a loss had an atLeast of half of it or more (50%)',
  ])
  expect(describePrecision([judged('crash', 0, 0, 0)])).toEqual([])
})
