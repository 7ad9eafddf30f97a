import { stripVTControlCharacters } from 'node:util'
import { expect, it } from 'vitest'
import type { Sample } from '../../../../src/bench/benchmark.js'
import { figuresOf } from '../../../../src/bench/figures.js'
import { CLUSTER_ON_KIND } from '../../../../src/bench/kind/metrics.js'
import { report as reportOn } from '../../../../src/bench/report.js'

const report = (samples: readonly Sample[]) => reportOn(figuresOf(samples, CLUSTER_ON_KIND), CLUSTER_ON_KIND.metrics)

const lines = (metric: string, ...values: number[]) =>
  report(values.map((value) => ({ metric, value }))).map(stripVTControlCharacters)

it('tells median, worst and number of runs, and what has come of the goal', () => {
  expect(lines('deleted-gap', 900, 1_000, 1_200)[2]).toMatch(/1\.00 s +1\.20 s +3 +median 1\.00 s, worst 1\.50 s: met$/)
  expect(lines('deleted-gap', 900, 1_000, 1_700)[2]).toMatch(/1\.50 s: met by the median only$/)
  expect(lines('deleted-gap', 1_600, 1_700)[2]).toMatch(/1\.50 s: missed$/)
  expect(lines('idle-cpu', 0.0214)[2]).toMatch(/21 mCPU +21 mCPU +1 +median 40 mCPU: met$/)
})

it('asks for no loss in any run', () => {
  expect(lines('deleted-lost', 0, 0, 0)[2]).toMatch(/0: met$/)
  expect(lines('deleted-lost', 1, 1, 0)[2]).toMatch(/0: missed$/)
})

it('names no goal where there is none, and says nothing of what was not measured', () => {
  expect(lines('gone-promoted', 3_000)).toHaveLength(3)
  expect(lines('gone-promoted', 3_000)[2]).toMatch(/3\.00 s +3\.00 s +1$/)
  expect(report([])).toEqual([])
})
