import { formatAddress } from '../../../base/address.js'
import { lacksMasterauth } from '../../../switchover/preflight.js'
import { answering, type Observation } from '../../cluster/observation.js'
import type { Case, Check } from '../check.js'

const ADVICE = {
  severity: 'critical',
  means: 'The node cannot replicate after its next reconnect or demotion.',
  cure: 'Set the replication credentials, also in redis.conf:',
  command:
    'redis-cli -h {host} -p {port} CONFIG SET masteruser {replication_user} && redis-cli -h {host} -p {port} CONFIG SET masterauth {password}',
} as const

const rejected = (observation: Observation, isMissing: boolean): Case[] => {
  const nodes = answering(observation).flatMap(({ host, port, word: { examined } }) =>
    examined?.rejectedBy ? [{ host, port, config: examined.config, rejectedBy: examined.rejectedBy }] : [],
  )
  const accepted = nodes.find(({ rejectedBy }) => rejectedBy.length === 0)
  return nodes.flatMap(({ host, port, config, rejectedBy }) => {
    const [first] = rejectedBy
    if (first === undefined || lacksMasterauth(config, true) !== isMissing) return []
    const user = (accepted?.config ?? config).masteruser ?? ''
    const own = config.masteruser ? `masteruser '${config.masteruser}'` : 'no masteruser'
    const has = isMissing ? 'no masterauth' : `a masterauth and ${own}`
    const found = `The node has ${has}, and is rejected by ${rejectedBy.map(formatAddress).join(', ')}: ${first.reason}`
    const needsNone = !isMissing && accepted?.config.masterauth === ''
    const password = needsNone ? '' : ({ passwordOf: user || 'default', on: 'node' } as const)
    return [{ host, port, found, values: { replication_user: user, password } }]
  })
}

export const masterauthMissing: Check = {
  ...ADVICE,
  code: 'masterauth-missing',
  trigger: 'A data node has no `masterauth`, and another requires authentication for `REPLCONF`.',
  find: (observation) => rejected(observation, true),
}

export const masterauthRejected: Check = {
  ...ADVICE,
  code: 'masterauth-rejected',
  trigger:
    "Another data node rejects a node's `masterauth` and `masteruser` (often missing), or denies `REPLCONF` to " +
    'that user.',
  find: (observation) => rejected(observation, false),
}
