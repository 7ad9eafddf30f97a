import { expect, test } from 'vitest'
import { field } from './field.js'

test('the client passes a short field test', { timeout: 300_000 }, async (context) => {
  // The default lease needs answers within 100 ms, which a shared machine does not promise. The long test uses it.
  const options = ['--client-options', '{"failover":{"leaseMs":2000}}', '--seed', '1']
  const output = await field(context, ['--events', 'large-value,failover,dead-name,silent-proxy', ...options])
  expect(output).toMatch(/^\d+ full resyncs/m)
  expect(output).toMatch(/^PASSED/m)
})
