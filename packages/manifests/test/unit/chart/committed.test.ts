import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { chart } from '../../../src/chart/chart.js'
import { readFolder } from '../../../src/render/manifests-folder.js'
import { CHART } from './helm.js'

it('charts/switchmaster is what the generator writes from the current source', { timeout: 180_000 }, () => {
  const { version } = JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'))
  const [generated, committed] = [chart(version), readFolder(CHART)]
  const paths = new Set([...generated.keys(), ...committed.keys()])
  const stale = [...paths].filter((path) => generated.get(path) !== committed.get(path))
  expect(stale, 'The committed chart is stale. Run `npm run chart` and commit the result.').toEqual([])
})
