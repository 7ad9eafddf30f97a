import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { STATED_WINDOWS } from '../../../../src/checks/mixed/loss-rules/limits.js'

const page = readFileSync(new URL('../../../../../../docs/without-durable-writes.md', import.meta.url), 'utf8')

test('the table in without-durable-writes.md states exactly the loss windows that the checker enforces', () => {
  const table = page.split('\n\n').find((block) => /^\|.*\| Loss window \|/.test(block)) ?? ''
  const [head = [], , ...rows] = table
    .trim()
    .split('\n')
    .map((row) => row.split('|').map((cell) => cell.trim()))
  const texts = ['None', ...Object.values(STATED_WINDOWS)]
  const stated = rows.map((row) => row[head.indexOf('Loss window')] ?? '')
  expect(new Set(stated.map((cell) => texts.find((text) => cell.startsWith(text)) ?? cell))).toEqual(new Set(texts))
})
