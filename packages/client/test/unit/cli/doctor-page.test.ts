import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { Severity } from '../../../cli/doctor/check.js'
import { CHECKS, SUGGESTIONS } from '../../../cli/doctor/checks.js'

const PAGE = '../../../../../docs/command-line.md'
const GENERATED = '<!-- doctor-page.test.ts generates the rest of this page. -->\n'

const HEADINGS: Readonly<Record<Severity, string>> = {
  critical: 'Critical',
  warning: 'Warnings',
  note: 'Notes',
  suggestion: 'Suggestions',
}

/** The rows are alphabetical, because a reader arrives with a code from the output. */
const section = ([severity, heading]: [string, string]): string => {
  const rows = [...CHECKS, ...SUGGESTIONS]
    .filter((check) => check.severity === severity)
    .map(({ code, trigger }) => `| \`${code}\` | ${trigger} |\n`)
  return `### ${heading}\n\n| Code | Trigger |\n|---|---|\n${rows.sort().join('')}`
}

it('the findings in docs/command-line.md are what the code says; vitest --update writes them', async () => {
  const [guide] = readFileSync(new URL(PAGE, import.meta.url), 'utf8').split(GENERATED)
  await expect([guide + GENERATED, ...Object.entries(HEADINGS).map(section)].join('\n')).toMatchFileSnapshot(PAGE)
})
