import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { SECURITY_PAGE, withShippedRules } from '../shipped-rules.mjs'

const page = readFileSync(SECURITY_PAGE, 'utf8')

test('the manual shows the rules that the servers get; `npm run chart` updates it', () => {
  expect(withShippedRules(page)).toBe(page)
})

test("every user of the manual comes from the table, except the one from Redis' documentation", () => {
  const planted = page.replace(/^(ACL SETUSER .*)/gm, '$1 +planted')
  expect(withShippedRules(planted).match(/(?<=^ACL SETUSER )\S+(?=.*planted)/gm)).toEqual(['asker'])
})
