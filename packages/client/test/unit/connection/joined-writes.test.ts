import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { nextTick, nextTurn, openPair, type Transport } from './joined-pair.js'

const TRANSPORTS: readonly Transport[] = ['TCP', 'TLS']
const numbers = (count: number): string[] => Array.from({ length: count }, (_, n) => `${n} `)

describe.each(TRANSPORTS)('writes on a %s socket', (transport) => {
  it('leave in two: the first at once, the others of its tick at its end', async () => {
    await using pair = await openPair(transport)
    const [first, ...others] = numbers(7)
    for (const text of numbers(7)) pair.socket.write(text)
    expect(pair.handed).toEqual([first])
    pair.socket.end()
    expect(String(await pair.received())).toBe(numbers(7).join(''))
    expect(pair.handed).toEqual([first, others.join('')])
  })

  it('leave at the end of the turn, whatever ticks they come from, where that is asked for', async () => {
    await using pair = await openPair(transport, 'turn')
    pair.socket.write('1 ')
    await nextTick()
    pair.socket.write('2 ')
    await nextTick()
    pair.socket.write('3 ')
    expect(pair.handed).toEqual(['1 '])
    await nextTurn()
    await nextTurn()
    expect(pair.handed.filter((text) => text !== '')).toEqual(['1 ', '2 3 '])
    pair.socket.write('4')
    pair.socket.end()
    expect(String(await pair.received())).toBe('1 2 3 4')
  })

  it.each([
    { size: 65_536, perRead: 2, handed: ['c c c c '] },
    { size: 65_535, perRead: 2, handed: ['c c ', 'c c '] },
    { size: 65_536, perRead: 1, handed: ['c ', 'c '] },
  ])('that follow reads of $size bytes, $perRead each, leave as $handed', async ({ size, perRead, handed }) => {
    await using pair = await openPair(transport)
    const read = async () => {
      pair.socket.emit('data', Buffer.alloc(size))
      for (let count = 0; count < perRead; count++) pair.socket.write('c ')
      await nextTick()
      await nextTick()
    }
    await read()
    await nextTurn()
    await nextTurn()
    pair.handed.length = 0
    await read()
    await read()
    pair.socket.end()
    expect(pair.handed.filter((text) => text !== '')).toEqual(handed)
  })

  it('arrive as from a socket of its own, whatever their kind and the breaks between them', async () => {
    const text = fc.string({ unit: 'grapheme', maxLength: 30 }).map((data) => ({ data, bytes: Buffer.from(data) }))
    const binary = fc.uint8Array({ maxLength: 30 }).map((data) => ({ data, bytes: Buffer.from(data) }))
    const large = fc
      .constantFrom('é', 'x')
      .map((letter) => letter.repeat(70_000))
      .map((data) => ({ data, bytes: Buffer.from(data) }))
    const encoded = fc.uint8Array({ maxLength: 30 }).map((bytes) => {
      return { data: Buffer.from(bytes).toString('hex'), encoding: 'hex' as const, bytes: Buffer.from(bytes) }
    })
    const step = fc.oneof({ weight: 6, arbitrary: text }, { weight: 4, arbitrary: binary }, encoded, {
      weight: 1,
      arbitrary: large,
    })
    const steps = fc.array(fc.record({ write: step, told: fc.boolean(), breaks: fc.nat(9) }), { maxLength: 60 })
    await fc.assert(
      fc.property(steps, async (list) => {
        await using pair = await openPair(transport)
        let told = 0
        for (const { write, told: tell, breaks } of list) {
          const more: unknown[] = 'encoding' in write ? [write.encoding] : []
          if (tell) more.push(() => told++)
          Reflect.apply(pair.socket.write, pair.socket, [write.data, ...more])
          if (breaks === 0) await nextTurn()
        }
        pair.socket.end()
        const received = await pair.received()
        expect(received.equals(Buffer.concat(list.map(({ write }) => write.bytes)))).toBe(true)
        await nextTurn()
        expect(told).toBe(list.filter((each) => each.told).length)
        expect(pair.socket.bytesWritten).toBe(received.length)
      }),
      { numRuns: 40 },
    )
  })

  it('are sent by end() in the same tick, before what end() brings', async () => {
    await using pair = await openPair(transport)
    for (const text of numbers(30)) pair.socket.write(text)
    pair.socket.end('the end')
    expect(String(await pair.received())).toBe(`${numbers(30).join('')}the end`)
  })

  it('do not leave when the other side has ended the connection, and are still counted then', async () => {
    await using pair = await openPair(transport)
    const { socket, joined } = pair
    const closed = new Promise((resolve) => socket.once('close', resolve))
    let atEnd = 0
    // Node ends its own side a tick after this.
    socket.once('end', () => {
      for (const text of numbers(30)) socket.write(text)
      atEnd = joined.unsentWrites
    })
    socket.resume()
    pair.peer.end()
    pair.resume()
    await closed
    expect([atEnd, joined.unsentWrites]).toEqual([30, 30])
    expect(pair.handed.join('')).toBe('')
  })
})

