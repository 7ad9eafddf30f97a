/** One slice of time of the client's traffic. */
export interface Slice {
  readonly at: number
  readonly acknowledged: number
  readonly failed: number
  /** Of those acknowledged, the ones that are gone in the end. */
  readonly lost: number
  /** The slowest acknowledgement, in milliseconds; `null` where there is none. */
  readonly slowestMs: number | null
}

/**
 * What a client did: it wrote; it wrote what is lost, to a master that had been replaced; it got nothing but errors; or it
 * waited for answers.
 */
export type ClientDoing = 'writes' | 'astray' | 'fails' | 'waits'

export interface ClientSpan {
  readonly doing: ClientDoing
  readonly at: number
  readonly until: number
}

const doingIn = ({ acknowledged, failed, lost }: Slice): ClientDoing => {
  if (acknowledged > 0) return lost * 2 > acknowledged ? 'astray' : 'writes'
  return failed > 0 ? 'fails' : 'waits'
}

/** Seconds. Where little is written, there is a pause between any two answers. */
const SHORTEST_WAIT = 0.2

/** Makes one span of neighbours that are the same, each up to the beginning of the next. */
const joined = (spans: readonly Omit<ClientSpan, 'until'>[], to: number): readonly ClientSpan[] => {
  const changes = spans.filter(({ doing }, index) => doing !== spans[index - 1]?.doing)
  return changes.map((span, index) => ({ ...span, until: changes[index + 1]?.at ?? to }))
}

/** What a client did, one after the other, by its traffic alone: so every client has such a lane. */
export const clientLane = (slices: readonly Slice[], to: number): readonly ClientSpan[] => {
  const spans = joined(
    slices.map((slice) => ({ doing: doingIn(slice), at: slice.at })),
    to,
  )
  const isPause = ({ doing, at, until }: ClientSpan): boolean => doing === 'waits' && until - at < SHORTEST_WAIT
  return joined(
    spans.filter((span, index) => index === 0 || !isPause(span)),
    to,
  )
}
