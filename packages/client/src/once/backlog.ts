import { blocks } from '../commands/blocking.js'
import { type Keys, keysOf } from '../commands/keys.js'
import { specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'
import type { Data } from '../ioredis/stage.js'
import type { Placement } from '../loss/marker-evidence.js'
import { sourceOf } from '../server/loaded-scripts.js'
import { transactionOf } from '../session/transactions.js'
import type { MasterFacts } from '../topology/master-facts.js'
import { onlyReads } from './scripts.js'

/**
 * How a command is sent.
 *
 * - `read`: it can be executed again, so it needs no marker.
 * - `write`: it goes into a batch.
 * - `message`: it goes into a batch if the server accepts writes, and does not wait for replicas.
 * - `blocking`: it changes data, but would not block inside a batch, so it is sent alone if it has to wait.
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
  /** Whether a later write was sent, which a read could see if it ran again. */
  readonly isFollowed?: boolean
  /** Whether the server was asked to store its reply. */
  readonly isStored: boolean
  /** Whether it was sent without the marker, because it changes no data. */
  readonly isRepeatable: boolean
}

/** What has followed a write outside a batch. The marker's update is a separate command, which a pause can hold up. */
export interface Unbatched {
  /** A position that the marker had reached before the write. */
  readonly markedBefore: number
  /** A replication offset at or after the write. */
  offset: number | undefined
  /** Whether the server has updated the marker. */
  isMarked: boolean
}

/** A command whose reply is being delivered keeps its position, by which a later master shows whether it has the write. */
export type Positioned = Sendable & Placement

const keysUsedBy = (command: Sendable): Keys => {
  const { name, control, isHarmless } = specOf(command)
  // EXEC stands for its whole transaction, whose other commands can have their replies long before it.
  const members = name === 'exec' ? transactionOf(command)?.commands.slice(1, -1).map(keysUsedBy) : undefined
  if (members) return members.includes('any') ? 'any' : members.flat()
  // SORT finds further keys by their patterns.
  if (name.startsWith('sort')) return 'any'
  return control !== undefined || isHarmless ? [] : keysOf(command)
}

/** A command that ioredis has queued, and whose reply it has not been given yet. */
export class Entry {
  readonly command: Sendable
  /** When it was queued on this connection. */
  readonly since: number
  data: Data
  kind: Kind
  previous: Entry | undefined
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
  /** Whether the server was asked to store its reply. */
  isStored = false
  /** Whether it was sent without the marker, and is simply sent again if its reply is lost. */
  isRepeatable = false
  /** Whether it must be sent as it is, and not through a script. */
  isUnscripted = false
  /** Whether it is sent without the marker, which the server refuses or does not allow beside it. */
  needsNoMarker = false
  /** A blocking pop has found nothing to take, or the server has refused a script that was sent without the marker. */
  wasTried = false
  /** Whether it has been counted as refused. */
  wasRefused = false
  /** Whether the server has been asked for a part of its reply: its own text for an error, or what was not stored. */
  isIncomplete = false
  /** The last {@link Stall} that has looked at it. */
  seenBy: object | undefined
  /** What is known from an earlier connection, until the marker has been consulted. */
  doubt: Doubt | undefined
  /** The same, kept for the case that this connection is lost as well. */
  earlier: Doubt | undefined
  #keys: Keys | undefined

  constructor(command: Sendable, data: Data, kind: Kind, since: number) {
    this.command = command
    this.data = data
    this.kind = kind
    this.since = since
  }

  /** The keys that it reads or writes. */
  get keys(): Keys {
    this.#keys ??= keysUsedBy(this.command)
    return this.#keys
  }

  inherit(doubt: Doubt): void {
    this.position = doubt.position
    this.isStored = doubt.isStored
    // Any other read is sent again whatever the marker shows.
    if (this.kind !== 'read' || doubt.reply || doubt.isStored) this.doubt = doubt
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

const needsReplicas = (entry: Entry | undefined): boolean =>
  entry !== undefined && isWrite(entry) && entry.kind !== 'message'

export const isExec = (command: Sendable): boolean => specOf(command).name === 'exec'

/** The kind that a command has outside a transaction. */
export const kindOf = (command: Sendable, { commands: table, scripts }: MasterFacts): Exclude<Kind, 'member'> => {
  const { name, batching, occupiesConnection, mayBlock, publishes, isHarmless, runsScript } = specOf(command)
  if (runsScript && onlyReads(sourceOf(command, scripts), table)) return 'read'
  // The server rejects such a command at once, so it changes nothing.
  if (batching === undefined && (mayBlock || !occupiesConnection) && table.fitsArity(command) === false) return 'read'
  const kind = name === 'script' ? 'other' : table.kindOf(command.name, command.args[0])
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
  last: Entry | undefined
  /** The entries by their promises. It is filled only when one is looked for. */
  #index: WeakMap<Promise<unknown>, Entry> | undefined

  /** Whether the next delivery or the next send is that of a write that needs the replicas. */
  get isHeldByWrite(): boolean {
    return needsReplicas(this.first) || needsReplicas(this.cursor)
  }

  add(entry: Entry): void {
    if (this.last) this.last.next = entry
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
    this.#index?.delete(entry.command.promise)
    if (this.first === undefined) this.#index = undefined
  }

  /** The newest entries, back to the first one that `isKnown`, in their order. */
  newest(isKnown: (entry: Entry) => boolean): Entry[] {
    const entries: Entry[] = []
    for (let entry = this.last; entry && !isKnown(entry); entry = entry.previous) entries.push(entry)
    return entries.reverse()
  }

  find(promise: Promise<unknown>): Entry | undefined {
    const index = this.#index ?? new WeakMap()
    this.#index = index
    for (const entry of this.newest(({ command }) => !command.isOwn && index.has(command.promise)))
      index.set(entry.command.promise, entry)
    return index.get(promise)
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
