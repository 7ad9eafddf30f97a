import { expect, test } from 'vitest'
import { field } from '../field.js'

test('durable clients pass every event, with and without a cache', { timeout: 20 * 60_000 }, async (context) => {
  expect(await field(context, ['--client-options', '{"durable":true}'])).toMatch(/^PASSED/m)
})
