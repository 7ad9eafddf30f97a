import type { FinalState } from '../../workloads/writers/final-state.js'
import type { History, Op } from '../../workloads/writers/history.js'
import { atMostOf, type Check, type Evidence } from './evidence.js'

/** The writes of a run, compared with the final data. */
export interface Account {
  readonly attempted: number
  readonly acknowledged: number
  /** Acknowledged but missing. */
  readonly lost: readonly Op[]
  /** Present but never attempted. */
  readonly unexpected: readonly string[]
  /** Present although the client reported them as not executed. */
  readonly refuted: readonly Op[]
  /** Writes with an unknown outcome. */
  readonly uncertain: readonly Op[]
  /** Writes with an unknown outcome that are present. */
  readonly recovered: readonly Op[]
  /** Present more than once. */
  readonly repeated: readonly string[]
}

const repeatedIn = (ids: readonly string[]): readonly string[] => {
  const seen = new Set<string>()
  const repeated = new Set<string>()
  for (const id of ids) {
    if (seen.has(id)) repeated.add(id)
    seen.add(id)
  }
  return [...repeated]
}

/** Classifies every write by comparing the history with the final data. */
export const accountFor = (history: History, final: FinalState): Account => {
  const there = new Set(final.survivors)
  const attempted = new Set(history.ops.map((op) => op.id))
  const of = (outcome: Op['outcome']): readonly Op[] => history.ops.filter((op) => op.outcome === outcome)
  const isThere = (op: Op): boolean => there.has(op.id)
  const acknowledged = of('ok')
  const uncertain = of('unknown')
  return {
    attempted: attempted.size,
    acknowledged: acknowledged.length,
    lost: acknowledged.filter((op) => !isThere(op)),
    unexpected: [...there].filter((id) => !attempted.has(id)),
    refuted: of('fail').filter(isThere),
    uncertain,
    recovered: uncertain.filter(isThere),
    repeated: repeatedIn(final.survivors),
  }
}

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
