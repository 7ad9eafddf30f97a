import { expect, it } from 'vitest'
import { catchUpAfter } from '../../../../src/replication/catch-up.js'

const at = (...offsets: number[]) =>
  offsets.map((offset, port) => ({ address: { host: 'replica', port }, isOnline: true, offset }))

it('gives the replicas time for the bytes that they lack, and more only when one advances', () => {
  const first = catchUpAfter(undefined, at(0, 1e6), 3e6, 0)
  expect(first.until).toBe(3500)
  expect(catchUpAfter(first, at(0, 1e6), 9e6, 3000).until).toBe(3500)
  expect(catchUpAfter(first, at(1, 1e6), 3e6, 3000).until).toBe(6500)
})

it('takes a replica that lacks little for stopped, until it advances', () => {
  const first = catchUpAfter(undefined, at(0), 1000, 50)
  expect([first.until, catchUpAfter(first, at(500), 1500, 100).until]).toEqual([50, 1601])
})

it('sees no progress without a connected replica that lacks the write', () => {
  expect(catchUpAfter(undefined, [], 100, 50).until).toBe(50)
})
