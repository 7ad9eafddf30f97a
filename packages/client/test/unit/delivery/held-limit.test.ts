import { expect, it } from 'vitest'
import { deliver, resultsOf } from './deliver.js'

it.each([
  ['commands', { maxHeldCommands: 3 }],
  ['bytes', { maxHeldBytes: 102 }],
])('the writes behind a stalled one and those in the gate share one limit on %s', async (_, failover) => {
  const client = deliver({ failover, policy: { heldSize: () => ({ commands: 2, bytes: 100 }) } })
  client.fence()
  const [, excess] = client.issue('set a 1', 'set b 1')
  expect(await resultsOf([excess as never])).toEqual(['HELD_TOO_MUCH'])
  client.fence(false)
  expect(client.written()).toEqual(['set a 1'])
})
