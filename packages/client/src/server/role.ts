import type { Socket } from 'node:net'
import { excerpt } from '../base/excerpt.js'
import type { Secrets } from '../options/resolved.js'
import { exchange } from './exchange.js'
import { parseReplication, type ReplicationInfo } from './replication.js'

/** What a server says it is. */
export type Role = 'master' | 'slave' | 'sentinel'

/** What came of asking. `refused` is an answer, too: the password is wrong, or missing. */
export type RoleAnswer =
  | { readonly type: 'role'; readonly role: Role }
  | { readonly type: 'refused'; readonly reason: Error }

/**
 * Asks a fresh connection for its ROLE, in one round trip, AUTH included. Where the user may not call ROLE (it is in
 * the ACL category @dangerous), or nobody may (`rename-command`), HELLO tells the same to everybody.
 */
export const askRole = async (socket: Socket, secrets: Secrets, signal: AbortSignal): Promise<RoleAnswer> =>
  readRole(socket, await logOnAnd(socket, secrets, [['ROLE']], signal), signal)

/** What a server tells of itself, where the user may call INFO. */
export interface Identity {
  readonly runId?: string | undefined
  /** Its version and its modules: equal for servers that know the same commands. */
  readonly software?: string | undefined
  readonly replication?: ReplicationInfo | undefined
  /** Whether it certainly has all its data: one that loads it says who it is, and refuses everything else. */
  readonly hasLoaded?: boolean | undefined
}

/** The same, and who the server is. */
export const askRoleAndIdentity = async (
  socket: Socket,
  secrets: Secrets,
  signal: AbortSignal,
): Promise<RoleAnswer & Identity> => {
  const questions = [['ROLE'], ...['server', 'modules', 'replication', 'persistence'].map((part) => ['INFO', part])]
  const replies = await logOnAnd(socket, secrets, questions, signal)
  return { ...(await readRole(socket, replies, signal)), ...readIdentity(replies.slice(2)) }
}

/** From the sections `server`, `modules`, `replication` and `persistence` of INFO. */
export const readIdentity = ([server, modules, replication, persistence]: readonly unknown[]): Identity => {
  if (typeof server !== 'string' || typeof modules !== 'string' || typeof replication !== 'string') return {}
  const software = [
    ...server.matchAll(/^(?:redis_version|redis_build_id|valkey_version):.*/gm),
    ...modules.matchAll(/^module:.*/gm),
  ]
  return {
    runId: /^run_id:(\w+)/m.exec(server)?.[1],
    software: software.map(([line]) => line.trim()).join(),
    replication: parseReplication(replication),
    hasLoaded: /^loading:0\r?$/m.test(String(persistence)),
  }
}

/** The reply to AUTH comes first, `undefined` where there is nothing to log on with. */
const logOnAnd = async (
  socket: Socket,
  secrets: Secrets,
  commands: ReadonlyArray<readonly string[]>,
  signal: AbortSignal,
): Promise<unknown[]> => {
  const auth = authCommand(secrets)
  return auth
    ? exchange(socket, [auth, ...commands], signal)
    : [undefined, ...(await exchange(socket, commands, signal))]
}

/** A password that the server does not ask for is no reason to stop: ioredis only warns about it. */
export const isRefusal = (logOn: unknown): logOn is Error =>
  logOn instanceof Error && !/without any password configured/.test(logOn.message)

const readRole = async (
  socket: Socket,
  [logOn, reply]: readonly unknown[],
  signal: AbortSignal,
): Promise<RoleAnswer> => {
  if (isRefusal(logOn)) {
    return { type: 'refused', reason: logOn }
  }
  if (Array.isArray(reply)) return { type: 'role', role: toRole(reply[0]) }
  if (!(reply instanceof Error)) throw new Error(`unexpected reply to ROLE: ${excerpt(JSON.stringify(reply))}`)
  if (reply.message.startsWith('NOAUTH')) return { type: 'refused', reason: reply }
  if (!/^(NOPERM|ERR unknown command)/.test(reply.message)) throw reply
  return { type: 'role', role: await roleFromHello(socket, signal) }
}

/** What AUTH takes. */
export interface LogOn {
  readonly username?: string | undefined
  readonly password?: string | undefined
}

export const authCommand = ({ username, password }: LogOn): string[] | undefined => {
  if (!password) return undefined
  return username ? ['AUTH', username, password] : ['AUTH', password]
}

const roleFromHello = async (socket: Socket, signal: AbortSignal): Promise<Role> => {
  const [reply] = await exchange(socket, [['HELLO', '2']], signal)
  if (reply instanceof Error) throw reply
  const flat = Array.isArray(reply) ? reply.map(String) : []
  return toRole(flat[flat.indexOf('role') + 1])
}

const toRole = (word: unknown): Role => {
  const role = String(word)
  if (role === 'replica') return 'slave'
  if (role === 'master' || role === 'slave' || role === 'sentinel') return role
  throw new Error(`the server reports the role '${excerpt(role)}'`)
}

/** A connection to a data node for nothing but the question who it is. */
export interface Interview {
  askRole(signal: AbortSignal): Promise<RoleAnswer>
  askRoleAndIdentity(signal: AbortSignal): Promise<RoleAnswer & Identity>
  whenEnded(listener: () => void): void
  end(): void
}

/** The same on a socket: the first question logs on, too. */
export const interviewOn = (socket: Socket, secrets: Secrets): Interview => {
  let unsaid = secrets
  const ask = async <T>(
    question: (socket: Socket, secrets: Secrets, signal: AbortSignal) => Promise<T>,
    signal: AbortSignal,
  ): Promise<T> => {
    const said = unsaid
    unsaid = {}
    const answer = await question(socket, said, signal)
    // The end of a socket that is not read goes unnoticed.
    socket.resume()
    return answer
  }
  return {
    askRole: (signal) => ask(askRole, signal),
    askRoleAndIdentity: (signal) => ask(askRoleAndIdentity, signal),
    whenEnded: (listener) => socket.once('close', listener),
    end: () => socket.destroy(),
  }
}
