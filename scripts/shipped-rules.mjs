import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { root } from './setup/paths.mjs'

export const SECURITY_PAGE = join(root, 'docs/security.md')

const USERS = join(root, 'server/scripts/users.sh')

/** The page shows the rules of its own example for a further user. */
const EXAMPLE = /^redis billing .*/m

/**
 * Replaces the rules in the page's `ACL SETUSER` lines with those that the servers get.
 * @param {string} page
 * @returns {string}
 */
export const withShippedRules = (page) => {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-users-'))
  const declarations = join(folder, 'users')
  writeFileSync(declarations, EXAMPLE.exec(page)?.[0] ?? '')
  const rules = new Map()
  for (const servers of ['sentinel-7', 'redis-7', 'redis-6']) {
    const users = execFileSync('sh', [USERS, servers, declarations], { encoding: 'utf8' })
    for (const [, name, text] of users.matchAll(/^(\S+) \S+ (.*)/gm))
      rules.set(servers === 'redis-6' ? `${name}-6.2` : name, text)
  }
  rmSync(folder, { recursive: true })
  return page.replace(/^(ACL SETUSER (\S+) on >secret) .*/gm, (line, start, name) =>
    rules.has(name) ? `${start} ${rules.get(name)}` : line,
  )
}
