import { readFileSync } from 'node:fs'
import { aclRules, aclUsers } from '../../../../e2e/src/clusters/local/users.js'

export const page = readFileSync(new URL('../../../../../docs/security.md', import.meta.url), 'utf8')

/** The client user of Redis' own documentation, which the page quotes. */
const askerRules = (): string[] => {
  const line = page.split('\n').find((text) => text.startsWith('ACL SETUSER asker '))
  if (line === undefined) throw new Error('The page says nothing of the user asker.')
  return line.split(' ').slice(3)
}

/** The arguments of ACL SETUSER for a shipped or declared user, with the password `secret`, on the server that the tests run. */
export const rulesOf = (user: string, declarations = ''): string[] => {
  if (user === 'asker') return askerRules()
  return [
    'on',
    '>secret',
    ...(aclUsers('redis', { declarations }).get(user) ?? aclRules('sentinel', user, { declarations })),
  ]
}
