import type { Address } from '../base/address.js'
import { excerpt } from '../base/excerpt.js'
import { describeServer, helloField, INFO_SECTIONS, type ServerDescription } from './description.js'
import { type Commands, isBusy } from './exchange.js'
import { parseInfo } from './info.js'
import { UserPermissions } from './permissions.js'
import type { SideConnection } from './side-connection.js'
import type { Sightings } from './sightings.js'

/** The role that a server reports. */
export type Role = 'master' | 'slave' | 'sentinel'

/** `refused` means that the password is wrong or missing. */
export type RoleAnswer =
  { readonly type: 'role'; readonly role: Role } | { readonly type: 'refused'; readonly reason: Error }

/** As much of a server's description as is known. */
export type Identity = Partial<ServerDescription>

const INFO: Commands = INFO_SECTIONS.map((section) => ['INFO', section])

/** ROLE and CLIENT ID can be denied or renamed, but every user may call HELLO, which gives both answers. */
const HELLO = ['HELLO', '2']

const toRole = (word: unknown): Role => {
  const role = String(word)
  if (role === 'replica') return 'slave'
  if (role === 'master' || role === 'slave' || role === 'sentinel') return role
  throw new Error(`the server reports the role '${excerpt(role)}'`)
}

/** Asks for the role and sends `others` in one round trip, and resolves with the role and the replies to `others`. */
const askRoleWith = async (
  connection: SideConnection,
  others: Commands,
  signal: AbortSignal,
  permissions: UserPermissions,
): Promise<[RoleAnswer, unknown[]]> => {
  const sendsRole = permissions.allows('role')
  const { replies, authError } = await connection.send([sendsRole ? ['ROLE'] : HELLO, ...others], signal)
  const reply = replies.shift()
  if (authError) return [{ type: 'refused', reason: authError }, replies]
  if (isUnauthenticated(reply)) return [{ type: 'refused', reason: reply }, replies]
  if (sendsRole && !permissions.note('role', reply)) {
    if (Array.isArray(reply)) return [{ type: 'role', role: toRole(reply[0]) }, replies]
    throw reply instanceof Error ? reply : new Error(`unexpected reply to ROLE: ${excerpt(JSON.stringify(reply))}`)
  }
  const hello = sendsRole ? (await connection.send([HELLO], signal)).replies[0] : reply
  // A server rejects a renamed ROLE before it looks at the password.
  if (isUnauthenticated(hello)) return [{ type: 'refused', reason: hello }, replies]
  if (hello instanceof Error) throw hello
  return [{ type: 'role', role: toRole(helloField(hello, 'role')) }, replies]
}

const isUnauthenticated = (reply: unknown): reply is Error =>
  reply instanceof Error && reply.message.startsWith('NOAUTH')

export const askRole = async (
  connection: SideConnection,
  signal: AbortSignal,
  permissions: UserPermissions = new UserPermissions(),
): Promise<RoleAnswer> => {
  const [answer] = await askRoleWith(connection, [], signal, permissions)
  return answer
}

/** The same as {@link askRoleWith}, together with the server's description. */
const describeWith = async (
  connection: SideConnection,
  others: Commands,
  signal: AbortSignal,
  permissions: UserPermissions,
): Promise<[RoleAnswer & ServerDescription, unknown[]]> => {
  const commands = permissions.allows('info') ? [...others, ...INFO] : others
  const [answer, replies] = await askRoleWith(connection, commands, signal, permissions)
  const sections = replies.splice(others.length)
  // A script can begin behind ROLE, and a missing section would pass for a missing permission.
  const busy = sections.find(isBusy)
  if (busy) throw busy
  // After a failed AUTH, the replies are those for the default user.
  if (answer.type === 'role') permissions.note('info', sections[0])
  // The role can change between ROLE and INFO, and the description belongs to the later one.
  const role = answer.type === 'role' && parseInfo(sections[INFO_SECTIONS.indexOf('replication')]).role
  return [{ ...answer, ...(role && { role: toRole(role) }), ...describeServer(connection.address, sections) }, replies]
}

/** Asks for the role, the description and the ID of a connection that a client is going to use, and names it. */
export const askForClient = async (
  connection: SideConnection,
  signal: AbortSignal,
  permissions: UserPermissions,
  name: string | undefined,
): Promise<RoleAnswer & ServerDescription> => {
  const greeting = name ? [...HELLO, 'SETNAME', name] : HELLO
  const [answer, [hello]] = await describeWith(connection, [greeting], signal, permissions)
  return { ...answer, clientId: Array.isArray(hello) ? helloField(hello, 'id') : undefined }
}

/** A connection to a data node that only asks for its role and description. */
export interface Interview {
  askRole(signal: AbortSignal): Promise<RoleAnswer>
  askRoleAndIdentity(signal: AbortSignal): Promise<RoleAnswer & Identity>
  whenEnded(listener: () => void): void
  end(): void
}

/** Each description that the node gives is added to `sightings`. */
export const interviewOn = (
  connection: SideConnection,
  sightings: Sightings,
  permissions: UserPermissions,
): Interview => {
  const { socket } = connection
  // An exchange leaves the socket paused, and a paused socket does not notice that the server has closed it.
  const resume = (): unknown => socket.resume()
  return {
    askRole: (signal) => askRole(connection, signal, permissions).finally(resume),
    askRoleAndIdentity: async (signal) => {
      const [answer] = await describeWith(connection, [], signal, permissions).finally(resume)
      sightings.add(answer)
      return answer
    },
    whenEnded: (listener) => socket.once('close', listener),
    end: () => socket.destroy(),
  }
}

/** Asks a node for its role and description on a connection of its own, and closes that connection. */
export const askOnce = async (
  prober: { interview(address: Address, signal: AbortSignal): Promise<Interview> },
  address: Address,
  signal: AbortSignal,
): Promise<RoleAnswer & Identity> => {
  const interview = await prober.interview(address, signal)
  return interview.askRoleAndIdentity(signal).finally(interview.end)
}
