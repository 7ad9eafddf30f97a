import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { root } from '../setup/paths.mjs'
import { modulesOf, typeErrorsOf } from './compile.mjs'
import { markdown } from './markdown.mjs'

it('the TypeScript and JavaScript of every page fits the types of the packages', { timeout: 60_000 }, () => {
  expect(typeErrorsOf(markdown.flatMap((page) => modulesOf(page, readFileSync(join(root, page), 'utf8'))))).toBe('')
})
