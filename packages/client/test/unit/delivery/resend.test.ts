import { expect, it } from 'vitest'
import { ruleFor, saidOf } from '../../../src/delivery/fate.js'
import type { DeliveryOptions } from '../../../src/delivery/options.js'
import type { Sendable } from '../../../src/ioredis/command.js'
import type { Resend } from '../../../src/options/types.js'

const INCR = { name: 'INCR', args: ['a'] }

const ask = async (ofClient: Resend, ofCommand?: Resend, autoResendUnfulfilledCommands = true) => {
  const errors: Error[] = []
  const redis = {
    options: { autoResendUnfulfilledCommands },
    emitError: (error: Error) => errors.push(error),
  }
  const options = { redis, resend: ofClient } as unknown as DeliveryOptions
  const command = { ...INCR, ...(ofCommand && { resend: ofCommand }) } as unknown as Sendable
  const said = saidOf(ruleFor(command, options), INCR)
  await new Promise(process.nextTick)
  return { said, errors: errors.map(({ message }) => message) }
}

it("a command's own rule goes before the client's, and neither before ioredis' option that forbids all of it", async () => {
  expect(await ask('none', 'all')).toEqual({ said: true, errors: [] })
  expect(await ask('all', 'none')).toEqual({ said: false, errors: [] })
  expect(await ask('all', 'all', false)).toEqual({ said: false, errors: [] })
})

it.each<[string, unknown, string]>([
  [
    'throws',
    () => {
      throw new Error('no idea')
    },
    'no idea',
  ],
  ['answers something else', () => true, "expected 'again' or 'reject', got true"],
])('a function that %s has its command rejected, and the client tells it', async (_, rule, reason) => {
  expect(await ask(rule as Resend)).toEqual({
    said: false,
    errors: [`the resend function failed for incr, so the command was not retried: ${reason}`],
  })
})
