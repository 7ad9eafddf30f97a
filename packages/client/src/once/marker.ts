import { randomUUID } from 'node:crypto'
import { encodeCommand, encodeWord } from '../server/exchange.js'
import type { Progress } from './doubt.js'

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

export const readProgress = (score: unknown): Progress => {
  // The key can be deleted between the commands of a reset.
  const done = score === null ? Number.NEGATIVE_INFINITY : Number(String(score))
  return done < 0 ? { type: 'missing', upTo: -done } : { type: 'known', done }
}
