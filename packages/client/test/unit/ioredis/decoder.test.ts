import * as fc from 'fast-check'
import { Redis as IORedis, ReplyError } from 'ioredis'
import DataHandler from 'ioredis/built/DataHandler.js'
import { convertBufferToString } from 'ioredis/built/utils/index.js'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { Decoder, MAX_DEPTH } from '../../../src/ioredis/decoder.js'

// The wire is written as Latin-1, so that a character is a byte.
const utf8 = (text) => Buffer.from(text).toString('latin1')
const bulk = (type) => (text) => `${type}${text.length}\r\n${text}\r\n`
const line = (type) => (text) => `${type}${text}\r\n`
const aggregate = (type, elements, perEntry = 1) => `${type}${elements.length / perEntry}\r\n${elements.join('')}`

const bytes = fc.oneof(
  fc.uint8Array({ maxLength: 40 }).map((array) => Buffer.from(array).toString('latin1')),
  fc.string({ unit: 'grapheme', maxLength: 20 }).map(utf8),
  fc.string({ maxLength: 40, size: 'max' }),
  fc.constantFrom('', 'OK', 'QUEUED', '\r\n', '>2\r\n', '__proto__', 'constructor', 'toString'),
)
const words = bytes.map((text) => text.replaceAll('\r', ''))
const integers = fc.oneof(fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n }), fc.integer(), fc.constantFrom('+7', '-0'))

const RESP2 = [
  words.map(line('+')),
  words.map(line('-')),
  integers.map(line(':')),
  bytes.map(bulk('$')),
  fc.constantFrom('$-1\r\n', '*-1\r\n'),
]
const RESP3 = [
  ...RESP2,
  fc.constantFrom('_\r\n', '#t\r\n', '#f\r\n'),
  fc.oneof(fc.double({ noNaN: true, noDefaultInfinity: true }), fc.constantFrom('inf', '-inf', 'nan')).map(line(',')),
  fc.bigInt().map(line('(')),
  bytes.map(bulk('!')),
  bytes.map((text) => bulk('=')(`txt:${text}`)),
]

const framesOf = (protocol) => {
  const { value, list } = fc.letrec((tie) => {
    const key = fc.oneof(bytes.map(bulk('$')), words.map(line('+')), fc.integer().map(line(':')))
    const entries = fc.array(fc.tuple(key, tie('value')), { maxLength: 3 }).map((pairs) => pairs.flat())
    const resp3 = [
      tie('list').map((elements) => aggregate('~', elements)),
      entries.map((elements) => aggregate('%', elements, 2)),
      fc.tuple(entries, tie('value')).map(([elements, next]) => aggregate('|', elements, 2) + next),
    ]
    return {
      list: fc.array(tie('value'), { maxLength: 4 }),
      value: fc.oneof(
        { maxDepth: 3 },
        fc.oneof(...(protocol === 3 ? RESP3 : RESP2)),
        tie('list').map((elements) => aggregate('*', elements)),
        ...(protocol === 3 ? resp3 : []),
      ),
    }
  })
  const push = list.map((elements) => aggregate('>', elements))
  return fc.array(protocol === 3 ? fc.oneof(value, value, push) : value, { minLength: 1, maxLength: 5 })
}

const sizes = fc.array(fc.oneof(fc.integer({ min: 1, max: 4 }), fc.integer({ min: 1, max: 300 })), { minLength: 1 })

const split = (wire, packetSizes) => {
  const data = Buffer.from(wire, 'latin1')
  const packets = []
  for (let at = 0; at < data.length; at += packets.at(-1).length)
    packets.push(data.subarray(at, at + packetSizes[packets.length % packetSizes.length]))
  return packets
}

const decode = (packets, options = {}) => {
  const seen = []
  const decoder = new Decoder({
    wantsText: () => true,
    ...options,
    onReply: (reply) => seen.push(['reply', reply]),
    onPush: (push) => seen.push(['push', push]),
  })
  for (const packet of packets) decoder.write(packet)
  return seen
}

/** What ioredis gives a command for each reply. Its handler chooses the type mapping. */
const decodeAsIORedis = (wire, options, wantsText) => {
  const seen = []
  const handler = new DataHandler({ stream: { prependListener() {}, resume() {} } }, options)
  handler.returnError = handler.returnReply = (reply) =>
    seen.push(['reply', wantsText(seen.length) ? convertBufferToString(reply, 'utf8') : reply])
  handler.returnPush = (push) => seen.push(['push', push])
  handler.returnFatalError = (error) => seen.push(['fatal', error])
  handler.onData(Buffer.from(wire, 'latin1'))
  return seen
}

/** An object with a key `constructor` would confuse a strict comparison. */
const shapeOf = (value) => {
  if (value instanceof Error) return { error: value.constructor.name, message: value.message }
  if (Buffer.isBuffer(value)) return { bytes: value.toString('hex') }
  if (Array.isArray(value)) return value.map(shapeOf)
  if (typeof value !== 'object' || value === null) return value
  return { isPlain: Object.getPrototypeOf(value) === Object.prototype, entries: Object.entries(value).map(shapeOf) }
}

