import { expect, test } from 'vitest'
import { atNight } from '../../rounds.js'
import { explore } from './explore.js'

// The first eight have one class each; `npm run e2e -- explore` plays new ones.
const SEEDS = [25, 29, 32, 20406, 20533, 10000013, 20200081, 30000119].concat(
  atNight(35, 20445, 20470, 20491, 20572, 20573, 20594),
)

test('random schedules of faults: every loss is reported and within its window', { timeout: 360_000 }, async () => {
  const output = await explore('--seeds', SEEDS.join(), '--jobs', '2')
  expect(output).toContain(`${SEEDS.length} of ${SEEDS.length} schedules passed`)
  expect(output).toMatch(/the lease's bound applied in [1-9]/)
})
