import { globSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { readFlags } from '../../../cli/flags.js'
import { FIXES } from './doctor-fixes.js'

const root = fileURLToPath(new URL('../../../../../', import.meta.url))

/** What stands behind `switchmaster` where a page says what to type; `kubectl switchmaster` is another program. */
const COMMAND = /(?:^|`|&& |\$ |\.bin\/)switchmaster ([a-z][^`\n#&>|]*)/gm

const typed = globSync(['README.md', 'docs/*.md', 'packages/*/README.md'], { cwd: root })
  .map((page) => readFileSync(`${root}${page}`, 'utf8'))
  .concat(FIXES.map(({ command }) => command))
  .flatMap((text) => [...text.matchAll(COMMAND)].map(([, line = '']) => line.trim()))
  .filter((line) => !/\[|\.\.\./.test(line))

it('the pages say what to type on the command line', () => {
  expect(typed.length).toBeGreaterThan(20)
})

it.each([...new Set(typed)])('switchmaster %s, as a page has it, is understood', (line) => {
  expect(readFlags(line.split(/\s+/))).toMatchObject({ type: 'run' })
})
