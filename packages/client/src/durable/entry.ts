import { SwitchmasterError } from '../base/errors.js'
import { blocks } from '../commands/blocking.js'
import type { Keys } from '../commands/keys.js'
import { hasValidKeys, isScriptQuery } from '../commands/scripts.js'
import { type Call, type Spec, specOf } from '../commands/spec.js'
import { releaseValues, type Sendable } from '../ioredis/command.js'
import type { Data } from '../ioredis/stage.js'
import { sourceOf } from '../server/loaded-scripts.js'
import { membersOf } from '../session/transactions.js'
import type { MasterFacts } from '../topology/master-facts.js'
import type { Storage } from './lua.js'
import type { PopEvidence } from './pop-evidence.js'
import { onlyReads } from './scripts.js'

/**
 * What a command needs.
 *
 * - `read`: it can be executed again, so it needs no marker.
 * - `write`: it goes into a batch.
 * - `message`: it goes into a batch if the server accepts writes, and does not wait for replicas.
 * - `blocking`: it changes data, but would not block inside a batch, so it is sent on its own if it has to wait.
 * - `member`: it belongs to a transaction of the application.
 * - `direct`: it changes the connection or the server. It is sent after every earlier reply has been delivered.
 */
export type Kind = 'read' | 'write' | 'message' | 'blocking' | 'member' | 'direct'

/**
 * The life cycle of a command on one connection:
 *
 * ```text
 * in-doubt → queued ⇄ sent → replied → delivered
 *                               ⇅
 *                           incomplete
 * ```
 *
 * - `in-doubt`: an earlier connection has sent it, and the marker has to show whether it was executed.
 * - `queued`: it waits to be sent. It returns here if its batch does not run.
 * - `sent`: the server may have executed it.
 * - `replied`: it has its result, and waits for earlier commands and for the replicas. The marker or a rejection can give a
 *   result in any earlier state.
 * - `incomplete`: the server has been asked for the rest of its reply.
 * - `delivered`: it has left the backlog, as a direct command does when it is sent. Only an open transaction still refers to it.
 */
export type State = 'in-doubt' | 'queued' | 'sent' | 'incomplete' | 'replied' | 'delivered'

/**
 * How a command has been sent.
 *
 * - `plain`: as it is, because it can simply be sent again.
 * - `script`: in a script that updates the marker, and can store its reply.
 * - `multi`: in a transaction that updates the marker.
 * - `alone`: as it is, followed by an update of the marker.
 * - `unmarked`: as it is, because the marker is refused or the connection is ending. Delivery decides on its retry.
 */
export type Route = 'plain' | 'script' | 'multi' | 'alone' | 'unmarked'

/**
 * What an attempt has shown about how a command has to be sent.
 *
 * - `no-script`: a script cannot run it.
 * - `unshared`: it is a transaction that a script could not run together with others.
 * - `no-marker`: the server refuses the marker, or does not allow the command beside it.
 * - `marker-only`: the server has refused it outside a batch too.
 * - `must-block`: it is a pop that has found nothing to take.
 */
export type Restriction = 'no-script' | 'unshared' | 'no-marker' | 'marker-only' | 'must-block'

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
  /** The position of the first later write that was sent, and that may have overwritten or removed what it has read. */
  readonly overwrittenAt?: number | undefined
  /** Whether a later batch may have run although its own has failed, so that the marker can have skipped its position. */
  readonly mayBeOvertaken: boolean
  /** Whether the server was asked to store its reply. */
  readonly isStored: boolean
  /** Whether it changes no data. */
  readonly isRepeatable: boolean
  /** Whether it had waited for so long that the marker, which a blocked connection cannot renew, may simply have expired. */
  readonly mayOutliveMarker?: boolean
  /** Whether it is a message that a replaced master, which is still running, may yet publish. */
  readonly mayBePublished?: boolean
}

/** What has followed a write outside a batch. The marker's update is a separate command, which a pause can hold up. */
export interface Unbatched {
  /** A position that the marker had reached before the write. */
  readonly markedBefore: number
  /** A replication offset at or after the write. */
  offset: number | undefined
  /** Whether the server has updated the marker. */
  isMarked: boolean
  /** Defined for a pop that waits. */
  pop?: PopEvidence
}

/** In place of a reply: the caller has been given an error. */
export const REJECTED: SwitchmasterError = new SwitchmasterError('ABORTED', 'the command has been rejected')

/** In place of a reply: the command was executed, and the reply is lost. */
export const GONE: unique symbol = Symbol('gone')

/** A command that ioredis has queued, and whose reply it has not been given yet. */
export class Entry {
  readonly command: Sendable
  /** When it was queued on this connection. */
  readonly since: number
  /** For how long obstacles have held it on earlier connections to the same master. */
  waitedBeforeMs = 0
  /** The name and the arguments that `data` encodes. Those of the command can change afterwards. */
  call: Call & { readonly spec?: Spec | undefined }
  data: Data
  kind: Kind
  /** Its place in the backlog, from 1. */
  sequence = 0
  previous: Entry | undefined
  next: Entry | undefined
  /** Its place in the order of the client's commands, from 1. It is assigned at the first send, and kept for retries. */
  position = 0
  state: State = 'queued'
  /** `undefined` unless this connection's server may have executed it. */
  route: Route | undefined
  /** Where the route `script` stores its reply. */
  storage: Storage = 'replicated'
  restriction: Restriction | undefined
  /** Defined on the route `alone`. */
  unbatched: Unbatched | undefined
  reply: unknown
  /** The reply of a pop whose element has reached its holding list, which a pause can keep the batch from taking out. */
  served: unknown
  /** Whether a receipt was issued for it. That keeps its name until the delivery, even if the transaction has failed. */
  hasReceipt = false
  /** The write that the replicas must acknowledge before the reply is delivered; 0 if the reply depends on none. */
  ticket = 0
  /** What is known from an earlier connection. It is kept for the case that this connection is lost as well. */
  earlier: Doubt | undefined
  /** The keys that it can read or write, once `Hazards` has needed them. */
  usedKeys: Keys | undefined