// A TLS socket is busy with each write until the tick is over.
describe('writes on a socket that takes them at once', () => {
  it('leave within the tick when there are 128 of them', async () => {
    await using pair = await openPair('TCP')
    for (const text of numbers(300)) pair.socket.write(text)
    await nextTurn()
    expect(pair.handed.map((text) => text.split(' ').length - 1)).toEqual([1, 128, 128, 43])
  })

  it('leave within the tick when there are 64 kB of them', async () => {
    await using pair = await openPair('TCP')
    for (const text of numbers(8)) pair.socket.write(text)
    pair.handed.length = 0
    for (let n = 0; n < 100; n++) pair.socket.write('x'.repeat(1000))
    // Seven with two letters, and as many of the others as make no more than 65,536.
    expect(pair.handed.map(({ length }) => length)).toEqual([65_014])
    pair.socket.end()
    expect(await pair.received()).toHaveLength(numbers(8).join('').length + 100_000)
  })

  it('do not leave after destroy(), and are still counted then', async () => {
    await using pair = await openPair('TCP')
    for (const text of numbers(30)) pair.socket.write(text)
    pair.socket.destroy()
    expect(pair.joined.unsentWrites).toBe(29)
    expect(String(await pair.received())).toBe(numbers(1).join(''))
    expect(pair.joined.unsentWrites).toBe(29)
  })
})

describe('writes, by what the tick before wrote', () => {
  it.each([
    { before: 2, now: 2, portions: [2] },
    { before: 31, now: 31, portions: [31] },
    { before: 33, now: 33, portions: [17, 16] },
    { before: 300, now: 300, portions: [128, 128, 44] },
    { before: 300, now: 1, portions: [1] },
  ])('leave as $portions where $now follow a tick of $before', async ({ before, now, portions }) => {
    await using pair = await openPair('TCP')
    for (const count of [before, now]) {
      pair.handed.length = 0
      for (const text of numbers(count)) pair.socket.write(text)
      await nextTurn()
    }
    expect(pair.handed.map((text) => text.split(' ').length - 1)).toEqual(portions)
  })

  it.each([
    { before: 2, now: 2, portions: [2] },
    { before: 3, now: 3, portions: [3] },
    { before: 4, now: 4, portions: [4] },
    { before: 3, now: 50, portions: [50] },
  ])(
    'leave as $portions where $now follow $before, because small ticks are joined too',
    async ({ before, now, portions }) => {
      await using pair = await openPair('TCP')
      for (const count of [before, now]) {
        pair.handed.length = 0
        for (const text of numbers(count)) pair.socket.write(text)
        await nextTurn()
      }
      expect(pair.handed.map((text) => text.split(' ').length - 1)).toEqual(portions)
    },
  )

  it('leave at once again after a tick that had only one', async () => {
    await using pair = await openPair('TCP')
    for (const count of [8, 1]) {
      for (const text of numbers(count)) pair.socket.write(text)
      await nextTurn()
    }
    pair.socket.write('alone')
    expect(pair.handed.at(-1)).toBe('alone')
  })
})
