import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Plan } from '../../../../src/suites/explore/plan/plan.js'
import type { Result } from '../../../../src/suites/explore/result.js'
import { copyWith } from './copy.js'
import type { Defect } from './defects.js'
import { PLANNED_DEFECTS } from './plans.js'

const RUNS = 5

/** Runs a plan on a copy of the client with these changes. */
const run = async (changes: Defect['changes'], plan: Plan, times: number, signal: AbortSignal): Promise<Result[]> => {
  const copy = await copyWith({ changes })
  onTestFinished(() => rm(copy, { recursive: true }))
  const { playAndJudge } = await import(pathToFileURL(join(copy, 'e2e/dist/suites/explore/result.js')).href)
  const results: Result[] = []
  while (results.length < times) results.push(await playAndJudge(plan, join(copy, `run-${results.length}`), signal))
  return results
}

const failuresOf = (result: Result): readonly string[] => ('verdict' in result ? result.verdict.failures : [result.why])

describe.for(PLANNED_DEFECTS)('$name', { timeout: 20 * 60_000 }, ({ changes, plan, found }) => {
  test(`is caught in ${RUNS} of ${RUNS} runs`, async ({ signal }) => {
    const results = await run(changes, plan, RUNS, signal)
    expect(results.map(failuresOf)).toEqual(Array(RUNS).fill(expect.arrayContaining([expect.stringMatching(found)])))
  })

  test('the unchanged client passes the same plan', async ({ signal }) => {
    expect((await run([], plan, 1, signal)).flatMap(failuresOf)).toEqual([])
  })
})
