import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { KIND_SETS } from '../../../src/bench/kind/metrics.js'
import { PUBLISHED_FAULTS } from '../../../src/bench/local/faults/scenarios.js'
import { SETS } from '../../../src/bench/local/jobs/job.js'
import { CLIENTS, DURABLE, OURS } from '../../../src/bench/local/setup/clients.js'
import { throughputCases } from '../../../src/bench/local/speed/throughput-report.js'
import { ROWS } from '../../../src/bench/local/speed/throughput-rows.js'
import { failoverChart, plannedFailoverPicture, throughputChart } from '../../../src/bench/pages/charts.js'
import { faultsOf, figureOf, type KindResultSets, type ResultSets } from '../../../src/bench/pages/results.js'
import { fillPage, sectionsOf } from '../../../src/bench/pages/sections.js'
import { DOWN_AFTER_MS } from '../../../src/recommended.js'

const pathOf = (file: string) => fileURLToPath(new URL(`../../../../../${file}`, import.meta.url))
const read = (file: string) => readFileSync(pathOf(file), 'utf8')

const readSets = (files: Record<string, { file: string }> = SETS) =>
  Object.fromEntries(Object.entries(files).map(([name, { file }]) => [name, JSON.parse(read(file))]))
const sets = readSets() as ResultSets
const onKind = readSets(KIND_SETS) as KindResultSets
const sections = sectionsOf(sets, onKind)
const PAGES = ['README.md', 'docs/index.md', 'docs/benchmarks.md', 'docs/benchmark-details.md']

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
  const metric = page.includes('details') ? 'partition-lost' : 'partition-min-replicas-lost'
  changed.losses.figures.find((one) => one.metric === metric && one.client === 'switchmaster').median += 1
  expect(fillPage(read(page), sectionsOf(changed as ResultSets, onKind))).not.toBe(fillPage(read(page), sections))
})

it('supports the claims that only Switchmaster is lossless in planned failovers, and that durable always is', () => {
  const { figures } = faultsOf(sets)
  for (const metric of ['planned-lost', 'planned-min-replicas-lost']) {
    const lossless = figures.filter((one) => one.metric === metric && one.worst === 0).map(({ client }) => client)
    expect(lossless.sort()).toEqual([OURS, DURABLE])
  }
  const durable = figures.filter(({ metric, client }) => /-(lost|repeated)$/.test(metric) && client === DURABLE)
  expect(durable.map(({ worst }) => worst)).toEqual(Array(2 * PUBLISHED_FAULTS.length).fill(0))
})

it('supports the claims that the server scripts help every client, and that ioredis then resumes within 0.8 s', () => {
  const downtime = (kind: string, client: string, results = faultsOf(sets)): number =>
    figureOf(results, `${kind}-downtime`, client).median ?? Number.POSITIVE_INFINITY
  for (const { name } of CLIENTS) {
    expect(figureOf(sets.scripts, 'planned-scripts-lost', name).worst, name).toBe(0)
    expect(downtime('kill-scripts', name, sets.scripts), name).toBeLessThan(downtime('kill-min-replicas', name))
  }
  for (const kind of ['planned-scripts', 'kill-scripts'])
    for (const name of [OURS, DURABLE, 'ioredis']) expect(downtime(kind, name, sets.scripts), name).toBeLessThan(800)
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
