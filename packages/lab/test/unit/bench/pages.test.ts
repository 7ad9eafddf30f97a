import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { DURABLE_KINDS, PUBLISHED_KINDS } from '../../../src/bench/local/job.js'
import { DOWN_AFTER_MS } from '../../../src/bench/local/target.js'
import { failoverChart, plannedFailoverPicture, throughputChart } from '../../../src/bench/pages/charts.js'
import { fillPage, sectionsOf } from '../../../src/bench/pages/sections.js'

const pathOf = (file: string) => fileURLToPath(new URL(`../../../../../${file}`, import.meta.url))
const read = (file: string) => readFileSync(pathOf(file), 'utf8')

const local = JSON.parse(read('docs/benchmarks/local.json'))
const durable = JSON.parse(read('docs/benchmarks/durable.json'))
const onKind = JSON.parse(read('docs/benchmarks/kind.json'))
const sections = sectionsOf(local, durable, onKind)
const PAGES = ['README.md', 'docs/index.md', 'docs/benchmarks.md']

it.for(PAGES)('%s agrees with the result files; vitest --update writes it', async (page) => {
  await expect(fillPage(read(page), sections)).toMatchFileSnapshot(pathOf(page))
})

it.for([
  ['docs/images/planned-failover.svg', plannedFailoverPicture],
  ['docs/benchmarks/failovers.svg', failoverChart],
  ['docs/benchmarks/throughput.svg', throughputChart],
] as const)('%s agrees with the result file; vitest --update writes it', async ([file, draw]) => {
  await expect(draw(local)).toMatchFileSnapshot(pathOf(file))
})

it.for(PAGES)('%s disagrees with a result file in which one figure differs', (page) => {
  const changed = structuredClone(local)
  changed.figures.find(({ metric, client }) => metric === 'partition-lost' && client === 'switchmaster').median += 1
  expect(fillPage(read(page), sectionsOf(changed, durable, onKind))).not.toBe(fillPage(read(page), sections))
})

it('shows every section, and refuses an unknown one', () => {
  const text = PAGES.map(read).join()
  expect(Object.keys(sections).filter((name) => !text.includes(`<!-- bench:${name} -->`))).toEqual([])
  expect(() => fillPage('<!-- bench:typo --><!-- /bench -->', sections)).toThrow('no section typo')
})

it('gives the commands of the published runs, which use the down-after of the manifests', () => {
  expect(local.kinds).toEqual(PUBLISHED_KINDS)
  expect(durable.kinds).toEqual(DURABLE_KINDS)
  expect(read('docs/benchmarks.md')).toContain(`--only published --runs ${local.runs} `)
  expect(read('docs/benchmarks.md')).toContain(`bench:kind -- --runs ${onKind.runs} `)
  expect(read('packages/manifests/kustomize/base/kustomization.yaml')).toContain(`down-after-ms=${DOWN_AFTER_MS}`)
})
