import { expect, it } from 'vitest'
import { Database, indexOf, selectedByTransaction } from '../../../src/session/database.js'

const OUT_OF_RANGE = new Error('ERR DB index is out of range')

it('SELECTs that fail leave the database of the last one that succeeded, in whatever order they are settled', async () => {
  const [first, second, third] = [new Database(), new Database(), new Database()]
  third.inherit(second)
  second.inherit(first)
  expect(third.index).toBeUndefined()
  first.settle(4)
  await third.known
  expect(third.index).toBe(4)
})

it('takes only what the server takes for an index', () => {
  expect([['3'], [Buffer.from('0')]].map(indexOf)).toEqual([3, 0])
  expect([['-1'], ['01'], ['1.0'], ['x'], [], ['1', '2']].map(indexOf)).toEqual(Array(6).fill(undefined))
})

it.each([
  ['its last SELECT', [1, 2], ['OK', 'OK'], 2],
  ['its last SELECT that is in range', [1, 99], ['OK', OUT_OF_RANGE], 1],
  ['a SELECT behind one that is out of range', [99, 1], [OUT_OF_RANGE, 'OK'], 1],
  ['nothing if all are out of range', [99], [OUT_OF_RANGE], undefined],
  ['nothing if WATCH has aborted it', [1], null, undefined],
  ['nothing if it is discarded', [1], 'OK', undefined],
])('a transaction selects %s', (_what, indexes, reply, expected) => {
  expect(selectedByTransaction(indexes, reply)).toBe(expected)
})
