import { expect, test } from 'vitest'
import { compare, controlFaults, type NodeState, type Outcome } from '../servers/operator-tasks/compare.js'

const ROW = { data: ['orders'], settings: { maxmemory: '200' } }
const NODE = { data: { orders: 1000 }, settings: { maxmemory: '200', 'replica-priority': '100' } }
const GOOD: Outcome = { nodes: { a: NODE, b: NODE }, outageSeconds: 1 }

const withNode = (changes: Partial<NodeState>): Outcome => ({ ...GOOD, nodes: { a: NODE, b: { ...NODE, ...changes } } })
const EMPTY = withNode({ data: {} })
const UNDONE = withNode({ settings: { ...NODE.settings, maxmemory: '100' } })

test('the same result with a slightly longer outage passes', () => {
  expect(controlFaults(ROW, GOOD)).toEqual([])
  expect(compare(ROW, GOOD, { ...GOOD, outageSeconds: 10 })).toEqual([])
})

test.each<[string, Outcome]>([
  ['b has 0 of 1000 keys of "orders"', EMPTY],
  ['b has 999 of 1000 keys of "orders"', withNode({ data: { orders: 999 } })],
  ['b has 2 keys of "deleted", which should be gone', withNode({ data: { orders: 1000, deleted: 2 } })],
  ['b has maxmemory "100" instead of "200"', UNDONE],
  [
    'b has replica-priority "0" instead of "100"',
    withNode({ settings: { ...NODE.settings, 'replica-priority': '0' } }),
  ],
  ['b does not reply', { ...GOOD, nodes: { a: NODE } }],
  ['unavailable for 20 s, against 1 s on plain Redis', { ...GOOD, outageSeconds: 20 }],
  ['a did not start', { ...GOOD, error: 'a did not start' }],
])('a planted fault is reported: %s', (fault, scripted) => {
  expect(compare(ROW, GOOD, scripted)).toEqual([fault])
})

test.each<[string, Outcome]>([
  ['lose the data', EMPTY],
  ['undo the setting', UNDONE],
  ['have no node', { ...GOOD, nodes: {} }],
  ['end early', { ...GOOD, error: 'timed out' }],
])('a row does not pass because both runs %s', (_, outcome) => {
  expect(controlFaults(ROW, outcome)).toHaveLength(1)
  expect(compare(ROW, outcome, outcome)).toHaveLength(1)
})

test('a row can narrow the margin', () => {
  expect(compare({ ...ROW, marginSeconds: 5 }, GOOD, { ...GOOD, outageSeconds: 10 })).toHaveLength(1)
})

test('a known loss on plain Redis does not excuse the scripts', () => {
  const row = { ...ROW, plainMayLose: 'it starts empty' }
  expect(controlFaults(row, EMPTY)).toEqual([])
  expect(compare(row, EMPTY, GOOD)).toEqual([])
  expect(compare(row, EMPTY, EMPTY)).toHaveLength(1)
})

test('a named wait excuses only its own length, and no loss', () => {
  const row = { ...ROW, wait: { seconds: 60, reason: 'the master may return' } }
  expect(compare(row, GOOD, { ...GOOD, outageSeconds: 70 })).toEqual([])
  expect(compare(row, GOOD, { ...GOOD, outageSeconds: 90 })).toHaveLength(1)
  expect(compare(row, GOOD, EMPTY)).toHaveLength(1)
})
