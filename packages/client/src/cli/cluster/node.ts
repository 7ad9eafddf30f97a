import type { Address } from '../../base/address.js'
import { parseInfo } from '../../server/info.js'
import type { NodeSeen } from './observation.js'
import { type Entry, visit } from './visit.js'

/** The role in Redis' own word. Where the user may not call ROLE, INFO tells it. */
const roleOf = (role: unknown, info: Record<string, string>): string =>
  Array.isArray(role) ? String(role[0]) : (info.role ?? 'unknown')

/** Asks a data node who it is. */
export const askNode = async ({ host, port }: Address, entry: Entry): Promise<NodeSeen> => {
  const answer = await visit({ host, port }, entry, [['ROLE'], ['INFO']])
  if (answer.type === 'unreached') return { host, port, seen: answer }
  const [role, text] = answer.replies
  const info = parseInfo(text)
  const { roundTripMs } = answer
  return { host, port, seen: { type: 'answered', role: roleOf(role, info), info, roundTripMs, examined: undefined } }
}
