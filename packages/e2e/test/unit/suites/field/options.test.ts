import { expect, it } from 'vitest'
import { readOptions } from '../../../../src/suites/field/options.js'
import { EVENT_NAMES, eventAt, eventsFor } from '../../../../src/suites/field/plan.js'
import { judgedOptions } from '../../../../src/suites/field/run/folder.js'

it.each([
  [['--network', 'far'], /--network to be one of near, distant/],
  [['--events', 'crash,flood'], /--events to be one of .* got flood/],
  [['--client-options', '[]'], /JSON object/],
  [['--client-options', '{durable}'], /--client-options/],
  [['--minutes', '0'], /whole number/],
])('%j is refused', (args, message) => {
  expect(() => readOptions(args)).toThrow(message)
})

it("the judge learns what the client's options imply", () => {
  const { clientOptions = {} } = readOptions(['--client-options', '{"durable":{"replicas":"all"}}']) ?? {}
  expect(judgedOptions(clientOptions)).toMatchObject({
    resend: 'once',
    durable: { replicas: 'all', timeoutMs: 30_000 },
  })
  expect(judgedOptions({})).toMatchObject({ resend: 'safe' })
})

it('each pass has every event once, in an order that the seed decides', () => {
  const pass = (seed: number, index: number): string[] =>
    EVENT_NAMES.map((_, round) => eventAt(EVENT_NAMES, seed, index * EVENT_NAMES.length + round))
  expect(pass(1, 1).toSorted()).toEqual(EVENT_NAMES.toSorted())
  expect(pass(1, 0)).toEqual(pass(1, 0))
  expect(pass(1, 0)).not.toEqual(pass(1, 1))
  expect(pass(1, 0)).not.toEqual(pass(2, 0))
})

it.each([
  ['Redis server v=8.8.0', false],
  ['Valkey server v=8.1.0', false],
  ['Valkey server v=9.1.0', true],
])('%s has a coordinated failover: %s', (version, has) => {
  expect(eventsFor(version).includes('coordinated-failover')).toBe(has)
})
