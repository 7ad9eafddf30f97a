import { expect, test } from 'vitest'
import { explore } from './explore.js'

// These cover all eight classes; `npm run e2e -- explore` plays new ones.
const SEEDS = '25,29,32,35,20406,20445,20470,20491,20533,20572,20573,20594,10000013,20200081,30000119'

test('random schedules of faults: every loss is reported and within its window', { timeout: 360_000 }, async () => {
  const output = await explore('--seeds', SEEDS, '--jobs', '2')
  expect(output).toContain('15 of 15 schedules passed')
  expect(output).toMatch(/the lease's bound applied in [1-9]/)
})