  constructor(command: Sendable, data: Data, kind: Kind, since: number) {
    this.command = command
    this.call = { name: command.name, args: command.args.slice(), spec: specOf(command) }
    this.data = data
    this.kind = kind
    this.since = since
  }

  get hasReply(): boolean {
    return this.state === 'incomplete' || this.state === 'replied' || this.state === 'delivered'
  }

  /** Whether it has neither been sent on this connection nor got a result. */
  get isWaiting(): boolean {
    return this.state === 'queued' || this.state === 'in-doubt'
  }

  /** Whether the server has been asked to store its reply, on this connection or an earlier one. */
  get isStored(): boolean {
    return this.route ? this.route === 'script' && this.storage !== 'nowhere' : this.earlier?.isStored === true
  }

  inherit(doubt: Doubt): void {
    this.position = doubt.position
    this.earlier = doubt
    if (doubt.reply?.isFinal) this.setReply(doubt.reply.value)
    // Any other read is sent again whatever the marker shows.
    else if (this.kind !== 'read' || doubt.reply || doubt.isStored || doubt.overwrittenAt) this.state = 'in-doubt'
  }

  markSent(route: Route): void {
    this.state = 'sent'
    this.route = route
    this.hasReceipt ||= route === 'multi'
    this.unbatched = undefined
  }

  /** The server has not executed it, so it is sent again unless it has been rejected meanwhile. */
  requeue(): void {
    if (this.hasReply) return
    this.state = 'queued'
    this.route = undefined
  }

  setReply(reply: unknown, ticket = 0): void {
    if (this.state === 'delivered') return
    this.state = 'replied'
    this.reply = reply
    this.ticket = ticket
  }

  /** The marker can drop a record before its reply has been delivered, so the next connection must not depend on it. */
  keepRecoveredReply(): void {
    if (this.earlier && this.state === 'replied' && this.reply !== GONE)
      this.earlier = { ...this.earlier, reply: { value: this.reply, isFinal: false } }
  }

  /** Holds the reply back. The returned function replaces it, unless the entry has been rejected by then. */
  awaitRest(): (reply: unknown) => void {
    this.state = 'incomplete'
    return (reply) => this.state === 'incomplete' && this.setReply(reply, this.ticket)
  }

  /** ioredis gets the reply to `data` in place of this command's own, as it gets that of any direct command. */
  becomeDirect(data: Data = this.data): void {
    if (this.hasReply) return
    this.kind = 'direct'
    this.state = 'queued'
    this.data = data
  }

  /** Frees the arguments of a command that will never be sent. */
  release(): void {
    releaseValues(this.command)
    this.call = this.command
    this.data = ''
  }

  /** A delivered entry can outlive its command in a callback, and must not keep its neighbors alive. */
  markDelivered(): void {
    this.state = 'delivered'
    this.previous = this.next = this.reply = undefined
  }
}

export const isPop = ({ command, kind }: Entry): boolean =>
  kind !== 'member' && kind !== 'read' && specOf(command).receives

/** What a pop has taken, although its reply has not been confirmed; `undefined` if nothing is known. */
export const takenBy = (entry: Entry): unknown => {
  if (!isPop(entry)) return undefined
  const { state, reply, served } = entry
  return state === 'replied' && reply !== GONE && !(reply instanceof Error) ? reply : served
}

export const isWrite = ({ kind }: Entry): boolean => kind !== 'read' && kind !== 'direct'

export const isExec = (command: Sendable): boolean => specOf(command).name === 'exec'

/** Whether it is a message, or the EXEC of a transaction with one. */
export const sendsMessage = ({ kind, command }: Entry): boolean =>
  kind === 'message' || (isExec(command) && membersOf(command).some((member) => specOf(member).publishes))

/** Whether it has been sent, has no reply, and does nothing but publish and read. */
export const isUnansweredMessage = (entry: Entry): boolean =>
  entry.state === 'sent' &&
  sendsMessage(entry) &&
  membersOf(entry.command).every((each) => specOf(each).changedKeys === 0)

/** The kind that a command has outside a transaction. */
export const kindOf = (command: Sendable, { commands: table, scripts }: MasterFacts): Exclude<Kind, 'member'> => {
  const { name, batching, occupiesConnection, mayBlock, publishes, isHarmless, runsScript } = specOf(command)
  if (runsScript && (!hasValidKeys(command) || onlyReads(sourceOf(command, scripts), table))) return 'read'
  // The server rejects such a command at once, so it changes nothing.
  if (batching === undefined && (mayBlock || !occupiesConnection) && table.fitsArity(command) === false) return 'read'
  if (name === 'script') return isScriptQuery(command) ? 'read' : 'direct'
  const kind = table.kindOf(command.name, command.args[0])
  if (blocks(command)) return kind === 'write' ? 'blocking' : 'read'
  if (occupiesConnection && !mayBlock) return 'direct'
  if (kind === 'write') return publishes ? 'message' : 'write'
  return kind === 'read' || isHarmless ? 'read' : 'direct'
}
