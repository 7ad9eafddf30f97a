import { connect } from 'node:net'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'

/** A command, or a subcommand such as `client|list`, as the server describes it. */
export interface Command {
  readonly name: string
  /** The least number of words, including its name. */
  readonly words: number
  readonly hasKeys: boolean
  readonly categories: readonly string[]
}

type Description = [string, number, string[], number, number, number, string[], unknown?, unknown?, Description[]?]

const commandOf = ([name, arity, flags, firstKey, , , categories]: Description): Command => ({
  name: name.toLowerCase(),
  words: Math.abs(arity),
  hasKeys: firstKey > 0 || flags.includes('movablekeys'),
  categories,
})

/** Redis 6.2 names its subcommands only in the replies to HELP. CLUSTER counts as one command, because it is turned off. */
const CONTAINERS_OF_REDIS_6 =
  'acl client command config debug latency memory module object pubsub script sentinel slowlog xgroup xinfo'.split(' ')

/** HELP omits these. The sentinels use the first to elect a leader. */
const UNLISTED_IN_REDIS_6 = ['sentinel|is-master-down-by-addr', 'sentinel|slaves']

const subcommandsFromHelp = async (server: ServerProcess, container: Command): Promise<Command[]> => {
  const help = (await server.ask(container.name, 'HELP')) as string[]
  const listed = help.slice(1).flatMap((line) => /^[A-Z][A-Z-]+/.exec(line) ?? [])
  const names = [
    ...listed.map((word) => `${container.name}|${word.toLowerCase()}`),
    ...UNLISTED_IN_REDIS_6.filter((name) => name.startsWith(`${container.name}|`)),
  ]
  return [...new Set(names)].map((name) => ({ ...container, name }))
}

/** Every command and subcommand of a server. */
export const commandsOf = async (server: ServerProcess): Promise<Command[]> => {
  const commands: Command[] = []
  for (const description of (await server.ask('COMMAND')) as Description[]) {
    const command = commandOf(description)
    const needsHelp = !description[9] && CONTAINERS_OF_REDIS_6.includes(command.name)
    const subcommands = needsHelp ? await subcommandsFromHelp(server, command) : (description[9] ?? []).map(commandOf)
    if (subcommands.length === 0 || command.words === 1) commands.push(command)
    commands.push(...subcommands)
  }
  return commands
}

/** A call with enough arguments to reach the permission check. They are no numbers, so nothing blocks. */
const callOf = ({ name, words }: Command): string[] => {
  const call = name.split('|')
  return [...call, ...Array.from({ length: words - call.length }, () => 'x')]
}

export interface Login {
  readonly host: string
  readonly port: number
  readonly username: string
  readonly password: string
}

const encode = (call: readonly string[]): string =>
  `*${call.length}\r\n${call.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('')}`

/** No server knows this command, so its error marks the end of the replies in any state of a connection. */
const LAST = 'end-of-calls'

/** Sends the calls on a new connection, and returns the raw replies. A client library would act on some of the commands itself. */
export const outcomeOf = async (
  { host, port, username, password }: Login,
  ...calls: (readonly string[])[]
): Promise<string> => {
  const socket = connect({ host, port }).setEncoding('utf8')
  socket.setTimeout(20_000, () => socket.destroy(new Error(`The server did not finish ${calls.join(' ')}.`)))
  // RESET logs out, and Valkey then replies NOAUTH even to an unknown command.
  const auth = ['AUTH', username, password]
  socket.write([auth, ...calls, auth, [LAST]].map(encode).join(''))
  let replies = ''
  for await (const chunk of socket) {
    replies += chunk
    if (replies.includes(LAST)) break
  }
  return replies
}

/** The ways to run a call. */
export const ROUTES = {
  directly: (call) => [call],
  'in a transaction': (call) => [['MULTI'], call, ['EXEC']],
  'in a script': (call) => [['EVAL', 'return redis.call(unpack(ARGV))', '0', ...call]],
} satisfies Record<string, (call: string[]) => string[][]>

/** The denial of a key or a channel does not match, because the command itself is then permitted. */
const DENIED = /no permissions to run the '|can't run this command/

/** The server can refuse a command on a route before it checks the permission. */
const UNAVAILABLE = /not allowed (from script|inside a transaction)/

/**
 * The names of the commands that the user may run. Redis 6.2 has no ACL DRYRUN, so this really sends each one, and the server
 * must be disposable. Any outcome but a denial counts as permitted.
 */
export const permitted = async (
  login: Login,
  commands: readonly Command[],
  route: keyof typeof ROUTES = 'directly',
): Promise<string[]> => {
  const names: string[] = []
  for (const command of commands) {
    const outcome = await outcomeOf(login, ...ROUTES[route](callOf(command)))
    if (!DENIED.test(outcome) && !UNAVAILABLE.test(outcome)) names.push(command.name)
  }
  return names.sort()
}
