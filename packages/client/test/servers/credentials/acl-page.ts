import { readFileSync } from 'node:fs'

export const page = readFileSync(new URL('../../../../../docs/security.md', import.meta.url), 'utf8')

/** The rules that the page has for a user. */
export const rulesOf = (user: string): string[] => {
  const line = page.split('\n').find((text) => text.startsWith(`ACL SETUSER ${user} `))
  if (line === undefined) throw new Error(`The page says nothing of the user ${user}.`)
  return line.split(' ').slice(3)
}
