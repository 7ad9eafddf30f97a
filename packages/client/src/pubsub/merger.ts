import { Buffer } from 'node:buffer'
import { createHash } from 'node:crypto'
import type { Message } from '../ioredis/input.js'
import { isMarker } from './channels.js'

/** Redis disconnects a subscriber that is this far behind, by default. */
export const MAX_BUFFERED_BYTES: number = 32 * 2 ** 20

/** The memory of a message's array and of its Buffer objects. */
const OVERHEAD_BYTES = 400

/** How many of the old connection's last messages are remembered. Some may never have passed the new master. */
const REMEMBERED = 1024

const buffersIn = (message: Message): Buffer[] => message.filter(Buffer.isBuffer)

const sizeOf = (message: Message): number =>
  buffersIn(message).reduce((sum, { length }) => sum + length, OVERHEAD_BYTES)

const digestOf = (message: Message): string =>
  buffersIn(message)
    .reduce((hash, part) => hash.update(part), createHash('sha256'))
    .digest('base64')

/**
 * Merges the messages of the old and the new master, which overlap because the old one replicates from the new one. The
 * result is the old connection up to a marker, followed by the new connection from the same marker on.
 */
export class Merger {
  readonly #marker: string
  readonly #isPastMarker = { old: false, new: false }
  /** The new connection's messages behind its marker. Those ahead of it are kept only in case the handover fails. */
  #buffered: Message[] = []
  #bytes = 0
  readonly #digests: string[] = []
  #delivered = 0
  #hasOverflowed = false

  constructor(markerChannel: string) {
    this.#marker = markerChannel
  }

  get state(): 'merging' | 'complete' | 'overflow' {
    if (this.#hasOverflowed) return 'overflow'
    return this.#isPastMarker.old && this.#isPastMarker.new ? 'complete' : 'merging'
  }

  /** Returns whether the application gets this message of the old connection. */
  fromOld(message: Message): boolean {
    this.#isPastMarker.old ||= this.#isOwnMarker(message)
    if (this.#isPastMarker.old || isMarker(message)) return false
    this.#digests[this.#delivered++ % REMEMBERED] = digestOf(message)
    return true
  }

  fromNew(message: Message): void {
    if (this.#isOwnMarker(message)) {
      this.#isPastMarker.new = true
      this.#drop(this.#buffered.length)
    }
    if (isMarker(message)) return
    this.#buffered.push(message)
    this.#bytes += sizeOf(message)
    while (this.#bytes > MAX_BUFFERED_BYTES) {
      this.#hasOverflowed ||= this.#isPastMarker.new
      this.#drop(Math.ceil(this.#buffered.length / 2))
    }
  }

  /**
   * Returns the messages that follow those of the old connection. Without a marker, only their contents can show an overlap,
   * so a message that equals a delivered one is dropped together with all before it.
   */
  takeRest(mayOverlap: boolean): Message[] {
    if (mayOverlap && !this.#isPastMarker.new) {
      const delivered = new Set(this.#digests)
      this.#drop(this.#buffered.findLastIndex((message) => delivered.has(digestOf(message))) + 1)
    }
    return this.#drop(this.#buffered.length)
  }

  /** A marker that also matches a pattern arrives a second time, as a longer message. */
  #isOwnMarker(message: Message): boolean {
    return message.length === 3 && isMarker(message) && String(message[1]) === this.#marker
  }

  #drop(count: number): Message[] {
    const dropped = this.#buffered.splice(0, count)
    for (const message of dropped) this.#bytes -= sizeOf(message)
    return dropped
  }
}
