import type { LocalCluster } from '../../../clusters/local/cluster.js'
import { aclRules } from '../../../clusters/local/users.js'

/** The users that services connect as. Each name is also the user's name on the servers. */
export const GRANTS = ['all', 'documented', 'no-admin', 'no-dangerous', 'no-wait'] as const

/** Only the default writes for a user who may not use the marker. */
export const ALL_GRANTS: readonly Grant[] = [...GRANTS, 'own-keys']

export type Grant = (typeof GRANTS)[number] | 'own-keys'

export const PASSWORD = 'secret'

export const createUsers = async (servers: LocalCluster, version: number): Promise<void> => {
  const all = '~* &* +@all'
  const rules: Record<Grant, string> = {
    all,
    // Redis 6.2 permits only the patterns that the rules name, and each program has its own.
    documented: [...aclRules('redis', 'program'), ...(version < 7 ? ['allchannels'] : [])].join(' '),
    'no-admin': `${all} -@admin`,
    'no-dangerous': `${all} -@dangerous`,
    'no-wait': `${all} -wait`,
    'own-keys': '~*p[0-9]*:* &* +@all',
  }
  for (const node of servers.nodes) {
    for (const grant of ALL_GRANTS) {
      await servers.command(node, 'ACL', 'SETUSER', grant, 'on', `>${PASSWORD}`, ...rules[grant].split(' '))
    }
  }
}
