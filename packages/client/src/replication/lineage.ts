import { formatAddress } from '../base/address.js'
import type { ReplicationInfo } from '../server/replication.js'
import { hasParent, type Position, type Sighting } from '../server/sightings.js'

/** How much of one history another one has: everything up to the offset `least`, and nothing beyond `most`. */
export interface Shared {
  readonly least: number
  readonly most: number
}

/** How a history began. After a restart it has some or all of its parent, and its offsets start again from 0. */
interface Origin extends Shared {
  readonly parent: string
  readonly isRestart: boolean
}

/** The origin of each replication ID, where it is known. */
export type Lineage = ReadonlyMap<string, Origin>

const ALL: Shared = { least: Infinity, most: Infinity }
const UNKNOWN: Shared = { least: -1, most: Infinity }

export const isExact = ({ least, most }: Shared): boolean => least === most

/** A replica tells how far it had come itself, and its new master may have been further. */
const forkOf = ({ role, formerHistory, formerEnd }: Position): Origin => ({
  parent: formerHistory,
  least: formerEnd - 1,
  most: role === 'master' ? formerEnd - 1 : Infinity,
  isRestart: false,
})

/** Whether the next master has a write that its own master had at the offset `upTo`, and lacked at the offset `after`. */
export const hasWrite = ({ least, most }: Shared, upTo: number, after: number = -Infinity): boolean | undefined => {
  if (upTo <= least) return true
  return after >= most ? false : undefined
}

/** Whether a master is known to have had everything up to this point of its predecessor when it was promoted. */
export const hasInherited = (
  next: Position | undefined,
  point: { readonly history: string | undefined; readonly offset: number | undefined } | undefined,
): boolean =>
  next?.role === 'master' &&
  next.formerHistory === point?.history &&
  hasWrite(forkOf(next), point.offset ?? Infinity) === true

/** The same during a failover, for everything that the old master has executed. `undefined`: that is not decided yet. */
export const hasSurvived = (old: ReplicationInfo, next: ReplicationInfo | undefined): boolean | undefined => {
  // A demoted master is granted a partial resync, and keeps its former history, only if it is not ahead of the new one.
  if (old.role === 'slave' && old.linked) return hasParent(old)
  // Until then it reports its own last offset, or 1 once it has discarded that for a full resync.
  if (old.role === 'slave') return (old.offset > 1 && hasInherited(next, old)) || undefined
  if (next?.role === 'master') return hasInherited(next, old)
  return next?.history === old.history && next.offset >= old.offset ? true : undefined
}

/** `before` is the previous sighting at the same address. */
const originOf = ({ runId, replication }: Sighting, before: Sighting | undefined): Origin | undefined => {
  const { role, history } = replication
  if (hasParent(replication)) return forkOf(replication)
  if (role !== 'master' || before?.replication.role !== 'master' || before.replication.history === history)
    return undefined
  // A master takes a new ID, and keeps its data, when it creates or frees its replication backlog.
  const isRestart = before.runId !== runId
  return { parent: before.replication.history, ...(isRestart ? UNKNOWN : ALL), isRestart }
}

export const lineageOf = (sightings: readonly Sighting[]): Lineage => {
  const lineage = new Map<string, Origin>()
  const latest = new Map<string, Sighting>()
  for (const sighting of sightings) {
    const [node, { history }] = [formatAddress(sighting.address), sighting.replication]
    const [origin, known] = [originOf(sighting, latest.get(node)), lineage.get(history)]
    if (origin && (!known || (!isExact(known) && origin.least >= known.least))) lineage.set(history, origin)
    latest.set(node, sighting)
  }
  return lineage
}

/** A history and its known ancestors, nearest first, each with how much of it the history has, in the ancestor's offsets. */
const ancestorsOf = (lineage: Lineage, history: string): Map<string, Omit<Origin, 'parent'>> => {
  let path = { ...ALL, isRestart: false }
  const ancestors = new Map([[history, path]])
  for (let at = lineage.get(history); at && !ancestors.has(at.parent); at = lineage.get(at.parent)) {
    path = at.isRestart ? at : { ...path, least: Math.min(path.least, at.least), most: Math.min(path.most, at.most) }
    ancestors.set(at.parent, path)
  }
  return ancestors
}

/** How much of the history `old` the history `next` has, in the offsets of `old`. */
export const sharedBy = (lineage: Lineage, old: string, next: string): Shared => {
  const others = ancestorsOf(lineage, next)
  for (const [ancestor, own] of ancestorsOf(lineage, old)) {
    const other = others.get(ancestor)
    if (other === undefined) continue
    // The histories had parted before that restart, so nothing that was written after it is shared.
    if (own.isRestart) return { least: -1, most: 0 }
    return { least: Math.min(own.least, other.least), most: Math.min(own.most, other.most) }
  }
  return UNKNOWN
}
