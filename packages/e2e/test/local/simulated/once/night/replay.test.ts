import { expect, it } from 'vitest'
import { runPrograms } from '../run.js'

it('a seed gives the same trace alone as after another seed', { timeout: 900_000 }, async ({ signal }) => {
  const [alone = ''] = (await runPrograms(['--seeds', '2', '--trace'], signal)).split('Covered:')
  const both = await runPrograms(['--seeds', '1-2', '--trace'], signal)
  expect(alone).toContain('the master gets')
  expect(both.includes(alone)).toBe(true)
})
