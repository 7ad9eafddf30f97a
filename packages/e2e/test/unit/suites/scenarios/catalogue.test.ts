import { expect, test } from 'vitest'
import { SCENARIOS } from '../../../../src/suites/scenarios/catalogue/local.js'
import { CORE, scenariosNamed } from '../../../../src/suites/scenarios/catalogue/sets.js'

test('each scenario has a name of its own and is over after its last fault has begun', () => {
  expect(new Set(SCENARIOS.map(({ name }) => name)).size).toBe(SCENARIOS.length)
  for (const { steps, lastsMs } of SCENARIOS) for (const { atMs } of steps) expect(atMs).toBeLessThan(lastsMs)
})

test('they are found by their names, and by those of the sets', () => {
  expect(scenariosNamed(['core']).map(({ name }) => name)).toEqual(expect.arrayContaining([...CORE]))
  expect(scenariosNamed(['core'])).toHaveLength(CORE.length)
  expect(scenariosNamed(['all', 'no-fault'])).toEqual(SCENARIOS)
  expect(() => scenariosNamed(['master-kiled'])).toThrow(/Unknown scenario master-kiled/)
})
