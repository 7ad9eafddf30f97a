import { hasWrite, type Shared } from '../replication/lineage.js'
import type { MarkerProgress } from '../writes/marker-evidence.js'
import { reachOf, type Span } from '../writes/span.js'

/** What is known about a new master's copy of the writes that an earlier master acknowledged. */
export interface Evidence {
  readonly shared: Shared
  readonly progress?: MarkerProgress | undefined
  /** It lacks what the earlier master executed from this time on. */
  readonly lostSince?: number | undefined
  /** It is assumed to have what the earlier master had by this time. */
  readonly storedBy?: number | undefined
  /** It is assumed to have what all replicas had, which is everything up to this offset. */
  readonly everywhereUpTo?: number | undefined
}

/** `missing` is shown by the marker, whatever the writes are. After `cut-off`, a retried write may have survived. */
export type Fate = 'kept' | 'missing' | 'cut-off' | 'unknown'

/** Proofs come before assumptions. */
export const fateOf = (span: Span, { shared, progress, lostSince, storedBy, everywhereUpTo }: Evidence): Fate => {
  let isBeyondMarker = false
  if (progress && span.positions) {
    if (span.positions.last <= progress.done && !span.isBypassed) return 'kept'
    isBeyondMarker = span.positions.last > progress.done && progress.done >= progress.exactFrom
    if (isBeyondMarker && span.positions.first > reachOf(span, progress.done)) return 'missing'
  }
  const isThere = hasWrite(shared, span.upTo, span.after)
  if (isThere) return 'kept'
  if (isThere === false || (lostSince !== undefined && span.notBefore >= lostSince)) return 'cut-off'
  // An assumption that keeps a write outside a batch would keep the marker's update behind it too.
  if (isBeyondMarker) return 'unknown'
  if (storedBy !== undefined && span.by <= storedBy) return 'kept'
  return everywhereUpTo !== undefined && (span.isEverywhere || span.upTo <= everywhereUpTo) ? 'kept' : 'unknown'
}

export interface Bounds {
  readonly atLeast: number
  readonly unreplicated: number
  readonly atMost: number
  readonly kept: Span[]
  /** The spans that are not known to have survived. */
  readonly doubtful: Span[]
}

/** Bounds the writes that a new master lacks. */
export const boundsOf = (spans: readonly Span[], evidence: Evidence): Bounds => {
  const kept: Span[] = []
  const doubtful: Span[] = []
  let atLeast = 0
  let unreplicated = 0
  let atMost = 0
  for (const span of spans) {
    const fate = fateOf(span, evidence)
    if (fate === 'kept') {
      kept.push(span)
      continue
    }
    doubtful.push(span)
    atMost += span.writes
    if (fate === 'unknown') continue
    atLeast += fate === 'missing' ? span.writes : span.changes
    unreplicated += fate === 'missing' ? span.writes : span.single
  }
  return { atLeast, unreplicated, atMost, kept, doubtful }
}
