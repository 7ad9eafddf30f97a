import { expect, test } from 'vitest'
import { field } from '../field.js'

test('the client passes every event on a distant network', { timeout: 20 * 60_000 }, async (context) => {
  expect(await field(context, ['--network', 'distant'])).toMatch(/^PASSED/m)
})
