import { type Entry, isWrite } from './entry.js'

/** In place of a reply: the caller has been given an error. */
export const REJECTED: unique symbol = Symbol('rejected')

/** In place of a reply: the command was executed, and the reply is lost. */
export const GONE: unique symbol = Symbol('gone')

/** The entries of one connection, in the order of ioredis' queue. */
export class Backlog {
  /** The entry whose reply is delivered next. */
  first: Entry | undefined
  /** The entry that is sent next. */
  cursor: Entry | undefined
  /** Increases with every {@link rewind}, so that the replies to what was sent before can be told apart. */
  epoch = 0
  #last: Entry | undefined

  /** Whether the next delivery or the next send is that of a write. */
  get isHeldByWrite(): boolean {
    const { first, cursor } = this
    return (first !== undefined && isWrite(first)) || (cursor !== undefined && isWrite(cursor))
  }

  add(entry: Entry): void {
    if (this.#last) this.#last.next = entry
    this.#last = entry
    this.first ??= entry
    this.cursor ??= entry
  }

  /** Removes the first entry, which must exist. */
  shift(): void {
    const entry = this.first as Entry
    this.first = entry.next
    if (this.cursor === entry) this.cursor = entry.next
    if (this.#last === entry) this.#last = undefined
  }

  /** A batch has failed, and so has every one behind it. The entries without a reply are sent again. */
  rewind(): void {
    const end = this.cursor
    this.epoch++
    let first: Entry | undefined
    for (let entry = this.first; entry && entry !== end; entry = entry.next) {
      if (entry.hasReply) continue
      entry.isSent = false
      first ??= entry
    }
    this.cursor = first ?? end
  }

  *[Symbol.iterator](): Generator<Entry> {
    for (let entry = this.first; entry; entry = entry.next) yield entry
  }
}
