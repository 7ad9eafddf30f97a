import { expect, it } from 'vitest'
import { ownCommand } from '../../../src/ioredis/command.js'
import { Journal } from '../../../src/loss/journal.js'
import { Floor } from '../../../src/writes/floor.js'
import { spanAt } from '../../../src/writes/span.js'

const offsetsOf = (floor: Floor, replies: number) =>
  Array.from({ length: replies }, () => {
    const { offset } = floor
    floor.replied()
    return offset
  })

it('a sample is a lower bound only for the commands that are written after it has arrived', () => {
  const floor = new Floor(1, 0)
  floor.raise(10, 0, 2)
  floor.raise(20, 0, 3)
  expect(offsetsOf(floor, 5)).toEqual([1, 1, 10, 20, 20])
  floor.raise(30, 0, 0)
  expect(offsetsOf(floor, 1)).toEqual([30])
})

it('commands that leave without a counted reply delay a sample only until the next one', () => {
  const floor = new Floor(1, 0)
  floor.raise(10, 0, 1000)
  floor.raise(20, 0, 1)
  expect(offsetsOf(floor, 2)).toEqual([1, 20])
})

it('the journal returns text and bytes as they were sent, and stays within maxBytes', () => {
  const journal = new Journal({ maxCommands: 1e6, maxBytes: 20_000 })
  const argsOf = (serial: number) => [`ключ:${serial}`, Buffer.alloc(serial % 7, 255), '🙂x'.repeat(serial % 900), '']
  for (let serial = 1; serial <= 1000; serial++) {
    journal.add(serial, ownCommand('mset', argsOf(serial)), 3, true, 7)
    expect(journal.bytes).toBeLessThanOrEqual(20_000)
  }
  const all = { ...spanAt(1, 0, 0, 0), last: 1000 }
  const taken = journal.take([all], () => 'cut-off')
  expect(taken.length).toBeGreaterThan(20)
  const first = 1001 - taken.length
  expect(taken).toEqual(
    taken.map((_, index) => ({ name: 'mset', args: argsOf(first + index), db: 3, certain: true, transaction: 7 })),
  )
})
