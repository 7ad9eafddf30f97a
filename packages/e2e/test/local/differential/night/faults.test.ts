import { expect, test } from 'vitest'
import { runDifferential } from '../run.js'

test('with durable: true, programs notice no fault', { timeout: 15 * 60_000 }, async ({ signal }) => {
  const { code, output } = await runDifferential(['--mode', 'faults', '--seeds', '2001-2100', '--no-shrink'], signal)
  expect(output).toContain('100 of 100 seeds equal')
  expect(code).toBe(0)
})

test('with combined options, they notice none either', { timeout: 15 * 60_000 }, async ({ signal }) => {
  const args = ['--mode', 'combined-faults', '--seeds', '2001-2100', '--no-shrink']
  const { code, output } = await runDifferential(args, signal)
  expect(output).toContain('100 of 100 seeds equal')
  expect(code).toBe(0)
})
