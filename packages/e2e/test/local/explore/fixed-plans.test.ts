import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { drawPlan } from '../../../src/suites/explore/plan/draw.js'
import { rounds } from '../../rounds.js'
import { explore, report } from './explore.js'

// The first seven have one class each. The others run at night. `npm run e2e -- explore` draws new plans.
const STORED = readFileSync(new URL('fixed-plans.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')

/** No stored plan has a lease, or the class `isolated`. */
const ISOLATED = JSON.stringify(drawPlan(30_000_119))

test('random schedules of faults: every loss is reported and within its window', { timeout: 360_000 }, async () => {
  const plans = [...STORED.slice(0, rounds(7, STORED.length)), ISOLATED]
  const waiting = plans.entries()
  const outputs: string[] = []
  const work = async (): Promise<void> => {
    for (const [index, plan] of waiting) {
      const file = join(report, `plan-${index}.json`)
      writeFileSync(file, plan)
      outputs[index] = await explore('--plan', file)
    }
  }
  await Promise.all([work(), work()])
  expect(outputs).toEqual(plans.map(() => expect.stringContaining('1 of 1 schedules passed')))
  expect(outputs.at(-1)).toContain("the lease's bound applied in 1")
})
