import { expect, test } from 'vitest'
import { atNight } from '../../rounds.js'
import { field } from './field.js'

const EVENTS = ['large-value', 'failover', ...atNight('dead-name', 'silent-proxy')]

test('the client passes a short field test', { timeout: 300_000 }, async (context) => {
  const output = await field(context, ['--events', EVENTS.join(), '--seed', '1'])
  expect(output).toMatch(/^\d+ full resyncs/m)
  expect(output).toMatch(/^PASSED/m)
})
