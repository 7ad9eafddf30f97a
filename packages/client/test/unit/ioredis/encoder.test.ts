import * as fc from 'fast-check'
import { Command } from 'ioredis'
import { expect, it } from 'vitest'
import { BinaryEncoding, encodeText } from '../../../src/ioredis/encoder.js'

it('encodes any text as ioredis does', async () => {
  const long = fc.integer({ min: 1020, max: 1028 }).map((length) => 'x'.repeat(length))
  const word = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom('', '\ud800', '\r\n'), long)
  const name = fc.oneof(
    fc.constantFrom('get', 'GET'),
    fc.string({ unit: 'binary', minLength: 1 }).map((text) => `x${text}`),
  )
  await fc.assert(
    fc.property(name, fc.array(word, { maxLength: 40, size: 'max' }), (command, args) => {
      expect(encodeText(command, args)).toBe(new Command(command, args).toWritable({}))
    }),
    { seed: 55, numRuns: 500 },
  )
})

it('encodes text and Buffers as ioredis does, and shares no memory with them', async () => {
  const binary = fc.uint8Array({ maxLength: 1100 }).map((bytes) => Buffer.from(bytes))
  const ascii = fc.string({ maxLength: 40, size: 'max' })
  const word = fc.oneof(binary, ascii, fc.string({ unit: 'binary' }), fc.constant('a\ud800'))
  await fc.assert(
    fc.property(fc.constantFrom('set', 'sét'), fc.array(word, { maxLength: 40, size: 'max' }), (name, args) => {
      const expected = Buffer.from(new Command(name, args).toWritable({}))
      const encoding = new BinaryEncoding({ name, args })
      for (const arg of args) if (typeof arg !== 'string') arg.fill(0)
      expect(encoding.bytes.equals(expected)).toBe(true)
      expect(new BinaryEncoding(encoding).bytes.equals(expected)).toBe(true)
    }),
    { seed: 55, numRuns: 300 },
  )
})
