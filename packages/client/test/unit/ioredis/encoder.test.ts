import fc from 'fast-check'
import { Command } from 'ioredis'
import { expect, it } from 'vitest'
import { encodeText } from '../../../src/ioredis/encoder.js'

it('encodes any text as ioredis does', () => {
  const long = fc.integer({ min: 1020, max: 1028 }).map((length) => 'x'.repeat(length))
  const word = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom('', '\ud800', '\r\n'), long)
  const name = fc.oneof(
    fc.constantFrom('get', 'GET'),
    fc.string({ unit: 'binary', minLength: 1 }).map((text) => `x${text}`),
  )
  fc.assert(
    fc.property(name, fc.array(word, { maxLength: 40, size: 'max' }), (command, args) => {
      expect(encodeText(command, args)).toBe(new Command(command, args).toWritable({}))
    }),
    { seed: 55, numRuns: 500 },
  )
})
