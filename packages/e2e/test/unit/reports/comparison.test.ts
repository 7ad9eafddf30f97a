import { expect, test } from 'vitest'
import { judgeRun } from '../../../src/checks/scenario/judge-run.js'
import type { ScenarioVerdict } from '../../../src/checks/scenario/record.js'
import { compare, type JudgedRun } from '../../../src/reports/comparison.js'
import { indexPage } from '../../../src/reports/html/index-page.js'
import { summaryOf } from '../../../src/reports/markdown-summary.js'
import { recorded, run } from '../checks/scenario/recorded.js'

const good = judgeRun(recorded())
const judged = (client: string, scenario: string, different: Partial<ScenarioVerdict> = {}, lost = 0): JudgedRun => ({
  folder: `${scenario}-${client}`,
  run: { ...run, client, scenario },
  verdict: { ...good, figures: { ...good.figures, lost }, ...different },
})

const comparison = compare([
  judged('mine', 'master-killed'),
  judged('mine', 'master-killed', { passed: false }, 1_234),
  judged('mine', 'master-killed', { passed: null }, 9_999),
  judged('other', 'planned-failover'),
])

test('the worst run of a client counts, and one without a verdict does not', () => {
  expect(summaryOf(comparison)).toBe(
    [
      '| client | master-killed | planned-failover |',
      '| --- | --- | --- |',
      '| mine 1.2.3 | failed: +50 ms, 1,234 lost |  |',
      '| other 1.2.3 |  | passed: +50 ms |',
      '',
    ].join('\n'),
  )
})

test('the index leads to the report of each run', () => {
  const page = indexPage(comparison)
  expect(page).toContain('href="master-killed-mine/report.html"')
  expect(page).toContain('(worst of 3)')
  expect(page).not.toContain('<script')
})
