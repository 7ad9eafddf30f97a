import { expect, test } from 'vitest'
import { startLocal } from '../../../src/index.js'
import { typed } from '../typed.js'

test('doctor finds no setting to change on the recommended servers', async () => {
  await using cluster = await startLocal({ recommended: true })
  const { stdout } = typed('switchmaster doctor --json', { env: cluster.env })
  expect(JSON.parse(stdout).findings).toEqual([])
})
