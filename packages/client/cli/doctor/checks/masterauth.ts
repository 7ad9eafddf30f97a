import { formatAddress } from '#library/base/address.js'
import { lacksMasterauth } from '#library/switchover/preflight.js'
import { answering, type Observation } from '../../cluster/observation.js'
import type { Case, Check } from '../check.js'

const MEANS = 'The node cannot replicate after its next reconnect or demotion.'

const ADVICE = {
  severity: 'critical',
  means: MEANS,
  cure: 'Set the replication credentials, also in redis.conf:',
  command:
    'redis-cli -h {host} -p {port} CONFIG SET masteruser {replication_user} && redis-cli -h {host} -p {port} CONFIG SET masterauth {password}',
  variants: {
    denied: {
      when: 'If every node has a user who may not call `PSYNC`',
      means: MEANS,
      cure: 'Grant the permission on every node, also in the ACL file or redis.conf:',
      command: 'redis-cli -h {host} -p {port} ACL SETUSER {replication_user} +psync',
      scope: 'every node',
    },
  },
} as const

const rejected = (observation: Observation, isMissing: boolean): Case[] => {
  const nodes = answering(observation).flatMap(({ host, port, word: { examined } }) =>
    examined?.rejectedBy ? [{ host, port, config: examined.config, rejectedBy: examined.rejectedBy }] : [],
  )
  const accepted = nodes.find(({ rejectedBy }) => rejectedBy.length === 0)
  return nodes.flatMap(({ host, port, config, rejectedBy }): Case[] => {
    const [first] = rejectedBy
    if (first === undefined || lacksMasterauth(config, true) !== isMissing) return []
    const user = (accepted?.config ?? config).masteruser ?? ''
    const own = config.masteruser ? `masteruser '${config.masteruser}'` : 'no masteruser'
    const has = isMissing ? 'no masterauth' : `a masterauth and ${own}`
    const found = `The node has ${has}, and is rejected by ${rejectedBy.map(formatAddress).join(', ')}: ${first.reason}`
    if (accepted === undefined && /^NOPERM.*PSYNC/.test(first.reason))
      return [{ host, port, found, values: { replication_user: user || 'default' }, variant: 'denied' }]
    const needsNone = !isMissing && accepted?.config.masterauth === ''
    const password = needsNone ? '' : ({ passwordOf: user || 'default', on: 'node' } as const)
    return [{ host, port, found, values: { replication_user: user, password } }]
  })
}

export const masterauthMissing: Check = {
  ...ADVICE,
  code: 'masterauth-missing',
  trigger: 'A data node has no `masterauth`, and another requires authentication for `REPLCONF` or `PSYNC`.',
  find: (observation) => rejected(observation, true),
}

export const masterauthRejected: Check = {
  ...ADVICE,
  code: 'masterauth-rejected',
  trigger:
    "Another data node rejects a node's `masterauth` and `masteruser` (often missing), or denies `REPLCONF` or " +
    '`PSYNC` to that user.',
  find: (observation) => rejected(observation, false),
}
