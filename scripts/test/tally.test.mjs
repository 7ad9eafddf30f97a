import { expect, test } from 'vitest'
import { describeUnhandled, tally } from '../vitest/tally.mjs'

test('a run with passes and explained skips is good', () => {
  const { lines, good } = tally([
    { name: 'a', state: 'passed' },
    { name: 'b', state: 'skipped', reason: 'needs TLS' },
  ])
  expect(lines).toEqual(['skipped: b: needs TLS', '1 passed, 0 failed, 1 skipped'])
  expect(good).toBe(true)
})

test('a skip without a reason is a failure', () => {
  const { lines, good } = tally([
    { name: 'a', state: 'passed' },
    { name: 'b', state: 'skipped' },
  ])
  expect(lines).toEqual(['skipped: b: no reason given, so it counts as failed', '1 passed, 1 failed, 0 skipped'])
  expect(good).toBe(false)
})

test('a test that failed or never ended is named', () => {
  expect(
    tally([
      { name: 'a', state: 'passed' },
      { name: 'b', state: 'pending' },
      { name: 'c', state: 'failed' },
    ]).lines,
  ).toEqual(['failed: b', 'failed: c', '1 passed, 2 failed, 0 skipped'])
})

test("a failed test's line has its place and its error", () => {
  const error = { message: 'expected\nnone', actual: '[\n  1 ]', stack: 'Error\n  at /repo/a.test.ts:12:3' }
  expect(tally([{ name: 'a', state: 'failed', error }]).lines[0]).toBe(
    'failed: a | a.test.ts:12 | expected none | received [ 1 ]',
  )
})

test('a run in which nothing ran is not good', () => {
  expect(tally([]).good).toBe(false)
  expect(tally([{ name: 'b', state: 'skipped', reason: 'needs TLS' }]).good).toBe(false)
})

test('an unhandled error is described in one line, with its file, its test and its first frames', () => {
  const frames = [1, 2, 3, 4, 5].map((line) => `\n    at ask (/repo/link.ts:${line}:1)`).join('')
  const error = {
    message: 'refused\nagain',
    stack: `Error: refused\nagain${frames}`,
    VITEST_TEST_PATH: '/repo/test/a.test.ts',
    VITEST_TEST_NAME: 'it connects',
  }
  expect(describeUnhandled(error, '/repo')).toBe(
    'test/a.test.ts > it connects: unhandled error: refused again | at ask (link.ts:1:1) | at ask (link.ts:2:1) | at ask (link.ts:3:1) | at ask (link.ts:4:1)',
  )
  expect(describeUnhandled({ message: 'no stack' }, '/repo')).toBe('unhandled error: no stack')
})
