import { expect, test } from 'vitest'
import { floorOf } from '../../../../src/checks/writers/unavailability.js'
import { history } from '../../evidence.js'
import { sample } from '../../samples.js'

test('the floor is the longest time in which no server says it is master', () => {
  const samples = [
    sample('redis-0', 100),
    sample('redis-1', 150, 'slave'),
    sample('redis-0', 200),
    sample('redis-1', 700),
  ]
  expect(floorOf(history([], 0, 800), samples)).toBe(500)
})

test('a master that does not come back leaves a floor up to the end', () => {
  expect(floorOf(history([], 0, 1_000), [sample('redis-0', 100)])).toBe(900)
})
