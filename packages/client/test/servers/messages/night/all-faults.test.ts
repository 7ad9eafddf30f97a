import { expect, it } from 'vitest'
import { FAULTS, NIGHT_ROWS } from '../faults.js'
import { describeObservation, untruths } from '../judge.js'
import { observe } from '../observe.js'

it.each(NIGHT_ROWS)('every report is true when %s (%s)', async (name, mode) => {
  const seen = await observe(FAULTS[name], mode)
  expect(untruths(FAULTS[name], seen), describeObservation(seen)).toEqual([])
})
