import type { Address } from '../../base/address.js'
import type { TopologyConnector } from '../../connection/connector.js'
import type { Identity, RoleAnswer } from '../../server/role.js'

/** Asks a node for its state on a new connection, because the client's own may be paused, blocked or inside a MULTI. */
export const askNode = async (
  connector: TopologyConnector,
  node: Address,
  signal: AbortSignal,
): Promise<RoleAnswer & Identity> => {
  const interview = await connector.interview(node, signal)
  try {
    return await interview.askRoleAndIdentity(signal)
  } finally {
    interview.end()
  }
}
