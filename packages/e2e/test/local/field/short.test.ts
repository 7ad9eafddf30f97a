import { expect, test } from 'vitest'
import { field } from './field.js'

test('the client passes a short field test', { timeout: 300_000 }, async (context) => {
  const output = await field(context, ['--events', 'large-value,failover,dead-name,silent-proxy', '--seed', '1'])
  expect(output).toMatch(/^\d+ full resyncs/m)
  expect(output).toMatch(/^PASSED/m)
})
