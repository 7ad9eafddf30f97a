import type { Address } from '../base/address.js'
import { excerpt } from '../base/excerpt.js'
import { describeServer, helloField, INFO_SECTIONS, type ServerDescription } from './description.js'
import { type Commands, isDenied } from './exchange.js'
import type { SideConnection } from './side-connection.js'
import type { Sightings } from './sightings.js'

/** The role that a server reports. */
export type Role = 'master' | 'slave' | 'sentinel'

/** `refused` means that the password is wrong or missing. */
export type RoleAnswer =
  | { readonly type: 'role'; readonly role: Role }
  | { readonly type: 'refused'; readonly reason: Error }

/** As much of a server's description as is known. */
export type Identity = Partial<ServerDescription>

const INFO: Commands = INFO_SECTIONS.map((section) => ['INFO', section])

const toRole = (word: unknown): Role => {
  const role = String(word)
  if (role === 'replica') return 'slave'
  if (role === 'master' || role === 'slave' || role === 'sentinel') return role
  throw new Error(`the server reports the role '${excerpt(role)}'`)
}

/** Sends ROLE and `others` in one round trip, and resolves with the role and the replies to `others`. */
const askRoleWith = async (
  connection: SideConnection,
  others: Commands,
  signal: AbortSignal,
): Promise<[RoleAnswer, unknown[]]> => {
  const { replies, authError } = await connection.send([['ROLE'], ...others], signal)
  const reply = replies.shift()
  if (authError) return [{ type: 'refused', reason: authError }, replies]
  if (Array.isArray(reply)) return [{ type: 'role', role: toRole(reply[0]) }, replies]
  if (!(reply instanceof Error)) throw new Error(`unexpected reply to ROLE: ${excerpt(JSON.stringify(reply))}`)
  if (reply.message.startsWith('NOAUTH')) return [{ type: 'refused', reason: reply }, replies]
  if (!isDenied(reply)) throw reply
  // ROLE is in the ACL category @dangerous and can be renamed, but every user may call HELLO.
  const [hello] = (await connection.send([['HELLO', '2']], signal)).replies
  if (hello instanceof Error) throw hello
  return [{ type: 'role', role: toRole(helloField(hello, 'role')) }, replies]
}

export const askRole = async (connection: SideConnection, signal: AbortSignal): Promise<RoleAnswer> => {
  const [answer] = await askRoleWith(connection, [], signal)
  return answer
}

export const askRoleAndIdentity = async (
  connection: SideConnection,
  signal: AbortSignal,
): Promise<RoleAnswer & ServerDescription> => {
  const [answer, sections] = await askRoleWith(connection, INFO, signal)
  return { ...answer, ...describeServer(connection.address, sections) }
}

/** The same for a connection that a client is going to use, together with the connection's ID. */
export const askForClient = async (
  connection: SideConnection,
  signal: AbortSignal,
): Promise<RoleAnswer & ServerDescription> => {
  // Unlike CLIENT ID, HELLO needs no permission.
  const [answer, [hello, ...sections]] = await askRoleWith(connection, [['HELLO', '2'], ...INFO], signal)
  const clientId = Array.isArray(hello) ? helloField(hello, 'id') : undefined
  return { ...answer, ...describeServer(connection.address, sections), clientId }
}

/** A connection to a data node that only asks for its role and description. */
export interface Interview {
  askRole(signal: AbortSignal): Promise<RoleAnswer>
  askRoleAndIdentity(signal: AbortSignal): Promise<RoleAnswer & Identity>
  whenEnded(listener: () => void): void
  end(): void
}

/** Each description that the node gives is added to `sightings`. */
export const interviewOn = (connection: SideConnection, sightings: Sightings): Interview => {
  const { socket } = connection
  // An exchange leaves the socket paused, and a paused socket does not notice that the server has closed it.
  const resume = (): unknown => socket.resume()
  return {
    askRole: (signal) => askRole(connection, signal).finally(resume),
    askRoleAndIdentity: async (signal) => {
      const answer = await askRoleAndIdentity(connection, signal).finally(resume)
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
