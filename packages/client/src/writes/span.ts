import type { Positions } from './positions.js'

/** Consecutive acknowledged writes of one client that lie between the same two offsets of a master's history. */
export interface Span {
  /** The master had reached this offset before any of the writes was sent. */
  after: number
  /** The master had all of them at this offset. `Infinity` until a sample has been taken. */
  upTo: number
  /** The master executed none of them before the first time on the client's clock, and had all of them by the second. */
  notBefore: number
  by: number
  /** When the first of them was acknowledged, on the client's clock. */
  firstBy: number
  writes: number
  /** How many of the writes were executed only once. */
  single: number
  /** How many of those certainly changed data. */
  changes: number
  /** The serial numbers of the first and the last write. */
  first: number
  last: number
  /** The writes were acknowledged between these two times of day. */
  since: number
  until: number
  /** Only for a client with a marker. */
  positions: Positions | undefined
  /** A master whose marker has reached `markedBefore` can have the writes up to the position `upTo` without showing them. */
  unmarked: { readonly markedBefore: number; readonly upTo: number } | undefined
  /** A master may have continued the marker without these writes, so that a later position does not prove them. */
  isBypassed: boolean
  /** Every replica of an earlier master had them, and had the time to store them. */
  isEverywhere: boolean
}

/** A span without writes, whose first one will have this serial number. */
export const spanAt = (first: number, after: number, notBefore: number, since: number): Span => ({
  after,
  upTo: Infinity,
  notBefore,
  by: -Infinity,
  firstBy: -Infinity,
  writes: 0,
  single: 0,
  changes: 0,
  first,
  last: first,
  since,
  until: since,
  positions: undefined,
  unmarked: undefined,
  isBypassed: false,
  isEverywhere: false,
})

/** Records that the master had every write that it had executed by the time `due` at `offset`. */
export const cover = (spans: readonly Span[], due: number, offset: number): void => {
  for (let index = spans.length - 1; index >= 0; index--) {
    const span = spans[index]
    if (span?.upTo !== Infinity) return
    if (span.by <= due) span.upTo = offset
  }
}

/** A part of a span. Its lower bounds assume that the other part has as many of the counted writes as it can. */
const partOf = (span: Span, first: number, writes: number, positions: Positions): Span => {
  const others = span.writes - writes
  const [single, changes] = [Math.max(0, span.single - others), Math.max(0, span.changes - others)]
  return { ...span, first, last: first + writes - 1, writes, single, changes, positions }
}

/** The last position of a span's writes that a master can have if its marker shows `done`. */
export const reachOf = ({ unmarked }: Span, done: number): number =>
  unmarked && unmarked.markedBefore <= done ? Math.max(done, unmarked.upTo) : done

const splitAt = (span: Span, position: number): Span[] => {
  const parts = span.positions?.split(position)
  if (!parts) return [span]
  const [head, tail, writes] = parts
  return [partOf(span, span.first, writes, head), partOf(span, span.first + writes, span.writes - writes, tail)]
}

/** Divides the spans at the position that a new master's marker shows, and notes which writes it does not cover. */
export const divide = (spans: readonly Span[], done: number): Span[] =>
  spans
    .flatMap((span) => splitAt(span, done))
    .flatMap((span) => splitAt(span, reachOf(span, done)))
    .map((span) => (span.positions && span.positions.last > done ? { ...span, isBypassed: true } : span))

const mergeUnmarked = (one: Span['unmarked'], next: Span['unmarked']): Span['unmarked'] =>
  one && next
    ? { markedBefore: Math.min(one.markedBefore, next.markedBefore), upTo: Math.max(one.upTo, next.upTo) }
    : (one ?? next)

const merge = (one: Span, next: Span): Span => ({
  after: Math.min(one.after, next.after),
  upTo: Math.max(one.upTo, next.upTo),
  notBefore: Math.min(one.notBefore, next.notBefore),
  by: Math.max(one.by, next.by),
  firstBy: one.firstBy,
  writes: one.writes + next.writes,
  single: one.single + next.single,
  changes: one.changes + next.changes,
  first: one.first,
  last: next.last,
  since: one.since,
  until: next.until,
  positions: next.positions && one.positions?.concat(next.positions, one.last + 1 === next.first),
  unmarked: mergeUnmarked(one.unmarked, next.unmarked),
  isBypassed: one.isBypassed || next.isBypassed,
  isEverywhere: one.isEverywhere && next.isEverywhere,
})

/**
 * Limits memory by merging neighbors, which can only widen the bounds. Histories usually part just after the offset that
 * the replicas have confirmed, so the `detail` spans that follow it are never merged. Any other has at most one write for
 * every `ratio` writes that have followed it, so the number of spans grows with the logarithm of the writes.
 */
export const compact = (spans: readonly Span[], confirmed: number, detail: number, ratio: number): Span[] => {
  const found = spans.findIndex(({ upTo }) => upTo > confirmed)
  const start = found < 0 ? spans.length : found
  const newest = spans.at(-1)?.last ?? 0
  const merged = (part: readonly Span[]): Span[] => {
    const result: Span[] = []
    for (const span of part) {
      const last = result.at(-1)
      if (last && (last.writes + span.writes) * ratio <= newest - span.last)
        result[result.length - 1] = merge(last, span)
      else result.push(span)
    }
    return result
  }
  return [
    ...merged(spans.slice(0, start)),
    ...spans.slice(start, start + detail),
    ...merged(spans.slice(start + detail)),
  ]
}
