import type { Sendable } from '../ioredis/command.js'
import { aroundResult, onSettled } from '../ioredis/results.js'
import type { Stamp } from './connection.js'
import { type Fill, OTHER_TYPE } from './fill.js'
import type { Entry } from './store.js'
import { unpack } from './values.js'

/** The server invalidates a key. This client either overwrites it, or at most adds to it. */
export type KeyEvent = 'invalidatedAt' | 'overwrittenAt' | 'extendedAt'

/** When each event last happened to a key, as numbers of events. */
interface Watch extends Record<KeyEvent, number> {
  readers: number
}

/** Records what happens to the keys of the MGETs whose replies are being assembled. */
export class KeyWatches {
  readonly #watches = new Map<string, Watch>()
  #events = 0

  get isEmpty(): boolean {
    return this.#watches.size === 0
  }

  /** Watches keys until `command` is settled. `since` precedes every later event. */
  watch(command: Sendable, keys: readonly string[]): { readonly watches: readonly Watch[]; readonly since: number } {
    const watches = keys.map((key) => {
      let watch = this.#watches.get(key)
      if (watch === undefined) {
        watch = { readers: 0, invalidatedAt: 0, overwrittenAt: 0, extendedAt: 0 }
        this.#watches.set(key, watch)
      }
      watch.readers++
      return watch
    })
    onSettled(command, () => {
      for (const [index, watch] of watches.entries())
        if (--watch.readers === 0) this.#watches.delete(keys[index] as string)
    })
    return { watches, since: this.#events }
  }

  /** `null` stands for every key. */
  record(event: KeyEvent, key: string | null): void {
    for (const watch of key === null ? this.#watches.values() : [this.#watches.get(key)])
      if (watch) watch[event] = ++this.#events
  }
}

/** Where the value of one key comes from: a cached reply, a request in flight, or a position in the request for the missing keys. */
export type Source = { readonly entry: Entry<Fill>; readonly fill: Fill | undefined } | number

/** A cached reply to GET as an element of the reply to MGET. */
export const elementOf = (value: unknown): unknown => (value === OTHER_TYPE ? null : unpack(value))

/**
 * The reply to an MGET whose values come from several sources. MGET is atomic, so they have to be from one moment: that of
 * the last request, provided that no key from an earlier source has been invalidated before its reply.
 */
export class Assembly {
  readonly #sources: readonly Source[]
  /** The MGET of the missing keys, if there are any. */
  readonly #part: Sendable | undefined
  readonly #leaders = new Set<Fill>()
  /** The request that was issued last. */
  readonly #last: Sendable
  readonly #watched: ReturnType<KeyWatches['watch']>
  #fetched: readonly unknown[] = []
  #isReordered = false

  constructor(sources: readonly Source[], part: Sendable | undefined, watched: ReturnType<KeyWatches['watch']>) {
    for (const source of sources) if (typeof source !== 'number' && source.fill) this.#leaders.add(source.fill)
    this.#sources = sources
    this.#part = part
    this.#last = part ?? [...this.#leaders].reduce((a, b) => (isLater(b, a) ? b : a)).command
    this.#watched = watched
  }

  /**
   * Calls `done` when every request has its result, because a failover or a stalled write can reorder them. If the request
   * for the missing keys fails, it calls `done` at once with that error.
   */
  whenAnswered(done: (error?: Error) => void): void {
    const part = this.#part
    let unanswered = this.#leaders.size + (part ? 1 : 0)
    const answered = (request: Sendable): void => {
      if (--unanswered > 0) return
      this.#isReordered = request !== this.#last
      done()
    }
    for (const leader of this.#leaders) leader.follow(() => answered(leader.command))
    if (part === undefined) return
    aroundResult(part, (result, settle) => {
      const wasSettled = part.isSettled
      settle()
      if (wasSettled) return
      if (result instanceof Error) return done(result)
      this.#fetched = result as unknown[]
      answered(part)
    })
  }

  /** Whether the values may be from different moments. */
  get isTorn(): boolean {
    const { watches, since } = this.#watched
    if (this.#isReordered) return true
    return this.#sources.some((source, index) => {
      const isEarlier = typeof source !== 'number' && source.fill?.command !== this.#last
      return isEarlier && (watches[index] as Watch).invalidatedAt > since
    })
  }

  /** Whether a new request could see a later write of this client. */
  seesLaterWrite({ ignoresAdditions }: { readonly ignoresAdditions: boolean }): boolean {
    const { watches, since } = this.#watched
    return watches.some(
      ({ overwrittenAt, extendedAt }) => overwrittenAt > since || (!ignoresAdditions && extendedAt > since),
    )
  }

  /** The whole reply, or the error of a request that the MGET has followed. */
  complete(): unknown[] | Error {
    const reply: unknown[] = []
    for (const source of this.#sources) {
      const value = typeof source === 'number' ? undefined : earlierValue(source)
      if (value instanceof Error) return value
      reply.push(typeof source === 'number' ? this.#fetched[source] : elementOf(value))
    }
    return reply
  }
}

const isLater = (a: Fill, b: Fill): boolean => (a.stamp as Stamp).sequence > (b.stamp as Stamp).sequence

const earlierValue = ({ entry, fill }: Exclude<Source, number>): unknown => {
  if (fill === undefined) return entry.value
  const result = fill.resultFor(entry)
  return result instanceof Error && result.message.startsWith('WRONGTYPE') ? OTHER_TYPE : result
}
