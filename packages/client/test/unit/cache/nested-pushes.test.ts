import fc from 'fast-check'
import { expect, it } from 'vitest'
import { PushHoister } from '../../../src/cache/nested-pushes.js'

const blob = (text: string): string => `$${Buffer.byteLength(text)}\r\n${text}\r\n`
const invalidation = (key: string | null): string =>
  `>2\r\n${blob('invalidate')}${key === null ? '_\r\n' : `*1\r\n${blob(key)}`}`

const text = fc.constantFrom('', 'k', 'é', '>2\r\n', '\n*3\r\n')
const pushes = fc.array(fc.option(text).map(invalidation), { maxLength: 2 })

/** A value as Redis 6.2 sends it, without its invalidations, and those invalidations. */
type Value = readonly [sent: string, clean: string, pushes: string]

const aggregate = (header: string, parts: ReadonlyArray<readonly [string[], Value]>): Value => [
  header + parts.map(([before, [sent]]) => before.join('') + sent).join(''),
  header + parts.map(([, [, clean]]) => clean).join(''),
  parts.map(([before, [, , inner]]) => before.join('') + inner).join(''),
]

const { value } = fc.letrec<{ value: Value }>((tie) => {
  const parts = fc.array(fc.tuple(pushes, tie('value')), { maxLength: 3 })
  const scalar = fc.oneof(
    text.map(blob),
    fc.constantFrom('_\r\n', ':12\r\n', '+OK\r\n', '-ERR 2\r\n', '$-1\r\n', '*-1\r\n'),
  )
  return {
    value: fc.oneof(
      { maxDepth: 3 },
      scalar.map((one): Value => [one, one, '']),
      parts.map((all) => aggregate(`*${all.length}\r\n`, all)),
      parts.map((all) => aggregate(`%${all.length}\r\n`, [...all, ...all])),
    ),
  }
})

it('moves invalidations behind their reply and changes nothing else, however the bytes are split', () => {
  const frame = fc.oneof(
    value,
    text.map((key): Value => [invalidation(key), invalidation(key), '']),
  )
  fc.assert(
    fc.property(fc.array(frame, { maxLength: 4 }), fc.integer({ min: 1, max: 40 }), (frames, size) => {
      const input = Buffer.from(frames.map(([sent]) => sent).join(''))
      const hoister = new PushHoister()
      const output: Buffer[] = []
      for (let at = 0; at < input.length; at += size) output.push(hoister.take(input.subarray(at, at + size)))
      expect(Buffer.concat(output).toString()).toBe(frames.map(([, clean, moved]) => clean + moved).join(''))
    }),
    { numRuns: 300 },
  )
})