describe.each([2, 3])('in RESP%i', (protocol) => {
  it('returns what ioredis returns, however the bytes are split', async () => {
    const options = fc.record({ replyMapping: fc.constantFrom('legacy', 'resp3'), stringNumbers: fc.boolean() })
    const choices = fc.array(fc.boolean(), { minLength: 5, maxLength: 5 })
    await fc.assert(
      fc.property(framesOf(protocol), sizes, options, choices, (frames, packetSizes, mapping, isText) => {
        const seen = []
        const decoder = new Decoder({
          ...mapping,
          wantsText: () => isText[seen.length],
          onReply: (reply) => seen.push(['reply', reply]),
          onPush: (push) => seen.push(['push', push]),
        })
        for (const packet of split(frames.join(''), packetSizes)) {
          decoder.write(packet)
          // The decoders of a process must not share what they keep between packets.
          decode(split(bulk('$')('another connection'), [7]))
        }
        const expected = decodeAsIORedis(frames.join(''), mapping, (index) => isText[index])
        expect(seen).toHaveLength(frames.length)
        expect(shapeOf(seen)).toEqual(shapeOf(expected))
      }),
      { seed: 55, numRuns: 1500 },
    )
  })
})

it("returns errors of ioredis' class", () => {
  const errors = decode([Buffer.from('-ERR a\r\n!5\r\nERR b\r\n')]).map(([, error]) => error)
  expect(errors.map((error) => error instanceof ReplyError && error.name)).toEqual(['ReplyError', 'ReplyError'])
  expect(IORedis.ReplyError).toBe(ReplyError)
})

it('passes on the pushes inside a reply of Redis 6.2 after that reply', () => {
  const push = (key) => aggregate('>', [bulk('$')('invalidate'), aggregate('*', [bulk('$')(key)])])
  const wire = `*2\r\n${push('a')}:1\r\n${push('b')}%1\r\n+k\r\n${push('c')}+v\r\n+next\r\n`
  const pushes = ['a', 'b', 'c'].map((key) => ['push', [Buffer.from('invalidate'), [Buffer.from(key)]]])
  for (const size of [1, 2, 7, 1000])
    expect(decode(split(wire, [size]))).toEqual([['reply', [1, ['k', 'v']]], ...pushes, ['reply', 'next']])
})

it.each([
  ['a bulk string', bulk('$')('x'.repeat(200_000))],
  ['a line', line('+')('x\n'.repeat(100_000))],
  ['an array', aggregate('*', Array(20_000).fill(bulk('$')('element')))],
])('copies each byte of %s at most a few times, in packets of 10 bytes', (_, wire) => {
  const spies = [vi.spyOn(Buffer, 'concat'), vi.spyOn(Buffer.prototype, 'copy')]
  onTestFinished(() => void vi.restoreAllMocks())
  const seen = decode(split(wire, [10]))
  const copied = spies.flatMap(({ mock }) => mock.results).reduce((sum, { value }) => sum + (value.length ?? value), 0)
  expect(copied).toBeGreaterThan(0)
  expect(copied).toBeLessThan(3 * wire.length)
  expect(seen).toEqual(decode([Buffer.from(wire, 'latin1')]))
})

it.each([
  ['HTTP/1.1 400 Bad Request\r\n', 'Unknown RESP type 72 "H"'],
  ['\x15\x03\x01', 'Unknown RESP type 21'],
  ['*1\r\n?\r\n', 'Unknown RESP type 63'],
  ['+OK\rX', 'a line without CRLF'],
  [':12a\r\n', 'an invalid number'],
  [':\r\n', 'an invalid number'],
  [':-\r\n', 'an invalid number'],
  ['$?\r\n', 'an invalid number'],
  ['$-2\r\n', 'the invalid length -2'],
  ['*99999999999\r\n', 'the invalid length 99999999999'],
  ['$1\r\nab\r\n', 'Expected CRLF after length-prefixed string'],
  ['=2\r\nab\r\n', 'a verbatim string without a format'],
  ['*1\r\n>3\r\n+subscribe\r\n+channel\r\n:1\r\n', 'a push in the place of an element'],
  ['#x\r\n', 'an invalid boolean'],
  ['_x\r\n', 'an invalid null'],
  ['*1\r\n'.repeat(MAX_DEPTH + 1), `a reply that is nested more than ${MAX_DEPTH} levels deep`],
])('refuses the malformed reply %#, and everything after it', (wire, problem) => {
  for (const size of [1, 1_000_000]) {
    const onReply = vi.fn()
    const decoder = new Decoder({ wantsText: () => true, onReply, onPush: onReply })
    const writeAll = () => {
      for (const packet of split(`+before\r\n${wire}`, [size])) decoder.write(packet)
    }
    expect(writeAll).toThrow(new RegExp(`^Protocol error: (the server sent )?${problem}`))
    decoder.write(Buffer.from('+after\r\n'))
    expect(onReply.mock.calls).toEqual([['before']])
  }
})

it('does not let a later value overwrite a Buffer that arrived in parts', () => {
  const wire = ['first', 'other', 'third'].map(bulk('$')).join('')
  const wishes = [false, true, false]
  const seen = []
  const decoder = new Decoder({
    wantsText: () => wishes[seen.length],
    onReply: (reply) => seen.push(reply),
    onPush() {},
  })
  for (const packet of split(wire, [3])) decoder.write(packet)
  expect(seen).toEqual([Buffer.from('first'), 'other', Buffer.from('third')])
})

it('tells apart field names with the same hash or the same Latin-1 bytes', () => {
  const names = ['Aa', 'BB', utf8('é'), '\xe9', utf8('Ã©'), 'Aa', '']
  const wire = names.map((name) => aggregate('%', [bulk('$')(name), ':1\r\n'], 2)).join('')
  const decoded = decode(split(wire, [1000])).map(([, [name]]) => name)
  expect(decoded).toEqual(['Aa', 'BB', 'é', '\ufffd', 'Ã©', 'Aa', ''])
})

it('decodes the deepest reply that it allows', () => {
  const [[, reply]] = decode([Buffer.from(`${'*1\r\n'.repeat(MAX_DEPTH)}+core\r\n`)])
  expect(reply.flat(MAX_DEPTH)).toEqual(['core'])
})
