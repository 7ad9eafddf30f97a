import { readFile } from 'node:fs/promises'
import { HarnessError } from '../../../base/errors.js'
import type { LocalCluster } from '../../../clusters/local/cluster.js'

/** The users that services connect as. Each name is also the user's name on the servers. */
export const GRANTS = ['all', 'documented', 'no-admin', 'no-dangerous', 'no-wait'] as const

export type Grant = (typeof GRANTS)[number]

export const PASSWORD = 'secret'

/** The rules come from the manual, so that the test follows what users copy. This suite runs only in the repository. */
const documentedRules = async (version: number): Promise<string> => {
  const page = new URL('../../../../../../docs/security.md', import.meta.url)
  const start = `ACL SETUSER ${version < 7 ? 'program-6.2' : 'program'} `
  const line = (await readFile(page, 'utf8')).split('\n').find((text) => text.startsWith(start))
  if (line === undefined) throw new HarnessError('OPTIONS_INVALID', `No line of ${page} starts with "${start}".`)
  return line.slice(start.length)
}

export const createUsers = async (servers: LocalCluster, version: number): Promise<void> => {
  const all = '~* &* +@all'
  const rules: Record<Grant, string> = {
    all,
    documented: await documentedRules(version),
    'no-admin': `${all} -@admin`,
    'no-dangerous': `${all} -@dangerous`,
    'no-wait': `${all} -wait`,
  }
  for (const node of servers.nodes) {
    for (const grant of GRANTS) {
      await servers.command(node, 'ACL', 'SETUSER', grant, 'on', `>${PASSWORD}`, ...rules[grant].split(' '))
    }
  }
}
