import { expect, test } from 'vitest'
import { DOWN_AFTER_MS } from '../../../../src/suites/scenarios/catalogue/budgets.js'
import { KIND_SCENARIOS } from '../../../../src/suites/scenarios/catalogue/kind.js'
import { KIND_CORE, kindScenariosNamed } from '../../../../src/suites/scenarios/catalogue/sets.js'

test('each scenario on Kubernetes has a name of its own', () => {
  expect(new Set(KIND_SCENARIOS.map(({ name }) => name)).size).toBe(KIND_SCENARIOS.length)
})

test('they are found by their names, and by those of the sets', () => {
  expect(kindScenariosNamed(['core'])).toHaveLength(KIND_CORE.length)
  expect(kindScenariosNamed(['all'])).toEqual(KIND_SCENARIOS)
  expect(() => kindScenariosNamed(['short-freeze'])).toThrow(/Unknown scenario short-freeze/)
})

test('the time that a client has grows with what the sentinels wait for', () => {
  const [crash] = kindScenariosNamed(['master-killed'])
  const within = (downAfterMs: number): number => crash?.expected(downAfterMs).maxGapMs ?? 0
  expect(within(DOWN_AFTER_MS + 4_000)).toBe(within(DOWN_AFTER_MS) + 4_000)
})
