import type { Address } from '../../base/address.js'
import type { Commands } from '../../server/exchange.js'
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
  return commands.filter((command) => !rulesAllow(rules, command)).map(nameOf)
}
