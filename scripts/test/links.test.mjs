import { expect, it } from 'vitest'
import { routeOf } from '../../docs/.vitepress/pages.mjs'
import { root } from '../setup/paths.mjs'
import { deadLinks } from './dead-links.mjs'
import { markdown } from './markdown.mjs'

it.each(markdown)('%s has no link that leads nowhere', (file) => {
  expect(deadLinks(root, file)).toEqual([])
})

it('the site has every page of the packages', () => {
  const pages = markdown.filter((file) => /^(docs|packages\/\w+\/docs)\/|^packages\/\w+\/README\.md$/.test(file))
  expect(pages.length).toBeGreaterThan(15)
  expect(pages.filter((file) => routeOf(file) === undefined)).toEqual([])
})
