import { globSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { comparing } from '../../../src/cli/compare.js'
import { exploring } from '../../../src/cli/explore.js'
import { fieldTesting } from '../../../src/cli/field.js'
import { judging } from '../../../src/cli/judge.js'
import { listing } from '../../../src/cli/list.js'
import { running } from '../../../src/cli/run.js'

const root = fileURLToPath(new URL('../../../../../', import.meta.url))

const PROGRAMS = {
  list: listing,
  run: running,
  compare: comparing,
  judge: judging,
  explore: exploring,
  field: fieldTesting,
}

/** What stands behind the command where a page says what to type; two of the root's commands are the same. */
const COMMAND = /(?:(?:^|`|\.bin\/)switchmaster-e2e(?= )|npm run e2e --|npm run (?=explore -- )) ?([a-z][^`\n#&>|]*)/gm

const typed = globSync(['*.md', 'docs/*.md', 'packages/*/*.md', 'packages/*/src/**/*.md'], { cwd: root })
  .map((page) => readFileSync(`${root}${page}`, 'utf8').replaceAll(/\\\n */g, ''))
  .flatMap((text) => [...text.matchAll(COMMAND)].map(([, line = '']) => line.replace('explore -- ', 'explore ').trim()))

it('the pages say what to type', () => {
  expect(typed.length).toBeGreaterThan(10)
})

it.each([...new Set(typed)])('switchmaster-e2e %s, as a page has it, is understood', (line) => {
  const [command, ...args] = (line.match(/'[^']*'|\S+/g) ?? []).map((word) => word.replaceAll("'", ''))
  expect(PROGRAMS[command as keyof typeof PROGRAMS].readOptions(args)).toBeDefined()
})
