import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { SETS } from '../../../src/bench/local/job.js'
import { throughputCases } from '../../../src/bench/local/throughput-report.js'
import { ROWS } from '../../../src/bench/local/throughput-rows.js'
import { failoverChart, plannedFailoverPicture, throughputChart } from '../../../src/bench/pages/charts.js'
import { faultsOf, type ResultSets } from '../../../src/bench/pages/results.js'
import { fillPage, sectionsOf } from '../../../src/bench/pages/sections.js'
import { DOWN_AFTER_MS } from '../../../src/recommended.js'

const pathOf = (file: string) => fileURLToPath(new URL(`../../../../../${file}`, import.meta.url))
const read = (file: string) => readFileSync(pathOf(file), 'utf8')

const readSets = () =>
  Object.fromEntries(Object.entries(SETS).map(([name, { file }]) => [name, JSON.parse(read(file))]))
const sets = readSets() as ResultSets
const onKind = JSON.parse(read('docs/benchmarks/kind.json'))
const sections = sectionsOf(sets, onKind)
const PAGES = ['README.md', 'docs/index.md', 'docs/benchmarks.md']

it.for(PAGES)('%s agrees with the result files; vitest --update writes it', async (page) => {
  await expect(fillPage(read(page), sections)).toMatchFileSnapshot(pathOf(page))
})

it.for([
  ['docs/images/planned-failover.svg', () => plannedFailoverPicture(sets.published)],
  ['docs/benchmarks/failovers.svg', () => failoverChart(faultsOf(sets))],
  ['docs/benchmarks/throughput.svg', () => throughputChart(sets.speed)],
] as const)('%s agrees with the result file; vitest --update writes it', async ([file, draw]) => {
  await expect(draw()).toMatchFileSnapshot(pathOf(file))
})

it.for(PAGES)('%s disagrees with a result file in which one figure differs', (page) => {
  const changed = readSets()
  changed.losses.figures.find(
    ({ metric, client }) => metric === 'partition-lost' && client === 'switchmaster',
  ).median += 1
  expect(fillPage(read(page), sectionsOf(changed as ResultSets, onKind))).not.toBe(fillPage(read(page), sections))
})

it('shows every section, and refuses an unknown one', () => {
  const text = PAGES.map(read).join()
  expect(Object.keys(sections).filter((name) => !text.includes(`<!-- bench:${name} -->`))).toEqual([])
  expect(() => fillPage('<!-- bench:typo --><!-- /bench -->', sections)).toThrow('no section typo')
})

it('has every throughput row, with all of its peers', () => {
  const measured = throughputCases(sets.speed.all).map(({ row, turns }) => [row, Object.keys(turns)])
  expect(measured).toEqual(ROWS.map(({ name, setup }) => [name, expect.arrayContaining([...setup.peers])]))
})

it('has whole sets of scenarios, which use the down-after of the manifests', () => {
  for (const { file, kinds } of Object.values(SETS)) expect(JSON.parse(read(file)).kinds).toEqual(kinds)
  expect(read('packages/manifests/kustomize/base/kustomization.yaml')).toContain(`down-after-ms=${DOWN_AFTER_MS}`)
})
