import { describe, expect, it } from 'vitest'
import { runSchedule, type Verdict } from '../schedule/run.js'
import { DEFECTS, type Defect } from './defects.js'

const SCHEDULES = 1000

const search = async (observe: Defect['observe']): Promise<Verdict | undefined> => {
  for (let seed = 1; seed <= SCHEDULES; seed++) {
    const verdict = await runSchedule(seed, { observe })
    if (verdict.violation) return verdict
  }
  return undefined
}

describe(`within ${SCHEDULES} schedules it is found that`, () => {
  it.each(DEFECTS)('$name', { timeout: 60_000 }, async (defect) => {
    const verdict = await search(defect.observe)
    expect(defect.breaks).toContain(verdict?.violation?.invariant)
  })
})
