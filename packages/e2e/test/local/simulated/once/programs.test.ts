import { expect, it } from 'vitest'
import { rounds } from '../../../rounds.js'
import { runPrograms } from './run.js'

const SEEDS = rounds(3, 200)

const EXPECTED = [
  ...['NOREPLICAS', 'READONLY', 'OOM', 'BUSY', 'NOSCRIPT', 'leak check'],
  ...['plain', 'script', 'multi', 'alone'].map((route) => `route ${route}`),
  ...['in-doubt to queued', 'in-doubt to replied', 'sent to queued'],
]

it('exactly-once programs meet every refusal and route, and break no check', {
  timeout: SEEDS * 300_000,
}, async ({ signal }) => {
  const output = await runPrograms(['--seeds', `1-${SEEDS}`], signal)
  expect(output).toContain(`${SEEDS} of ${SEEDS} seeds passed`)
  expect(EXPECTED.filter((event) => !output.includes(event))).toEqual([])
})
