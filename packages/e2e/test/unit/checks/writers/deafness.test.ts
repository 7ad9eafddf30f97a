import { expect, test } from 'vitest'
import { deafness } from '../../../../src/checks/writers/consumers.js'

const heard = (at: number) => ({ at, heardAt: at + 1 })

test('who hears everything was never deaf', () => {
  expect(deafness([heard(0), heard(50), heard(500)], 1_000)).toBe(0)
})

test('the longest run of missed messages counts, up to the next that was heard', () => {
  expect(deafness([heard(0), { at: 50 }, heard(100), { at: 150 }, { at: 200 }, { at: 250 }, heard(300)], 400)).toBe(150)
})

test('a subscriber that never comes back is deaf to the end', () => {
  expect(deafness([heard(0), { at: 50 }, { at: 100 }], 5_050)).toBe(5_000)
})
