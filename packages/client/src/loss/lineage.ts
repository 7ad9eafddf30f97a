import type { ReplicationInfo } from '../server/replication.js'

/** For each replication ID: the history that it branched from, and the last offset that the two have in common. */
export type Lineage = ReadonlyMap<string, { readonly parent: string; readonly offset: number }>

export type Branch = Pick<ReplicationInfo, 'history' | 'formerHistory' | 'formerEnd'>

const MAX_BRANCHES = 32

export const hasParent = ({ formerEnd }: Branch): boolean => formerEnd > 0

/** Adds what a master reports about its own origin. */
export const withBranch = (lineage: Lineage, master: Branch): Lineage => {
  if (!hasParent(master) || lineage.has(master.history)) return lineage
  const branch = { parent: master.formerHistory, offset: master.formerEnd - 1 }
  return new Map([...lineage, [master.history, branch] as const].slice(-MAX_BRANCHES))
}

/** A history and its known ancestors, nearest first, each with the offset up to which the history equals it. */
const ancestorsOf = (lineage: Lineage, history: string): Map<string, number> => {
  const ancestors = new Map([[history, Infinity]])
  let shared = Infinity
  for (let at = lineage.get(history); at && !ancestors.has(at.parent); at = lineage.get(at.parent)) {
    shared = Math.min(shared, at.offset)
    ancestors.set(at.parent, shared)
  }
  return ancestors
}

/** The offset after which two histories differ, or `undefined` if they have no known common ancestor. */
export const sharedOffset = (lineage: Lineage, one: string, other: string): number | undefined => {
  const others = ancestorsOf(lineage, other)
  for (const [ancestor, offset] of ancestorsOf(lineage, one)) {
    const otherOffset = others.get(ancestor)
    if (otherOffset !== undefined) return Math.min(offset, otherOffset)
  }
  return undefined
}
