import { blocks } from '../commands/blocking.js'
import type { CommandTable } from '../commands/command-table.js'
import { specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'
import type { Data } from '../ioredis/stage.js'
import { membershipOf } from '../session/transactions.js'

/**
 * How a command is sent.
 *
 * - `read`: it can be executed again, so it goes anywhere, also into a batch.
 * - `write`, `message`: it goes into a batch.
 * - `blocking`: it changes data, but would not block inside MULTI, so it is sent alone.
 * - `member`: it belongs to a transaction of the application.
 * - `direct`: it changes the connection or the server. It is sent after every earlier reply has been delivered.
 */
export type Kind = 'read' | 'write' | 'message' | 'blocking' | 'member' | 'direct'

/** What is known of a command whose connection was lost before its reply was delivered. */
export interface Doubt {
  readonly position: number
  /** The reply that had arrived. `isFinal` means that it depends on no write, and so holds on every master. */
  readonly reply: { readonly value: unknown; readonly isFinal: boolean } | undefined
  /** The replication ID of the master that it was last sent to, if the user may read that. */
  readonly history: string | undefined
  /** Whether it was sent to another history before, where it may have had another reply. */
  readonly isForked: boolean
  readonly unbatched: Readonly<Unbatched> | undefined
}

/** What has followed a write outside a batch. The marker's update is a separate command, which a pause can hold up. */
export interface Unbatched {
  /** A replication offset at or after the write. */
  offset: number | undefined
  /** Whether the server has updated the marker. */
  isMarked: boolean
}

/** A command whose reply is being delivered keeps its position, by which a later master shows whether it has the write. */
export type Positioned = Sendable & { position?: number }

/** A command that ioredis has queued, and whose reply it has not been given yet. */
export class Entry {
  readonly command: Sendable
  /** When it was queued on this connection. */
  readonly since: number
  data: Data
  kind: Kind
  next: Entry | undefined
  /** Its place in the order of the client's commands, from 1. It is assigned at the first send, and kept for retries. */
  position = 0
  /** Whether this connection's server may have executed it. */
  isSent = false
  hasReply = false
  reply: unknown
  /** The write that the replicas must acknowledge before the reply is delivered; 0 if the reply depends on none. */
  ticket = 0
  /** Defined if it was sent outside a batch. */
  unbatched: Unbatched | undefined
  /** Whether it is sent although the server refuses the marker, because it is full. */
  needsNoMarker = false
  /** What is known from an earlier connection, until the marker has been consulted. */
  doubt: Doubt | undefined
  /** The same, kept for the case that this connection is lost as well. */
  earlier: Doubt | undefined

  constructor(command: Sendable, data: Data, kind: Kind, since: number) {
    this.command = command
    this.data = data
    this.kind = kind
    this.since = since
  }

  inherit(doubt: Doubt): void {
    this.position = doubt.position
    // A read without a reply is sent again whatever the marker shows.
    if (this.kind !== 'read' || doubt.reply) this.doubt = doubt
    this.earlier = doubt
    if (doubt.reply?.isFinal) this.setReply(doubt.reply.value)
  }

  setReply(reply: unknown, ticket = 0): void {
    this.hasReply = true
    this.reply = reply
    this.ticket = ticket
    this.doubt = undefined
  }
}

export const isWrite = ({ kind }: Entry): boolean => kind !== 'read' && kind !== 'direct'

export const isExec = (command: Sendable): boolean => specOf(command).name === 'exec'

export const kindOf = (command: Sendable, table: CommandTable): Kind => {
  if (membershipOf(command)) return 'member'
  const { occupiesConnection, mayBlock, publishes, isHarmless } = specOf(command)
  const kind = table.kindOf(command.name, command.args[0])
  if (blocks(command)) return kind === 'write' ? 'blocking' : 'direct'
  if (occupiesConnection && !mayBlock) return 'direct'
  if (kind === 'write') return publishes ? 'message' : 'write'
  return kind === 'read' || isHarmless ? 'read' : 'direct'
}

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
