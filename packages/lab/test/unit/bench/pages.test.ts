import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { KIND_SETS } from '../../../src/bench/kind/metrics.js'
import { SETS } from '../../../src/bench/local/jobs/job.js'
import { CLIENTS, HEADLINE_CLIENTS, NONDURABLE, OURS, WITH_TIMEOUTS } from '../../../src/bench/local/setup/clients.js'
import { DOWN_AFTER_MS } from '../../../src/bench/local/setup/cluster.js'
import { throughputCases } from '../../../src/bench/local/speed/throughput-report.js'
import { ROWS } from '../../../src/bench/local/speed/throughput-rows.js'
import { plannedFailoverPicture } from '../../../src/bench/pages/picture.js'
import { figureOf, type KindResultSets, type ResultSets } from '../../../src/bench/pages/results.js'
import { fillPage, sectionsOf } from '../../../src/bench/pages/sections.js'

const pathOf = (file: string) => fileURLToPath(new URL(`../../../../../${file}`, import.meta.url))
const read = (file: string) => readFileSync(pathOf(file), 'utf8')

const readSets = (files: Record<string, { file: string }> = SETS) =>
  Object.fromEntries(Object.entries(files).map(([name, { file }]) => [name, JSON.parse(read(file))]))
const sets = readSets() as ResultSets
const onKind = readSets(KIND_SETS) as KindResultSets
const sections = sectionsOf(sets, onKind)
const PAGES = ['README.md', 'docs/benchmarks.md']

it.for(PAGES)('%s agrees with the result files; vitest --update writes it', async (page) => {
  await expect(fillPage(read(page), sections)).toMatchFileSnapshot(pathOf(page))
})

it('the picture agrees with its result file; vitest --update writes it', async () => {
  await expect(plannedFailoverPicture(sets.plain)).toMatchFileSnapshot(pathOf('docs/images/planned-failover.svg'))
})

it.for(PAGES)('%s shows one more repeated write in a single run of any fault', (page) => {
  for (const kind of SETS.recommended.kinds) {
    const changed = { ...sets, recommended: structuredClone(sets.recommended) }
    const values = figureOf(changed.recommended, `${kind}-repeated`, WITH_TIMEOUTS).values as number[]
    values[0] = (values[0] ?? 0) + 1
    expect(fillPage(read(page), sectionsOf(changed, onKind)), kind).not.toBe(fillPage(read(page), sections))
  }
})

it("keeps the README's block within 170 words", () => {
  expect(sections.headline?.split(/\s+/).length).toBeLessThanOrEqual(170)
})

it('supports the claim that only Switchmaster is lossless in planned failovers on plain servers', () => {
  const lossless = sets.plain.figures.filter(({ metric, worst }) => metric === 'planned-lost' && worst === 0)
  expect(lossless.map(({ client }) => client).sort()).toEqual([OURS, NONDURABLE])
})

it.for(['recommended', 'plain', 'lost-machine', 'ten-masters'] as const)(
  'supports the claim that the default loses and repeats nothing in the set %s',
  (name) => {
    for (const metric of SETS[name].kinds.flatMap((kind) => [`${kind}-lost`, `${kind}-repeated`]))
      expect(figureOf(sets[name], metric, OURS).worst, metric).toBe(0)
  },
)

it('supports the claim that the server scripts help every client, given CPU to spare', () => {
  for (const { name } of CLIENTS) expect(figureOf(sets.hook, 'planned-scripts-lost', name).worst, name).toBe(0)
  for (const name of [OURS, NONDURABLE, 'ioredis'])
    expect(figureOf(sets.hook, 'planned-scripts-downtime', name).median, name).toBeLessThan(800)
  for (const name of [OURS, NONDURABLE])
    expect(figureOf(sets.recommended, 'planned-recommended-lost', name).worst, name).toBe(0)
  for (const name of HEADLINE_CLIENTS) {
    const { median } = figureOf(sets.recommended, 'kill-recommended-downtime', name)
    expect(median, name).toBeLessThan(figureOf(sets.plain, 'kill-downtime', name).median ?? Infinity)
  }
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
