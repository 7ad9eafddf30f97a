import { expect, test } from 'vitest'
import { inOrder } from '../../../../src/checks/writers/order.js'
import { evidence, ok, unknown } from '../../evidence.js'

const ops = [ok('0-0', 1), ok('0-1', 2), ok('1-0', 2), ok('0-2', 3)]

test('writes of several writers may stand between each other', () => {
  expect(inOrder(evidence(ops, ['0-0', '1-0', '0-1', '0-2'])).passed).toBe(true)
})

test('a write behind a later one of the same writer is found', () => {
  expect(inOrder(evidence(ops, ['0-0', '0-2', '0-1', '1-0']))).toMatchObject({
    passed: false,
    found: '1 out of order: 0-1',
  })
})

test('a second execution, and a write of unknown outcome, may come late', () => {
  expect(
    inOrder(evidence([...ops, unknown('1-1', 4), ok('1-2', 5)], ['0-0', '0-1', '0-0', '1-0', '1-2', '1-1'])).passed,
  ).toBe(true)
})
