import { expect, test } from 'vitest'
import { COMBINATIONS } from '../../../../src/suites/differential/harm/draw.js'
import { runDifferential } from '../run.js'

test('the client does no harm with any habit, layout and user', { timeout: 60 * 60_000 }, async ({ signal }) => {
  const { code, output } = await runDifferential(
    ['--mode', 'harm', '--seeds', `1-${COMBINATIONS}`, '--no-shrink'],
    signal,
  )
  expect(output).toContain(`${COMBINATIONS} of ${COMBINATIONS} seeds equal`)
  expect(code).toBe(0)
})
