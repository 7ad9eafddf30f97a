import type { ReadFrom, ResolvedReads } from '../options/reads.js'

/** What a read asks of whoever answers it. */
export interface Demand extends ResolvedReads {
  /** A write that has to be seen: acknowledged at `at`, which is `Infinity` until then. */
  readonly after?: After | undefined
}

export interface After {
  readonly at: number
  /** Resolves once `at` is known. */
  readonly settled?: Promise<void>
  /** Whether the write was sent on the main connection, where a later read is behind it. */
  readonly isOnMain?: boolean
}

/** A node that reads can go to. */
export interface Node {
  readonly host: string
  readonly roundTripMs: number
  /** Whether it has all data and is connected to its master; a master always is. */
  readonly isLinked: boolean
}

export interface MasterNode extends Node {
  /** Whether it does not answer the question how far it is, which does not mean that it will not answer a read. */
  readonly isSilent: boolean
}

/** A replica, as it was measured last. */
export interface ReplicaNode extends Node {
  /** Whether it can be expected to answer where it is not linked. */
  readonly answersAlone: boolean
  /** It has everything that was acknowledged before. */
  readonly freshAt: number
  /** Bytes that it lacked. */
  readonly missing: number
}

/** A replica that is measured to be further behind is of no use to anybody who has not said otherwise. */
const MOST_LAG_MS = 10_000

/** Whether a replica may answer; `heardAt` is when the master was asked last and has answered. */
export const isFit = (replica: ReplicaNode, heardAt: number | undefined, demand: Demand, now: number): boolean => {
  const { maxLagMs, maxLagBytes, after } = demand
  if (!replica.isLinked && !replica.answersAlone) return false
  if (after && replica.freshAt < after.at) return false
  if (maxLagBytes !== undefined && replica.missing > maxLagBytes) return false
  if (maxLagMs !== undefined) return now - replica.freshAt <= maxLagMs
  return heardAt === undefined || heardAt - replica.freshAt <= MOST_LAG_MS
}

/** Round trips that differ by less are the same: much of a short one is how busy the node is just now. */
const AS_NEAR_MS = 10

const nearest = <N extends Node>(nodes: readonly N[]): readonly N[] => {
  const shortestMs = Math.min(...nodes.map(({ roundTripMs }) => roundTripMs))
  return nodes.filter(({ roundTripMs }) => roundTripMs <= shortestMs + AS_NEAR_MS)
}

const isIn = (zone: string, host: string): boolean =>
  `.${host}.`.replaceAll('-', '.').includes(`.${zone.replaceAll('-', '.')}.`)

/** In order of preference: the first that has anybody counts. */
const candidates = <N extends Node>(from: ReadFrom, master: (N & MasterNode) | undefined, replicas: readonly N[]) => {
  const masters = master ? [master] : []
  const answering = master?.isSilent ? [] : masters
  // In a failover all of them are without a master for a moment.
  const linked = replicas.filter(({ isLinked }) => isLinked)
  const alone = replicas.filter(({ isLinked }) => !isLinked)
  switch (from) {
    case 'master':
      return [masters]
    case 'masterPreferred':
      return [answering, linked, alone, masters]
    case 'replica':
      return [linked, alone]
    case 'replicaPreferred':
      return [linked, answering, alone, masters]
    case 'nearest':
      return [[...linked, ...answering], alone, masters]
    default:
      return from satisfies never
  }
}

/**
 * Those among whom reads are spread: replicas that are fit, and the master where there is a connection to it. Of nodes
 * that are as good, those of the zone.
 */
export const choose = <N extends Node>(
  { from, zone }: Demand,
  master: (N & MasterNode) | undefined,
  replicas: readonly N[],
): readonly N[] => {
  const choices: ReadonlyArray<readonly N[]> = candidates(from, master, replicas)
  const nodes = choices.find(({ length }) => length > 0) ?? []
  const inZone = zone === undefined ? [] : nodes.filter(({ host }) => isIn(zone, host))
  const preferred = inZone.length > 0 ? inZone : nodes
  return from === 'nearest' ? nearest(preferred) : preferred
}
