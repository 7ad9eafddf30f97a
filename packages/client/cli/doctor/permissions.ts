import type { Address } from '#library/base/address.js'
import { HANDOVER_CHANNEL } from '#library/pubsub/channels.js'
import type { Commands } from '#library/server/exchange.js'
import { isForbidden, nameOf } from '../cluster/ask.js'
import { type Entry, visit } from '../cluster/visit.js'

/** What a client asks a data node for. */
export const CLIENT: Commands = [['ROLE'], ['INFO', 'server'], ['COMMAND']]

/**
 * What a client and a switchover want of a sentinel beside what is asked here anyway. No master has an empty name, so the
 * failover is refused in any case, and how tells whether the user may ask for one. After SUBSCRIBE nothing else is answered.
 */
export const OF_SENTINELS: Commands = [['PING'], ['SENTINEL', 'FAILOVER', ''], ['SUBSCRIBE', '+switch-master']]

/** What a sentinel tells a data node, in sentinel.c. */
export const SENTINEL: Commands = [
  ['PING'],
  ['INFO'],
  ['PUBLISH', '__sentinel__:hello', ''],
  ['SUBSCRIBE', '__sentinel__:hello'],
  ['MULTI'],
  ['EXEC'],
  ['SLAVEOF', 'NO', 'ONE'],
  ['CONFIG', 'REWRITE'],
  ['CLIENT', 'KILL', 'TYPE', 'normal'],
  ['SCRIPT', 'KILL'],
]

/** What a switchover tells the nodes. */
export const SWITCHOVER: Commands = [
  ['CLIENT', 'PAUSE', '1', 'WRITE'],
  ['CLIENT', 'KILL', 'TYPE', 'normal'],
  ['CONFIG', 'SET', 'replica-priority', '100'],
  ['CONFIG', 'REWRITE'],
  ['REPLICAOF', 'NO', 'ONE'],
]

