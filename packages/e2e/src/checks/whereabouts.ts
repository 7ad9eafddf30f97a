import type { Op } from '../traffic/history.js'
import { atMostOf, type Check, type Evidence } from './evidence.js'
import { accountFor } from './lost-writes.js'

/** What a server takes with it that has not been looked at since. */
const UNSEEN_MS = 500

/** An acknowledged write that is gone. */
export interface LostWrite {
  readonly op: Op
  /** The servers that have held it; none where nobody was seen with it. */
  readonly heldBy: readonly string[]
  /** The server that acknowledged it, as the client says; where it does not tell, the first that was seen with it. */
  readonly node: string | undefined
}

/** Where each of the lost writes has been. */
export const lostWrites = ({ history, final, nodes = [] }: Evidence): readonly LostWrite[] => {
  const holders = Object.entries(final.gone ?? {}).map(([name, ids]) => [name, new Set(ids)] as const)
  return accountFor(history, final).lost.map((op) => {
    const heldBy = holders.flatMap(([name, ids]) => (ids.has(op.id) ? [name] : []))
    return { op, heldBy, node: nodes.find(({ address }) => address === op.server)?.name ?? heldBy[0] }
  })
}

/** The ids of lost writes by the node that had acknowledged them; `nobody` has those that no server was seen with. */
export const lostByNode = (evidence: Evidence): Readonly<Record<string, readonly string[]>> =>
  Object.fromEntries(
    [...Map.groupBy(lostWrites(evidence), ({ node }) => node ?? 'nobody')].map(([node, writes]) => [
      node,
      writes.map(({ op }) => op.id),
    ]),
  )

/** When a server lost what it held: it ended, or became a replica. */
const lossesOfData = ({ events, samples = [] }: Evidence): readonly number[] => {
  const roles = new Map<string, string>()
  const demotions = samples.filter(({ node, role }) => {
    const before = roles.get(node)
    roles.set(node, role)
    return before === 'master' && role === 'slave'
  })
  return [...events.filter(({ kind }) => kind === 'exit'), ...demotions].map(({ at }) => at)
}

/** Writes that a client called acknowledged although no server has ever held them, and none was lost that could have. */
export const neverWritten = (evidence: Evidence): Check => {
  const times = lossesOfData(evidence)
  const wentWithServer = ({ tDone }: Op): boolean => times.some((at) => Math.abs(tDone - at) < UNSEEN_MS)
  const invented = lostWrites(evidence).filter(({ op, heldBy }) => heldBy.length === 0 && !wentWithServer(op))
  return atMostOf(
    'unreceived-writes',
    invented.map(({ op }) => op.id),
    0,
  )
}
