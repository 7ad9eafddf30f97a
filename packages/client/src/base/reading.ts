import { setImmediate, systemClock } from './clock.js'
import { boundToHost } from './simulated-host.js'

/** What arrived longer ago than this has to have been read. Sentinel takes 53 to 100 ms from choosing a replica to promoting it. */
const RECENT_MS = 25

/**
 * How old the last look may get before there is another one. Each makes the loop ask the system for news once more, which
 * costs a client with few commands in flight 5 to 10 %.
 */
const LOOK_AGAIN_MS = 8

/** For this many turns after it was last asked, a busy program pings ahead of the next question. */
const TURNS_AHEAD = 10

/** How many turns are waited for at most where there is no source to ping. */
const MOST_TURNS = 4

/** How many turns a round of pings may take. A source that is slower than the others is then not waited for. */
const ROUND_TURNS = 2

/** How long a round may go without any reply. The sources are then silent, and have no news either. */
const SILENT_MS = 500

/** How many rounds are tried in a program whose own slow callbacks come between the replies every time. */
const MOST_ROUNDS = 8

/** Pings the connections on which news arrives. Each promise settles when the reply has been read. */
export type NewsSource = () => Iterable<Promise<unknown>>

/** One ping to each connection of every source. */
interface Round {
  /** Counts from 1 within one wait. */
  readonly number: number
  readonly startedAt: number
  readonly expected: number
  /** When each reply was read. */
  readonly readAt: number[]
  turns: number
}

/**
 * Knows whether this process has read what has arrived at its sockets. After a long computation, a SIGSTOP, or a pause of
 * the machine a program goes on with what it was about to do, while the news of another master lies unread.
 *
 * `setImmediate` calls back after a poll for sockets, so that between two calls there is a whole one: at the second,
 * everything has been read that had arrived by the first. There is no timer, and the calls end with the questions.
 *
 * In a program that is busy in every turn, its own work can lie between each poll and that callback, so the callback never
 * comes soon enough. Then the sources are pinged instead. Reading a reply reads everything else on that socket too, and
 * each waiting caller is called back directly after the last reply, before the program can start on more work. The next
 * pings leave at once, so that their replies are read in the same poll as the reply to a write, and the next write loses no turn.
 */
export class Reading {
  readonly #now: () => number
  #turnedAt = Number.NEGATIVE_INFINITY
  /** What had arrived by then has been read. */
  #readUntil = Number.NEGATIVE_INFINITY
  #isTurning = false
  #turnAwaitedAt = 0
  /** Whether the last turn that was observed took too long to leave the reading recent. */
  #isBusy = false
  #hasPingedAhead = false
  #turnsUnasked = 0
  #turnsWaited = 0
  #waiting: Array<() => void> = []
  readonly #sources = new Set<NewsSource>()
  #round: Round | undefined

  constructor(now: () => number = systemClock.now) {
    this.#now = now
  }

  /** Whether everything has been read but what has arrived just now. */
  get isRecent(): boolean {
    const age = this.#now() - this.#readUntil
    this.#turnsUnasked = 0
    if (age > LOOK_AGAIN_MS && !this.#isTurning) this.#awaitTurn()
    return age <= RECENT_MS
  }

  /** Whether the sources are being pinged. Their sockets are then read before others, whenever their news has arrived. */
  get isPinging(): boolean {
    return this.#round !== undefined
  }

  /** How long the news that is being read now may have been waiting. */
  get unreadMs(): number {
    return this.#now() - this.#readUntil
  }

  /** Calls `done` as soon as {@link isRecent} is true: at once, or after a few turns of the loop. */
  whenRecent(done: () => void): void {
    if (this.isRecent) done()
    else {
      this.#waiting.push(boundToHost(done))
      this.#pingIfBusy()
    }
  }

  /** The returned function removes the source. */
  addSource(source: NewsSource): () => void {
    this.#sources.add(source)
    return () => this.#sources.delete(source)
  }

  #awaitTurn(): void {
    this.#isTurning = true
    this.#turnAwaitedAt = this.#now()
    setImmediate(this.#turn)
  }

  readonly #turn = (): void => {
    this.#isTurning = this.#hasPingedAhead = false
    this.#readUntil = Math.max(this.#readUntil, this.#turnedAt)
    const now = this.#now()
    // A part of a turn can show that the program is busy, but only a whole one that it is not.
    if (now - this.#turnAwaitedAt > RECENT_MS) this.#isBusy = true
    else if (now - this.#turnedAt <= RECENT_MS) this.#isBusy = false
    this.#turnedAt = now
    if (this.#waiting.length === 0) this.#stayAhead()
    else if (this.isRecent) this.#release(this.#readUntil)
    else this.#keepWaiting()
  }

  #stayAhead(): void {
    if (this.#isBusy && ++this.#turnsUnasked <= TURNS_AHEAD) this.#awaitTurn()
    else this.#round = undefined
  }

  #keepWaiting(): void {
    const round = this.#round
    this.#turnsWaited++
    if (round === undefined) {
      this.#pingIfBusy()
      if (this.#round === undefined && this.#turnsWaited >= MOST_TURNS) this.#release(this.#turnedAt)
    } else if (++round.turns > ROUND_TURNS) {
      const answered = round.readAt.length
      if (answered > 0 && round.number < MOST_ROUNDS) this.#ping(round.number + 1, answered)
      else if (this.#readUntil >= round.startedAt + SILENT_MS) this.#release(this.#turnedAt)
    }
  }

  #pingIfBusy(): void {
    if (this.#isBusy && this.#round === undefined) this.#ping(1)
  }

  #ping(number: number, atMost: number = Number.POSITIVE_INFINITY): void {
    const replies = [...this.#sources].flatMap((source) => [...source()])
    const round: Round = {
      number,
      startedAt: this.#now(),
      expected: Math.min(replies.length, atMost),
      readAt: [],
      turns: 0,
    }
    this.#round = replies.length > 0 ? round : undefined
    const read = (): void => {
      if (this.#round !== round) return
      const now = this.#now()
      if (round.readAt.push(now) < round.expected) return
      const [first = now] = round.readAt
      if (now - first < RECENT_MS) this.#release(first)
      else if (this.#waiting.length === 0) this.#round = undefined
      else if (number < MOST_ROUNDS) this.#ping(number + 1, round.expected)
      else this.#release(now)
      // Only the turns can end the pings. Those on a closed socket fail at once, and would never let a turn begin.
      if (!this.#isTurning || this.#hasPingedAhead) return
      this.#hasPingedAhead = true
      this.#pingIfBusy()
    }
    for (const reply of replies) reply.then(read, read)
  }

  #release(readUntil: number): void {
    this.#readUntil = readUntil
    this.#round = undefined
    this.#turnsWaited = 0
    for (const done of this.#waiting.splice(0)) done()
  }
}

/** The one of this thread: its connections share a loop. */
export const reading: Reading = new Reading()