/** What a sentinel sends to its peers to agree that the master is down and to elect a leader. */
export const ELECTION: Commands = [['PING'], ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', '127.0.0.1', '6379', '0', '*']]

type Servers = 'nodes' | 'sentinels'

/** What the failover hook sends, as the sentinels' users. A test compares the manual with this list. */
export const HOOK_COMMANDS: Readonly<Record<Servers, Commands>> = {
  nodes: [
    ['INFO'],
    ['SLAVEOF', 'NO', 'ONE'],
    ['CONFIG', 'REWRITE'],
    ['CLIENT', 'PAUSE', '1', 'WRITE'],
    ['CLIENT', 'UNPAUSE'],
    ['CLIENT', 'LIST'],
    ['CLIENT', 'KILL', 'TYPE', 'normal'],
    ['PUBSUB', 'NUMSUB'],
    ['PUBLISH', HANDOVER_CHANNEL, ''],
  ],
  sentinels: [
    ['SENTINEL', 'MASTER', ''],
    ['SENTINEL', 'REPLICAS', ''],
    ['SENTINEL', 'SENTINELS', ''],
    ['SENTINEL', 'MYID'],
    ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', ''],
    ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', '127.0.0.1', '6379', '0', '*'],
    ['PUBLISH', '__sentinel__:hello', ''],
    ['SENTINEL', 'FAILOVER', ''],
  ],
}

/** With TLS, the hook also keeps connections ready. */
export const HOOK_TLS_COMMANDS: Readonly<Record<Servers, Commands>> = {
  nodes: [['CLIENT', 'SETNAME', '']],
  sentinels: [['SUBSCRIBE', '+elected-leader', '+switch-master']],
}

/** What the hook's listener sends to its own sentinel. */
const LISTENER_COMMANDS: Commands = [
  [
    'SUBSCRIBE',
    '+elected-leader',
    '+selected-slave',
    '+switch-master',
    '-failover-abort-not-elected',
    '+monitor',
    '+odown',
  ],
  ['CLIENT', 'SETNAME', ''],
  ['SENTINEL', 'DEBUG'],
]

/** The rules that the hook needs only to repeat a tied election, and to shorten the wait for that. */
export const TIE_RULES: Readonly<Record<'repeat' | 'shorten', string>> = {
  repeat: '+sentinel|failover',
  shorten: '+sentinel|debug',
}

export const hookCommands = (on: Servers, has: Readonly<Record<'tls' | 'listener', boolean>>): Commands => [
  ...HOOK_COMMANDS[on],
  ...(has.tls ? HOOK_TLS_COMMANDS[on] : []),
  ...(has.listener && on === 'sentinels' ? LISTENER_COMMANDS : []),
]

const channelsOf = ([name, ...args]: readonly string[]): string[] => {
  if (name === 'PUBLISH') return args.slice(0, 1)
  return name === 'SUBSCRIBE' ? args : []
}

/** The ACL rule for a command's name, such as `CLIENT LIST`. */
export const ruleFor = (name: string): string => `+${name.toLowerCase().replace(' ', '|')}`

/** The ACL rules that allow these commands and their channels. */
export const aclRules = (commands: Commands): string[] => [
  ...new Set([...commands.map(nameOf).map(ruleFor), ...commands.flatMap(channelsOf).map((channel) => `&${channel}`)]),
]

export const hookRules = (on: Servers): string[] => aclRules(hookCommands(on, { tls: true, listener: true }))

/** The users of the sentinels' connections, from CLIENT LIST: those for commands are called `sentinel-<id>-cmd`. */
export const sentinelUsersIn = (clients: string): string[] => [
  ...new Set([...clients.matchAll(/ name=sentinel-\w+-cmd .* user=(\S+)/g)].map(([, user = '']) => user)),
]

const ADMIN = ['admin', 'slow', 'dangerous']

/** The ACL categories that Redis 6.2 gives to the commands that `doctor` asks about. */
const CATEGORIES_IN_REDIS_6: Readonly<Record<string, readonly string[]>> = {
  ping: ['fast', 'connection'],
  info: ['slow', 'dangerous'],
  publish: ['pubsub', 'fast'],
  pubsub: ['pubsub', 'slow'],
  subscribe: ['pubsub', 'slow'],
  multi: ['fast', 'transaction'],
  exec: ['slow', 'transaction'],
  script: ['slow', 'scripting'],
  get: ['read', 'string', 'fast'],
  set: ['write', 'string', 'slow'],
  client: [...ADMIN, 'connection'],
  config: ADMIN,
  psync: ADMIN,
  replicaof: ADMIN,
  sentinel: ADMIN,
  slaveof: ADMIN,
}

/** Whether the command rules of a Redis 6.2 user, such as `-@all +ping`, allow a command. The last matching rule wins. */
export const rulesAllow = (rules: string, command: readonly string[]): boolean => {
  const [name = '', subcommand] = command.map((word) => word.toLowerCase())
  const categories = ['all', ...(CATEGORIES_IN_REDIS_6[name] ?? [])].map((category) => `@${category}`)
  const matching = [name, `${name}|${subcommand}`, ...categories]
  const last = rules.split(' ').findLast((rule) => matching.includes(rule.slice(1).toLowerCase()))
  return last?.startsWith('+') ?? false
}

/** Only the text before a pattern's first wildcard is compared, so that no channel is falsely reported as denied. */
const mayMatch = (pattern: string, channel: string): boolean => {
  const wildcard = pattern.search(/[*?[\\]/)
  return wildcard < 0 ? pattern === channel : channel.startsWith(pattern.slice(0, wildcard))
}

const lacksDryRun = (reply: unknown): boolean => reply instanceof Error && /unknown subcommand/i.test(reply.message)

/**
 * The commands that a server's ACL denies to a user, without running them. The result is `undefined` if the server does not
 * tell, for example because our own user may not ask.
 */
export const deniedTo = async (
  user: string,
  commands: Commands,
  address: Address,
  entry: Entry,
): Promise<string[] | undefined> => {
  const dryRuns = commands.map((command) => ['ACL', 'DRYRUN', user, ...command])
  const verdicts = await visit(address, entry, dryRuns)
  if (verdicts.type === 'unreached' || verdicts.replies.some(isForbidden)) return undefined
  const { replies } = verdicts
  // The verdict is `OK` or a sentence. An error is about the question.
  if (!replies.some(lacksDryRun))
    return commands.filter((_, index) => typeof replies[index] === 'string' && replies[index] !== 'OK').map(nameOf)
  const described = await visit(address, entry, [['ACL', 'GETUSER', user]])
  const [fields] = described.type === 'answered' ? described.replies : []
  if (!Array.isArray(fields)) return undefined
  const rules = String(fields[fields.indexOf('commands') + 1])
  const patterns: unknown = fields[fields.indexOf('channels') + 1]
  const mayUse = (channel: string): boolean =>
    !Array.isArray(patterns) || patterns.some((pattern) => mayMatch(String(pattern), channel))
  return commands.filter((command) => !rulesAllow(rules, command) || !channelsOf(command).every(mayUse)).map(nameOf)
}
