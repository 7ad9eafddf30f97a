import { expect, it } from 'vitest'
import { plantedText } from './topology-model/defects/shells/copy.js'
import { DEFECTS } from './topology-model/defects/shells/defects.js'

it.each(DEFECTS)("the topology model's defect finds its target: $name", async (defect) => {
  await expect(plantedText(defect)).resolves.toContain(defect.by)
})

it.each([
  ['is gone', 'no such text', /0 times instead of once/],
  ['is ambiguous', 'export', /[1-9]\d* times instead of once/],
])('a defect whose target %s is refused', async (name, replace, message) => {
  await expect(plantedText({ name, breaks: [], file: 'index.ts', replace, by: '' })).rejects.toThrow(message)
})
