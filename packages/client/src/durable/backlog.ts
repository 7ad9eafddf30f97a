import { type Entry, isWrite } from './entry.js'

const needsReplicas = (entry: Entry | undefined): boolean =>
  entry !== undefined && (entry.ticket > 0 || (isWrite(entry) && entry.kind !== 'message'))

/** The entries of one connection, in the order of ioredis' queue. */
export class Backlog {
  /** The entry whose reply is delivered next. */
  first: Entry | undefined
  /** The entry that is sent next. */
  cursor: Entry | undefined
  /** Increases with every {@link rewind}, so that the replies to what was sent before can be told apart. */
  epoch = 0
  last: Entry | undefined
  /** The sequence number of the entry that was added last. */
  added = 0
  /** The entries by their promises, up to the sequence number `upTo`. It is filled only when one is looked for. */
  #index: { readonly entries: WeakMap<Promise<unknown>, Entry>; upTo: number } | undefined
  /** The sequence number of the last read. */
  #lastRead = 0

  get hasReadBehindFirst(): boolean {
    return this.first !== undefined && this.#lastRead > this.first.sequence
  }

  /** Whether the next delivery or the next send needs the replicas. */
  get isHeldByWrite(): boolean {
    return needsReplicas(this.first) || needsReplicas(this.cursor)
  }

  add(entry: Entry): void {
    if (this.last) this.last.next = entry
    entry.sequence = ++this.added
    if (entry.kind === 'read') this.#lastRead = entry.sequence
    entry.previous = this.last
    this.last = entry
    this.first ??= entry
    this.cursor ??= entry
  }

  remove(entry: Entry): void {
    const { previous, next } = entry
    if (previous) previous.next = next
    else this.first = next
    if (next) next.previous = previous
    else this.last = previous
    if (this.cursor === entry) this.cursor = next
    entry.markDelivered()
    this.#index?.entries.delete(entry.command.promise)
    if (this.first === undefined) this.#index = undefined
  }

  /** The entries that were added after the one with this sequence number, in their order. */
  after(sequence: number): Entry[] {
    const entries: Entry[] = []
    for (let entry = this.last; entry && entry.sequence > sequence; entry = entry.previous) entries.push(entry)
    return entries.reverse()
  }

  find(promise: Promise<unknown>): Entry | undefined {
    this.#index ??= { entries: new WeakMap(), upTo: 0 }
    const index = this.#index
    for (const entry of this.after(index.upTo)) index.entries.set(entry.command.promise, entry)
    index.upTo = this.added
    return index.entries.get(promise)
  }

  /** A batch has failed or stopped, and none behind it runs. The entries without a reply are sent again. */
  rewind(): void {
    const end = this.cursor
    this.epoch++
    let first: Entry | undefined
    for (let entry = this.first; entry && entry !== end; entry = entry.next) {
      if (entry.hasReply) continue
      entry.requeue()
      first ??= entry
    }
    this.cursor = first ?? end
  }

  *[Symbol.iterator](): Generator<Entry> {
    for (let entry = this.first; entry; entry = entry.next) yield entry
  }
}
