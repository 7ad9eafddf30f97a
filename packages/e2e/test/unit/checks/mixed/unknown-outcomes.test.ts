import { expect, test } from 'vitest'
import { unknownOutcomes } from '../../../../src/checks/mixed/unknown-outcomes.js'
import { call, rejected, schedule } from './schedule.js'

test.each([
  [400, 'unknown', []],
  [401, 'unknown', ['the 2 writes of 301 ms have an unknown outcome']],
  [900, 'not-executed', []],
] as const)('an unknown write at 100 and one at %d that is %s give %j', (at, outcome, expected) => {
  const calls = [call(1, 'burst', 100, rejected(1000, 'unknown')), call(2, 'burst', at, rejected(1000, outcome))]
  expect(
    unknownOutcomes(schedule({ class: 'single', calls: calls.map((each) => ({ ...each, key: 'arrivals' })) })),
  ).toEqual(expected)
})
