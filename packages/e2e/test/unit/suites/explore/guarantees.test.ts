import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { ROWS } from '../../../local/explore/guarantees/rows.js'

it("every row of the guarantees' first table has a trial, which allows no loss where the row promises none", () => {
  const page = readFileSync(new URL('../../../../../../docs/guarantees.md', import.meta.url), 'utf8')
  const [table = ''] = page.replace(/\[(.*?)\]\(.*?\)/g, '$1').match(/(?:^\|.*\n)+/m) ?? []
  const rows = table
    .trim()
    .split('\n')
    .slice(2)
    .map((line) => line.slice(2, -2).split(' | '))
  const promised = rows.map(([fault, , ...losses]) => [fault, ...losses.map((loss) => loss.startsWith('None'))])
  const tested = Object.entries(ROWS).map(([fault, trials]) => [
    fault,
    trials.every(({ lossMs }) => !lossMs?.nonDurable),
    trials.every(({ lossMs }) => !lossMs?.durable),
  ])
  expect(tested).toEqual(promised)
})
