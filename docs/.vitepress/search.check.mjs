// Tests the search index of the built site. `npm run site` runs this after the build.
import assert from 'node:assert/strict'
import { globSync } from 'node:fs'
import { createRequire } from 'node:module'
import { test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { miniSearch } from './search.mjs'

const FIRST_RESULTS = {
  retry: 'error-handling',
  authentication: 'security',
  timeout: 'error-handling',
  'data loss': 'guarantees',
  downtime: 'guarantees',
  latency: 'benchmarks',
  'network partition': 'without-durable-writes',
  'certificate rotation': 'security',
  standalone: 'options',
  READONLY: 'runbook',
}

const MiniSearch = createRequire(import.meta.resolve('vitepress'))('minisearch')
const [file] = globSync(`${import.meta.dirname}/../dist/assets/chunks/@localSearchIndex*.js`)
const { default: json } = await import(pathToFileURL(file))
const { options, searchOptions } = miniSearch
const index = MiniSearch.loadJSON(json, { fields: ['title', 'titles', 'text'], ...options, searchOptions })

const base = process.env.SITE_BASE ?? '/'
const routesFor = (query, ranking) => index.search(query, ranking).map(({ id }) => id.slice(base.length).split('#')[0])
const isApi = (route) => route.startsWith('reference/')
const guidesComeFirst = (routes) => routes.findLastIndex((route) => !isApi(route)) < routes.findIndex(isApi)

for (const [query, route] of Object.entries(FIRST_RESULTS)) {
  test(`"${query}" finds ${route} first`, () => assert.equal(routesFor(query)[0], route))
}

for (const query of ['switchover', 'durable', 'pool']) {
  test(`"${query}" ranks every guide above the API pages, and only because of the boost`, () => {
    assert.ok(guidesComeFirst(routesFor(query)))
    assert.ok(!guidesComeFirst(routesFor(query, { boostDocument: () => 1 })))
  })
}
