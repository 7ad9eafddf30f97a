import { describe, expect, it } from 'vitest'
import { FAULTS } from '../local/differential/night/faults.js'
import { RELAY_DEFECTS } from '../local/differential/night/relay-defects.js'
import { plantedFiles } from '../local/explore/planted/copy.js'
import { DEFECTS } from '../local/explore/planted/defects.js'
import { PLANNED_DEFECTS } from '../local/explore/planted/plans.js'
import { FIELD_DEFECTS } from '../local/field/night/defects.js'
import { SIMULATED_DEFECTS } from '../local/simulated/night/defects.js'
import { PLANNED_SIMULATED_DEFECTS } from '../local/simulated/night/plans.js'

// The tests that plant these run only at night, so a change to the client would otherwise break them unnoticed.
describe.each([
  ['explore/planted/defects.ts', DEFECTS],
  ['explore/planted/plans.ts', PLANNED_DEFECTS],
  ['differential/night/faults.ts', FAULTS],
  ['differential/night/relay-defects.ts', RELAY_DEFECTS],
  ['field/night/defects.ts', FIELD_DEFECTS],
  ['simulated/night/defects.ts', SIMULATED_DEFECTS],
  ['simulated/night/plans.ts', PLANNED_SIMULATED_DEFECTS],
])('a defect in %s finds its target', (_, defects) => {
  for (const defect of defects) {
    it(defect.name, async () => {
      expect((await plantedFiles(defect)).size).toBeGreaterThan(0)
    })
  }
})

it.each([
  ['is gone', 'index.js', 'no such text', /0 times instead of once/],
  ['is ambiguous', 'index.js', 'exports', /[1-9]\d* times instead of once/],
  ['has no source file', 'no-such-file.js', 'exports', /no source file/],
])('a defect whose target %s is refused', async (_, file, replace, message) => {
  await expect(plantedFiles({ changes: [{ file, replace, by: '' }] })).rejects.toThrow(message)
})
