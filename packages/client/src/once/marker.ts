import { randomUUID } from 'node:crypto'
import { causeOf, refusalOf } from '../delivery/retry/refusal.js'
import { encodeCommand, encodeWord } from '../server/exchange.js'

export const encode = (...words: ReadonlyArray<string | number>): string => encodeCommand(words.map(String))

const number = (value: number): string => {
  const text = `${value}`
  return `$${text.length}\r\n${text}\r\n`
}

const LINK = encodeWord('link')
const DONE = encodeWord('done')
const MULTI = encode('multi')

/** The replies to {@link Marker.opening}: WATCH, the check of the link, MULTI, and the marker's update. */
export const OPENING_REPLIES = 4

/**
 * The key in which a server records how far one client's writes have come. It is a sorted set with two members:
 *
 * - `done`: the position of the last write. A negative score means that the key was missing after that position.
 * - `link`: a number that no other batch has had. A batch runs only if it finds the link of the batch before it.
 *
 * The link makes a batch fail if its predecessor has failed, so that writes stay in order. A new connection sets a new
 * link, which makes every delayed batch of an old connection fail.
 */
export class Marker {
  readonly key: string
  readonly ttlMs: number
  /** Whether a lost connection may still deliver a batch, which would create a deleted key again without an expiry. */
  isContested = false
  /** The last position at which the database was changed, or whose write may not have updated the marker. */
  exactFrom = 0
  readonly #watch: string
  readonly #setOne: string
  readonly #setTwo: string
  #position = 0
  #link = 0

  constructor(prefix: string, ttlMs: number) {
    this.key = `${prefix}${randomUUID()}`
    this.ttlMs = ttlMs
    this.#watch = encode('watch', this.key)
    this.#setOne = `*4\r\n${encodeWord('zadd')}${encodeWord(this.key)}`
    this.#setTwo = `*6\r\n${encodeWord('zadd')}${encodeWord(this.key)}`
  }

  nextPosition(): number {
    return ++this.#position
  }

  markGap(): void {
    this.exactFrom = this.#position
  }

  /** Commands without an effect, which fail if the user lacks a permission that batches need. */
  permissionChecks(isDurable: boolean): readonly string[] {
    return [this.#watch, MULTI, encode('exec'), ...(isDurable ? [encode('wait', 0, 1)] : [])]
  }

  /** The commands that start a new chain of batches. The last one reads the progress. */
  reset(): readonly string[] {
    const { key } = this
    return [
      encode('zadd', key, ++this.#link, 'link'),
      encode('zadd', key, 'nx', -this.#position, 'done'),
      encode('pexpire', key, this.ttlMs),
      encode('zscore', key, 'done'),
    ]
  }

  /**
   * The start of a batch whose last write has this position. ZADD modifies the key only if the link differs from the
   * expected one, and WATCH then aborts the transaction.
   */
  opening(position: number): string {
    const check = `${this.#watch}${this.#setOne}${number(this.#link)}${LINK}`
    return `${check}${MULTI}${this.#setTwo}${number(++this.#link)}${LINK}${number(position)}${DONE}`
  }

  /**
   * The two commands that follow a write outside a batch. They can run much later, behind a command that blocks, so they
   * never lower the position, and they give an expiry to a key that they may have created.
   */
  trailer(position: number): string {
    return encode('zadd', this.key, 'gt', position, 'done') + encode('pexpire', this.key, this.ttlMs)
  }
}

/** What a marker shows: the position of the last write in this history, or that it was missing when `upTo` was the last. */
export type Progress =
  | { readonly type: 'known'; readonly done: number }
  | { readonly type: 'missing'; readonly upTo: number }

export const readProgress = (score: unknown): Progress => {
  // The key can be deleted between the commands of a reset.
  const done = score === null ? Number.NEGATIVE_INFINITY : Number(String(score))
  return done < 0 ? { type: 'missing', upTo: -done } : { type: 'known', done }
}

/**
 * Why a server accepts no batch.
 *
 * - `moved`: it is not the master.
 * - `not-now`: it has too few replicas, or is busy with a script.
 * - `full`: it has reached `maxmemory`, and refuses even DEL inside MULTI.
 * - `forbidden`: the user may not use the marker.
 * - `broken`: any other reason, which waiting does not remove.
 */
type Obstacle = 'moved' | 'not-now' | 'full' | 'forbidden' | 'broken'

export const obstacleOf = (error: Error): Obstacle => {
  const { message } = causeOf(error)
  if (message.startsWith('ERR WAIT cannot be used with')) return 'moved'
  if (message.startsWith('BUSY ')) return 'not-now'
  if (message.startsWith('OOM ')) return 'full'
  return refusalOf(causeOf(error)) ?? (message.startsWith('NOPERM ') ? 'forbidden' : 'broken')
}

export const isError = (reply: unknown): reply is Error => reply instanceof Error

/** Whether the same command would be accepted in another state of the server. */
const isTemporary = (reply: unknown): reply is Error =>
  isError(reply) && !['forbidden', 'broken'].includes(obstacleOf(reply))

/** `results` are those of the application's commands. */
export type Outcome =
  | { readonly type: 'executed'; readonly results: readonly unknown[] }
  /** MULTI was refused, so the server has executed the commands one by one. */
  | { readonly type: 'unframed'; readonly results: readonly unknown[] }
  /** A watched key has changed: the marker, or one of the application's. */
  | { readonly type: 'skipped' }
  /** Redis would not queue some commands, for reasons of their own. */
  | { readonly type: 'invalid' }
  | { readonly type: 'refused'; readonly error: Error }

/** Reads the replies to a batch: those of its opening, one for each queued command, and that of EXEC. */
export const readOutcome = (replies: readonly unknown[]): Outcome => {
  const exec = replies.at(-1)
  if (Array.isArray(exec)) return { type: 'executed', results: exec.slice(1) }
  const [, , multi, update] = replies
  if (isError(multi)) return { type: 'unframed', results: replies.slice(OPENING_REPLIES, -1) }
  if (!isError(exec)) return { type: 'skipped' }
  const cause = causeOf(exec)
  const error = isError(update) ? update : cause !== exec ? cause : replies.slice(OPENING_REPLIES, -1).find(isTemporary)
  return error ? { type: 'refused', error } : { type: 'invalid' }
}
