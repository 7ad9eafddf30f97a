import type { Address } from '#library/base/address.js'
import { answering, type Forbidden, type Observation } from '../../cluster/observation.js'
import type { Case, Check } from '../check.js'
import { ruleFor } from '../permissions.js'

/** The ACL rules that allow a command. Channels are a permission of their own. */
const rightTo = (command: string): string[] => (command === 'SUBSCRIBE' ? ['&*', '+subscribe'] : [ruleFor(command)])

/** A server that refuses these commands, if there are any. */
const refusing = ({ host, port }: Address, commands: readonly string[], found: string): Case[] =>
  commands.length === 0
    ? []
    : [{ host, port, found: `${found} ${commands.join(', ')}.`, values: { rights: commands.flatMap(rightTo) } }]

const forbidden = (observation: Observation, whose: keyof Forbidden): Case[] =>
  answering(observation).flatMap(({ word, ...node }) =>
    refusing(node, word.examined?.forbidden[whose] ?? [], 'The user may not call'),
  )

/** The write lease needs WAIT, and only a user who writes has a lease. */
const withoutWait = (observation: Observation): Case[] =>
  answering(observation).flatMap(({ word: { examined }, ...node }) => {
    const lacksWait = examined?.probe?.mayWait === false && examined.probe.write.type !== 'denied'
    return refusing(node, lacksWait ? ['WAIT'] : [], 'The user may not call')
  })

/** `marker-denied` reports a user who cannot use the marker at all. */
const withoutStoredReplies = (observation: Observation): Case[] =>
  answering(observation).flatMap(({ word: { examined }, ...node }) =>
    examined?.marker?.denied.length === 0
      ? refusing(node, examined.marker.deniedForReplies, 'Replies are not stored, because the user may not call')
      : [],
  )

/** The same at the sentinels, of the commands that count. */
const refused = ({ sentinels }: Observation, counts: (command: string) => boolean): Case[] =>
  sentinels.flatMap(({ seen, ...sentinel }) =>
    refusing(
      sentinel,
      seen.type === 'answered' ? seen.refused.filter(counts) : [],
      'On this sentinel, the user may not call',
    ),
  )

/** What a client of a program never asks a sentinel for. */
const ADMINISTRATIVE: ReadonlySet<string> = new Set(['INFO', 'SENTINEL CKQUORUM', 'SENTINEL FAILOVER'])

export const sentinelRights: Check = {
  code: 'sentinel-lacks-rights',
  trigger: "A data node's ACL denies a failover command to the sentinels' user.",
  severity: 'critical',
  means: 'A failover would stop partway.',
  cure: 'Grant the permissions to that user (sentinel auth-user):',
  command:
    'redis-cli -h {host} -p {port} ACL SETUSER {sentinel_user} "&*" +multi +exec +slaveof +ping +info +role +publish +subscribe "+config|rewrite" "+client|setname" "+client|kill" "+script|kill"',
  find: (observation) =>
    answering(observation).flatMap(({ word: { examined }, ...node }) =>
      refusing(node, examined?.forbidden.sentinel ?? [], 'The user may not call').map((one) => ({
        ...one,
        values: { sentinel_user: examined?.sentinelUser ?? 'default' },
      })),
    ),
}

export const hookRights: Check = {
  code: 'hook-lacks-rights',
  trigger: "A sentinel has the failover hook, and a server's ACL denies one of its commands to the sentinels' user.",
  severity: 'warning',
  means: 'Failovers can take longer, and a planned one can lose writes or messages.',
  cure: 'Grant the permissions to that user:',
  command: 'redis-cli -h {host} -p {port} ACL SETUSER {sentinel_user} {rights}',
  find: (observation) =>
    (observation.deniedToHook ?? []).map(({ host, port, user, rules }) => ({
      host,
      port,
      found: `The hook's user ${user} needs ${rules.join(' ')}.`,
      values: { sentinel_user: user, rights: rules },
    })),
}

export const clientRights: Check = {
  code: 'client-lacks-rights',
  trigger: 'The user of `doctor` is denied a command that the client sends.',
  severity: 'warning',
  means: 'Some client features do not work with this user; see docs/security.md.',
  cure: 'Grant the permissions:',
  command: 'redis-cli -h {host} -p {port} ACL SETUSER {user} {rights}',
  find: (observation) => [
    ...forbidden(observation, 'client'),
    ...withoutWait(observation),
    ...withoutStoredReplies(observation),
    ...refused(observation, (command) => !ADMINISTRATIVE.has(command)),
  ],
}

export const switchoverRights: Check = {
  code: 'switchover-lacks-rights',
  trigger: 'The user of `doctor` is denied a command that a switchover or a check needs.',
  severity: 'note',
  means: 'This is normal for an application user. Some checks were skipped.',
  cure: 'Use an administrator, or the users in docs/security.md:',
  command: 'REDIS_USERNAME=default REDIS_PASSWORD=... switchmaster doctor',
  commandFor: {
    sentinel: 'REDIS_SENTINEL_USERNAME=default REDIS_SENTINEL_PASSWORD=... switchmaster doctor',
  },
  find: (observation) => [
    ...forbidden(observation, 'switchover'),
    ...refused(observation, (command) => ADMINISTRATIVE.has(command)),
  ],
}
