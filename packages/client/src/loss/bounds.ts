/** Consecutive acknowledged writes of one client that lie between the same two offsets of a master's history. */
export interface Span {
  /** The master had reached this offset before any of the writes was sent. */
  after: number
  /** The master had all of them at this offset. `Infinity` until a sample has been taken. */
  upTo: number
  writes: number
  /** How many of the writes certainly changed data, and were executed only once. */
  changes: number
  /** The serial numbers of the first and the last write. */
  first: number
  last: number
  /** The writes were acknowledged between these two times. */
  since: number
  until: number
}

export interface Bounds {
  readonly atLeast: number
  readonly atMost: number
  readonly kept: Span[]
  /** The spans that are not proved to have survived. */
  readonly doubtful: Span[]
}

/** Whether a span begins where a new master's copy of the history has ended. */
export const isBeyond = (span: Span, shared: number | undefined): boolean =>
  shared !== undefined && span.after >= shared

/** Bounds the writes that a master lacks if it shares their history up to `shared`; `undefined` if that is unknown. */
export const boundsOf = (spans: readonly Span[], shared: number | undefined): Bounds => {
  const kept: Span[] = []
  const doubtful: Span[] = []
  let atLeast = 0
  let atMost = 0
  for (const span of spans) {
    if (shared !== undefined && span.upTo <= shared) {
      kept.push(span)
      continue
    }
    doubtful.push(span)
    atMost += span.writes
    if (isBeyond(span, shared)) atLeast += span.changes
  }
  return { atLeast, atMost, kept, doubtful }
}

/** Records that the master had every write up to the serial number `last` at `offset`. */
export const cover = (spans: readonly Span[], last: number, offset: number): void => {
  for (let index = spans.length - 1; index >= 0; index--) {
    const span = spans[index]
    if (span?.upTo !== Infinity) return
    if (span.last <= last) span.upTo = offset
  }
}

const merge = (one: Span, next: Span): Span => ({
  after: Math.min(one.after, next.after),
  upTo: Math.max(one.upTo, next.upTo),
  writes: one.writes + next.writes,
  changes: one.changes + next.changes,
  first: one.first,
  last: next.last,
  since: one.since,
  until: next.until,
})

const inPairs = (spans: readonly Span[]): Span[] =>
  spans.flatMap((span, index) => {
    const next = spans[index + 1]
    return index % 2 === 1 ? [] : [next ? merge(span, next) : span]
  })

/**
 * Limits memory by merging neighbors, which can only widen the bounds. Histories usually part just after the offset that
 * the replicas have acknowledged, so the `detail` spans that follow it are never merged.
 */
export const compact = (spans: readonly Span[], replicated: number, detail: number): Span[] => {
  const found = spans.findIndex(({ upTo }) => upTo > replicated)
  const start = found < 0 ? spans.length : found
  const [old, rest] = [spans.slice(0, start), spans.slice(start + detail)]
  return [
    ...(old.length > detail / 4 ? inPairs(old) : old),
    ...spans.slice(start, start + detail),
    ...(rest.length > detail ? inPairs(rest) : rest),
  ]
}
