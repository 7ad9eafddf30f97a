import type { Clock } from '../base/clock.js'
import type { Count, Round, RoundResult } from './replica-counter.js'

/** WAIT blocks its connection, so a longer wait is made of rounds that last at most this long. */
export const WAIT_SLICE_MS = 100

/** In a long shortage, further tickets share the last mark. */
const MAX_MARKS = 64

/** A command that makes the WAIT behind it cover the writes of other connections. */
export interface Cover {
  readonly command: readonly string[]
  /** Returns whether the command has had that effect, or an error that counts as a shortage. */
  read(reply: unknown): boolean | Error
}

/** What the last round has found for the tickets up to `ticket`. */
interface Mark {
  readonly ticket: number
  /** The replication offset that covers these tickets, so that a further round does not wait for later writes. */
  readonly offset: number | undefined
  readonly count: Count
}

/** How a round has ended. `error` is the server's. */
export interface RoundEnd extends Pick<RoundResult, 'isPremature'> {
  readonly error?: Error
}

const isReached = ({ reached, required }: Count): boolean => reached >= required

/**
 * Follows which replies of one connection enough replicas can reproduce. Replies are numbered with tickets, and each round
 * of WAIT confirms the tickets that were issued before it. The caller sends the rounds, and reads their replies in order.
 */
export class WaitLoop {
  /** The last ticket that was issued. */
  issued = 0
  /** The last ticket that enough replicas have. */
  confirmed = 0
  /** An offset at which the master had every write up to that ticket, if the last round that confirmed any has shown one. */
  confirmedOffset: number | undefined
  /** Defined while too few replicas acknowledge. */
  shortage: (Count & { readonly since: number }) | undefined
  readonly #clock: Clock
  /** The first ticket that still needs a {@link Cover}. */
  #uncovered: number | undefined
  #marks: readonly Mark[] = []
  /** A mark that lacks only the sentinels' word. It is kept, because a busy process never has that word for its latest count. */
  #unvouched: Mark | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Returns the ticket of a write that is being sent on this connection. */
  issue(): number {
    return ++this.issued
  }

  /** Returns the ticket of a reply that has arrived, and may show the writes of other connections. */
  issueForRead(): number {
    this.#uncovered ??= this.issued + 1
    return this.issue()
  }

  /** The last count for an unconfirmed ticket; `undefined` if no round has covered it. */
  countOf(ticket: number): Count | undefined {
    return this.#marks.find((mark) => mark.ticket >= ticket)?.count
  }

  /** The earliest offset that is known to cover an unconfirmed ticket. */
  offsetOf(ticket: number): number | undefined {
    return this.#marks.find((mark) => mark.ticket >= ticket)?.offset
  }

  /** The next round goes to another connection, where the earlier rounds mean nothing. */
  restart(): void {
    this.#marks = []
    this.#unvouched = undefined
    this.confirmedOffset = undefined
    this.#uncovered = this.confirmed + 1
  }

  /**
   * Makes the next round. Its `read` takes one reply for each command. A premature
   * count is a shortage only if `isOverdue` says so.
   */
  next(
    makeRound: (offset: number | undefined) => Round,
    cover: Cover | undefined,
    isOverdue: () => boolean = () => true,
  ): Pick<Round, 'commands'> & { read(replies: readonly unknown[]): RoundEnd } {
    const [ticket, uncovered, last, since] = [this.issued, this.#uncovered, this.#marks.at(-1), this.#clock.now()]
    const round = makeRound(last?.ticket === ticket ? last.offset : undefined)
    const covers = cover && uncovered !== undefined ? [cover] : []
    this.#uncovered = undefined
    return {
      commands: [...covers.map(({ command }) => command), ...round.commands],
      read: (replies) => {
        const isCovered = covers[0]?.read(replies[0]) ?? true
        const result = this.#withEarliestOffset(ticket, round.read(replies.slice(covers.length)))
        if (isCovered !== true)
          this.#uncovered = Math.min(Number(uncovered), this.#uncovered ?? Number.POSITIVE_INFINITY)
        // The cover of an earlier round can have failed since this one was sent.
        const covered = Math.min(ticket, (this.#uncovered ?? Number.POSITIVE_INFINITY) - 1)
        if (!(result instanceof Error)) this.#record(covered, result)
        const outcome = isCovered instanceof Error && !(result instanceof Error) ? isCovered : result
        const isFailure = outcome instanceof Error
        const count = isFailure
          ? { required: this.shortage?.required ?? 1, reached: 0, reason: outcome.message }
          : outcome
        const isEarly = !isFailure && outcome.isPremature === true && !isOverdue()
        this.shortage = isReached(count) || isEarly ? undefined : { ...count, since: this.shortage?.since ?? since }
        return isFailure ? { error: outcome } : outcome
      },
    }
  }

  /** A round that was sent behind another for the same ticket could not know that one's offset, and has measured a later one. */
  #withEarliestOffset(ticket: number, result: RoundResult | Error): RoundResult | Error {
    const { ticket: marked, offset } = this.#marks.at(-1) ?? {}
    if (result instanceof Error || marked !== ticket || offset === undefined) return result
    const { at, isPremature = false, isCatchingUp = false } = result
    return at && offset < Number(result.offset) ? { ...at(offset), offset, at, isPremature, isCatchingUp } : result
  }

  /** Earlier marks are counted again, because replicas that lag by more than a round never have the newest one. */
  #record(ticket: number, result: RoundResult): void {
    const earlier: Mark[] = []
    // Counting is needless once the newest mark is reached, or once no replica has an earlier one.
    let isBeyond = isReached(result)
    for (const mark of this.#marks) {
      if (mark.ticket >= ticket || earlier.length === MAX_MARKS - 1) break
      const count: Count = isBeyond || mark.offset === undefined ? result : (result.at?.(mark.offset) ?? result)
      isBeyond ||= count.reached === 0
      earlier.push({ ...mark, count })
    }
    const marks = [...earlier, { ticket, offset: result.offset, count: result }]
    const vouched = this.#unvouched?.count.isVouchedFor?.() ? this.#unvouched : undefined
    const reached = marks.findLast(({ count }) => isReached(count)) ?? vouched
    if (reached && reached.ticket > this.confirmed) {
      this.confirmed = reached.ticket
      this.confirmedOffset = reached.offset
    }
    this.#marks = marks.filter((mark) => mark.ticket > this.confirmed)
    if (reached) this.#unvouched = undefined
    this.#unvouched ??= this.#marks.findLast(({ count }) => count.isVouchedFor)
  }
}
