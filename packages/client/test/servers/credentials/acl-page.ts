import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'

const client = dirname(createRequire(import.meta.url).resolve('@switchmaster/client/package.json'))

export const page = readFileSync(join(client, 'docs', 'acl.md'), 'utf8')

/** The rules that the page has for a user. */
export const rulesOf = (user: string): string[] => {
  const line = page.split('\n').find((text) => text.startsWith(`ACL SETUSER ${user} `))
  if (line === undefined) throw new Error(`The page says nothing of the user ${user}.`)
  return line.split(' ').slice(3)
}
