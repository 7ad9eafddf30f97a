import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { routeOf } from '../../docs/.vitepress/pages.mjs'
import { root } from '../setup/paths.mjs'
import { deadLinks, leadsSomewhere } from './dead-links.mjs'
import { markdown } from './markdown.mjs'

it.each(markdown)('%s has no link that leads nowhere', (file) => {
  expect(deadLinks(root, file)).toEqual([])
})

it('the site has every page of the manual', () => {
  const pages = markdown.filter((file) => file.startsWith('docs/'))
  expect(pages.length).toBeGreaterThan(15)
  expect(pages.filter((file) => routeOf(file) === undefined)).toEqual([])
})

it('every page and heading that a message, an alert or a comment names exists', () => {
  const sources =
    '{packages/*/{src,kustomize,chart-source},examples,.github}/**/*.{ts,sh,yaml,yml,tpl,txt,conf,service}'
  const named = globSync(sources, { cwd: root }).flatMap((file) =>
    (readFileSync(join(root, file), 'utf8').match(/\b(docs|packages)\/[\w/-]+\.md(#[\w-]+)?/g) ?? []).map((href) => ({
      file,
      href,
    })),
  )
  expect(named.length).toBeGreaterThan(20)
  expect(named.filter(({ href }) => !leadsSomewhere(root, 'README.md', href))).toEqual([])
})
