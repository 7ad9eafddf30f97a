import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { root } from '../setup/paths.mjs'

const read = (file) => readFileSync(join(root, file), 'utf8')

/** Assertions that only the compiler evaluates. Under vitest alone they always pass. */
const TYPE_ASSERTION = /\bexpectTypeOf\b|\bassertType\b|@ts-expect-error|\/\/ Does not compile while/

it('tsconfig.check.json lists every test that asserts something about types', () => {
  const { files } = JSON.parse(read('tsconfig.check.json').replace(/^\s*\/\/.*$/gm, ''))
  const typeTests = globSync('packages/*/test/**/*.ts', { cwd: root }).filter((file) => TYPE_ASSERTION.test(read(file)))
  expect(typeTests.sort()).toEqual(files.sort())
})
