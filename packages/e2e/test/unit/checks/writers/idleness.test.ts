import { expect, test } from 'vitest'
import { idleness } from '../../../../src/checks/writers/consumers.js'

const taken = (at: number, afterMs = 1) => ({ at, takenAt: at + afterMs })

test('a worker that gets each job at once was never idle for long', () => {
  expect(idleness([taken(0), taken(50), taken(100)], 1_000)).toBe(1)
})

test('one that blocks on the old master is idle until it has moved', () => {
  expect(idleness([taken(0), taken(50, 400), taken(100, 351), taken(500)], 1_000)).toBe(400)
})

test('a job that was lost counts for as long as no later one is taken', () => {
  expect(idleness([taken(0), { at: 50 }, taken(100)], 1_000)).toBe(51)
})

test('one that never comes back is idle to the end', () => {
  expect(idleness([taken(0), { at: 50 }, { at: 100 }], 5_050)).toBe(5_000)
})
