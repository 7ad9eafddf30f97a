import { describe, expect, it } from 'vitest'
import { withDefect } from './copy.js'
import { DEFECTS } from './defects.js'

const SCHEDULES = 300

describe(`within ${SCHEDULES} schedules it is found that`, () => {
  it.each(DEFECTS)('$name', { timeout: 120_000 }, async (defect) => {
    const violation = await withDefect(defect, async (runSchedule) => {
      for (let seed = 1; seed <= SCHEDULES; seed++) {
        const verdict = await runSchedule(seed)
        if (verdict.violation) return verdict.violation
      }
      return undefined
    })
    expect(defect.breaks).toContain(violation?.invariant)
  })
})
