import type { Address } from '../../../base/address.js'
import { answering, type Forbidden, type Observation } from '../../cluster/observation.js'
import type { Case, Check } from '../check.js'

/** The ACL rules that allow a command. Channels are a permission of their own. */
const rightTo = (command: string): string[] =>
  command === 'SUBSCRIBE' ? ['&*', '+subscribe'] : [`+${command.toLowerCase().replace(' ', '|')}`]

/** A server that refuses these commands, if there are any. */
const refusing = ({ host, port }: Address, commands: readonly string[], found: string): Case[] =>
  commands.length === 0
    ? []
    : [{ host, port, found: `${found} ${commands.join(', ')}.`, values: { rights: commands.flatMap(rightTo) } }]

const forbidden = (observation: Observation, whose: keyof Forbidden): Case[] =>
  answering(observation).flatMap(({ word, ...node }) =>
    refusing(node, word.examined?.forbidden[whose] ?? [], 'It may not call'),
  )

/** The same at the sentinels, of the commands that count. */
const refused = ({ sentinels }: Observation, counts: (command: string) => boolean): Case[] =>
  sentinels.flatMap(({ seen, ...sentinel }) =>
    refusing(
      sentinel,
      seen.type === 'answered' ? seen.refused.filter(counts) : [],
      'The sentinel does not let it call',
    ),
  )

/** What a client of a program never asks a sentinel for. */
const ADMINISTRATIVE: ReadonlySet<string> = new Set(['INFO', 'SENTINEL CKQUORUM', 'SENTINEL FAILOVER'])

export const sentinelRights: Check = {
  code: 'sentinel-lacks-rights',
  trigger: "A data node's ACL denies a command of a failover to the user that the sentinels connect as.",
  severity: 'critical',
  means: 'The user that the sentinels are logged on as cannot do all that a failover takes: it would stop half-way.',
  cure: 'Give that user (sentinel auth-user) the rights:',
  command:
    'redis-cli -h {host} -p {port} ACL SETUSER {sentinel_user} "&*" +multi +exec +slaveof +ping +info +role +publish +subscribe "+config|rewrite" "+client|setname" "+client|kill" "+script|kill"',
  find: (observation) =>
    answering(observation).flatMap(({ word: { examined }, ...node }) =>
      refusing(node, examined?.forbidden.sentinel ?? [], 'It may not call').map((one) => ({
        ...one,
        values: { sentinel_user: examined?.sentinelUser ?? 'default' },
      })),
    ),
}

export const clientRights: Check = {
  code: 'client-lacks-rights',
  trigger: 'The user of `doctor` is denied a command that the client sends to a data node or a sentinel.',
  severity: 'warning',
  means: 'Clients with this user know less than they could: see docs/acl.md for what each right is needed for.',
  cure: 'Give the user the rights:',
  command: 'redis-cli -h {host} -p {port} ACL SETUSER {user} {rights}',
  find: (observation) => [
    ...forbidden(observation, 'client'),
    ...refused(observation, (command) => !ADMINISTRATIVE.has(command)),
  ],
}

export const switchoverRights: Check = {
  code: 'switchover-lacks-rights',
  trigger: 'The user of `doctor` is denied a command that a switchover or a full examination needs.',
  severity: 'note',
  means:
    'That is as it should be for a program; but this user can do no switchover, and what it may not read could not be examined here.',
  cure: 'For a switchover and a full examination use the users of docs/acl.md, or an administrator:',
  command: 'REDIS_USERNAME=default REDIS_PASSWORD=... switchmaster doctor',
  commandFor: {
    sentinel: 'REDIS_SENTINEL_USERNAME=default REDIS_SENTINEL_PASSWORD=... switchmaster doctor',
  },
  find: (observation) => [
    ...forbidden(observation, 'switchover'),
    ...refused(observation, (command) => ADMINISTRATIVE.has(command)),
  ],
}
