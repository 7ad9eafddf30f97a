import { serverOf } from '../server/description.js'
import { parseInfo } from '../server/info.js'
import { hasChild } from '../server/persistence.js'
import { type Access, permissionsOn } from './access.js'
import { nodeEndpoint } from './connect-to.js'

/**
 * Whether the server could close this connection without the client noticing, because a child process has a copy of the
 * socket. A connection that is opened after the fork is not affected. It never rejects, and asks only servers before Redis 7.2.
 */
export const mayBeHeldOpen = async (socket: object | undefined, access: Access): Promise<boolean> => {
  const server = serverOf(socket)
  if (!server?.abilities.childHoldsConnections) return false
  const endpoint = nodeEndpoint(server.address, access.settings)
  const permissions = permissionsOn(server.address, access)
  const inspection = await access.watch.inspector.ask(endpoint, [['INFO', 'persistence']], 0, permissions)
  return hasChild(parseInfo(inspection?.replies[0]))
}
