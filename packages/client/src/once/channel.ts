import { type Clock, nextTick } from '../base/clock.js'
import { SwitchmasterError } from '../base/errors.js'
import { reading } from '../base/reading.js'
import { changesData } from '../commands/command-table.js'
import { specOf } from '../commands/spec.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { Delivery } from '../delivery/delivery.js'
import { promotionPending, transactionLost, withOutcome } from '../delivery/errors.js'
import { historyOf, mayHaveRun } from '../delivery/history.js'
import { refusalOf } from '../delivery/retry/refusal.js'
import { notAcknowledging, notReached } from '../durable/errors.js'
import type { Count, Round } from '../durable/replica-counter.js'
import type { Adapter } from '../ioredis/adapter.js'
import { definedScriptOf, type Item, type Sendable, stopBlockingTimeout } from '../ioredis/command.js'
import type { MarkerProgress } from '../loss/marker-evidence.js'
import { serverOf } from '../server/description.js'
import type { ReplicationInfo } from '../server/replication.js'
import type { Session } from '../session/session.js'
import { membershipOf, type Transaction, transactionOf } from '../session/transactions.js'
import { Backlog, type Doubt, type Entry, isExec, isWrite, type Positioned, type Unbatched } from './backlog.js'
import { judge } from './doubt.js'
import { replyGone, undecided, undecidedInTime } from './errors.js'
import {
  encode,
  isError,
  type Marker,
  OPENING_REPLIES,
  type Outcome,
  obstacleOf,
  type Progress,
  readOutcome,
  readProgress,
} from './marker.js'
import { type OldConnections, Wire } from './wire.js'

/** A batch keeps the server from its other clients, and is sent again as a whole if one of its commands is invalid. */
export const MOST_COMMANDS = 128
const MOST_BYTES = 65_536

/** Limits what has to be sent again behind a batch that has failed. */
const MOST_OWED = 4096

/** How long a refused write waits for its next attempt, and how often the limits are checked. */
const RETRY_MS = 20

/** WAIT blocks the connection, so one call lasts no longer than this. */
const WAIT_SLICE_MS = 100

const EXEC = encode('exec')
const ROLE = encode('role')

/** In place of a reply: the caller has been given an error. */
const REJECTED = new SwitchmasterError('ABORTED', 'the command has been rejected')

/** In place of a reply: the command was executed, and the reply is lost. */
const GONE = Symbol('gone')

export interface ChannelParts {
  readonly redis: Adapter
  readonly session: Session
  readonly connector: TopologyConnector
  readonly delivery: Delivery
  readonly clock: Clock
  readonly marker: Marker
  readonly oldConnections: OldConnections
  /** `undefined` without the option `durable`. */
  readonly durable: { round(timeoutMs: number): Round; readonly timeoutMs: number } | undefined
  /** The limit for a write that may have been executed, and for every write of a durable client. */
  readonly doubtMs: number
  /** The limit for the other writes. */
  readonly waitMs: number
  /** Makes the error for a marker that the user may not use. */
  readonly forbidden: (cause: Error) => Error
  /** Called after each reset of the marker, with its error. */
  readonly onReset: (error: Error | undefined) => void
}

/** Whether the marker on this connection's server has the link that the next batch expects. */
type Chain =
  /** No batch may be sent. If `isDue`, the marker is reset even though no write waits. */
  | { readonly type: 'broken'; readonly isDue: boolean }
  /** No batch may follow yet: if the network delayed both, the reset would let that batch run after its retry. */
  | { readonly type: 'resetting' }
  /** `ticket` covers everything that `progress` shows. */
  | { readonly type: 'linked'; readonly progress: Progress; readonly ticket: number }

/** A MULTI that was sent before its EXEC. */
interface Opening {
  /** The position that it has given the marker; `undefined` if it was sent without the marker. */
  readonly position: number | undefined
  /** The replies to {@link Marker.opening}, once they have arrived. */
  replies: readonly unknown[]
}

/** The entries of the transaction that `first` belongs to, from `first` on. */
const membersFrom = (first: Entry): Entry[] => {
  const members: Entry[] = []
  const transaction = transactionOf(first.command)
  for (let entry: Entry | undefined = first; entry && transactionOf(entry.command) === transaction; entry = entry.next)
    members.push(entry)
  return members
}

/** Each database has a marker of its own, so these commands remove the marker or put another in its place. */
const changesMarker = ({ command }: Entry): boolean =>
  specOf(command).replacesDatabase || specOf(command).name === 'select'

const isBatchable = ({ kind, command, needsNoMarker }: Entry): boolean => {
  // The commands of modules may need to block, which Redis does not allow inside MULTI.
  if (kind === 'read') return !specOf(command).isModule
  if (kind !== 'write' && kind !== 'message') return false
  return !needsNoMarker && !command.isSettled && !specOf(command).replacesDatabase
}

/**
 * One connection of a client with `resend: 'once'`. It sends the backlog in batches that update the marker, and delivers
 * each reply when it is safe. Every event ends in {@link advance}.
 */
export class Channel {
  readonly backlog: Backlog = new Backlog()
  readonly wire: Wire
  /** What the server said of its history when this connection was opened. */
  readonly server: ReplicationInfo | undefined
  /** What the marker showed when this connection was opened. */
  readonly found: Promise<MarkerProgress | undefined>
  readonly #found = Promise.withResolvers<MarkerProgress | undefined>()
  readonly #parts: ChannelParts
  #isClosed = false
  #stopPolling: (() => void) | undefined
  #stopRefreshing: () => void = () => {}

  #chain: Chain = { type: 'broken', isDue: true }
  #isPermitted = false
  #hasLooked = false

  /** The direct commands that were sent last. Nothing else is sent until they have their replies. */
  #direct: { readonly commands: readonly Sendable[]; isRunning: boolean } | undefined
  /** The write that was sent outside a batch, until it has its reply. */
  #alone: Entry | undefined
  #opening: Opening | undefined
  /** The MULTI for which the marker has been reset. */
  #prepared: Entry | undefined
  /** The sources of the scripts that ioredis takes for loaded, although they were never sent. */
  readonly #unloaded = new Set<string>()

  /** Writes are numbered with tickets. This is the last one that was issued. */
  #ticket = 0
  /** The last ticket that enough replicas have. */
  #confirmed: number
  /** No write is sent before this ticket is confirmed. Writes that stay here can be rejected as not executed. */
  #barrier = 0
  /** The replies of the round that is waiting for the replicas; 0 if none is. */
  #owedToRound = 0
  /** A WAIT that has failed at once is not repeated at once. */
  #noWaitBefore = Number.NEGATIVE_INFINITY

  /** Defined while too few replicas acknowledge. */
  #shortage: (Count & { readonly since: number }) | undefined
  #refusal: { readonly error: Error; readonly since: number; readonly at: number } | undefined
  /** While the master is being replaced, a reply does not show that the next master has the write. */
  #failoverSince: number | undefined
  /** Whether the server has said that it is not the master. */
  #hasMoved = false

  constructor(parts: ChannelParts) {
    const { redis, durable } = parts
    this.#parts = parts
    this.server = serverOf(redis.socket)?.replication
    this.wire = new Wire(redis, this.advance)
    this.#confirmed = durable ? 0 : Number.POSITIVE_INFINITY
    this.found = this.#found.promise
    this.#awaitDirect(redis.queues.in('in-flight'))
    this.#refreshLater()
    this.#advance()
  }

  get isResetting(): boolean {
    return this.#chain.type === 'resetting'
  }

  /** Sends and delivers what it can. A process that has stalled first reads whether this master is being replaced. */
  readonly advance = (): void => reading.whenRecent(this.#advance)

  /** Sends what is there in the middle of a tick, so that the server works while the application issues more. */
  sendEarly(): void {
    if (this.#isClosed || !reading.isRecent || !this.#mayUseSocket) return
    this.#dispatch()
    this.wire.flush()
  }

  /** The application is ending the connection, or the process: what can be sent leaves now. */
  finish(): void {
    if (this.#isClosed || !this.#mayUseSocket) return
    this.#dispatch()
    this.#deleteMarker()
    this.wire.flush()
  }

  close(): void {
    this.#isClosed = true
    this.#found.resolve(undefined)
    this.#stopPolling?.()
    this.#stopRefreshing()
  }

  get #isLeaving(): boolean {
    return this.#hasMoved || this.#parts.connector.leadsTo === 'wrong'
  }

  get #mayUseSocket(): boolean {
    return this.wire.isWritable && !this.#isLeaving
  }

  /** Whether a command is outstanding behind which nothing may be sent. */
  get #isOccupied(): boolean {
    if (this.#alone?.hasReply || !this.#alone?.isSent) this.#alone = undefined
    return this.#direct?.isRunning === true || this.#alone !== undefined
  }

  /** Whether the connection can take this layer's own commands. */
  get #isFree(): boolean {
    return !this.#isOccupied && this.#opening === undefined && !this.#parts.redis.isResp2Subscriber
  }

  get #mayWrite(): boolean {
    if (this.#failoverSince !== undefined) return false
    return this.#refusal === undefined || this.#parts.clock.now() - this.#refusal.at >= RETRY_MS
  }

  readonly #advance = (): void => {
    if (this.#isClosed) return
    const { redis, delivery, clock } = this.#parts
    const { backlog, wire } = this
    const isLate = delivery.changeover.replyTiming === 'late'
    const releasable = isLate ? 0 : this.#confirmed
    this.#failoverSince = isLate ? (this.#failoverSince ?? clock.now()) : undefined
    this.#expire(releasable)
    // Sending can settle an entry without the server, and a delivery can make the next entry the first.
    do {
      if (this.#mayUseSocket) this.#dispatch()
    } while (this.#deliver(releasable) && backlog.cursor)
    if (this.#isWaitDue && this.#mayUseSocket && this.#isFree) this.#waitForReplicas()
    wire.flush()
    if (wire.owed > 0 || this.#direct?.isRunning) redis.expectData()
    if (backlog.first && !this.#isOccupied) this.#awaitProgress()
    // Nothing is being retried, so what the server has said last may be out of date by the next attempt.
    else this.#refusal = this.#shortage = undefined
  }

  #awaitProgress(): void {
    const { connector, clock } = this.#parts
    const { isWritable, owed } = this.wire
    // The next master decides on the withheld replies, so there is nothing left to wait for here.
    if (this.#isLeaving && isWritable && owed <= this.#owedToRound) connector.halfClose()
    this.#stopPolling ??= clock.after(RETRY_MS, () => {
      this.#stopPolling = undefined
      this.advance()
    })
  }

  /** Returns whether there was a reply to deliver. */
  #deliver(releasable: number): boolean {
    const { redis } = this.#parts
    const { backlog } = this
    const { first } = backlog
    // Direct commands have left the backlog, but are still first in ioredis' queue.
    if (this.#direct?.isRunning) return false
    for (let entry = first; entry?.hasReply && entry.ticket <= releasable; entry = backlog.first) {
      const { command, reply } = entry
      ;(command as Positioned).position = entry.position
      backlog.shift()
      // ioredis empties its queue after a protocol error, before the connection has ended.
      if (redis.queues.inFlight.peekFront()?.command !== command) continue
      if (reply === GONE) redis.conclude(replyGone(command.name))
      else if (reply === REJECTED) redis.conclude(reply)
      else redis.deliver(reply)
    }
    return backlog.first !== first
  }

  // Choosing what is sent next. Each step returns whether it has moved on.

  #dispatch(): void {
    const { wire, backlog } = this
    this.#applyDirect()
    if (!this.#hasLooked && this.#isFree) this.#lookAtMarker()
    if (this.#chain.type === 'broken' && this.#chain.isDue && this.#isFree) this.#isLinked()
    while (backlog.cursor && wire.owed < MOST_OWED && !this.#isOccupied && this.#step(backlog.cursor)) wire.flush()
  }

  #step(entry: Entry): boolean {
    const { redis, session, connector } = this.#parts
    if (entry.hasReply) {
      this.backlog.cursor = entry.next
      return true
    }
    if (this.#isDirect(entry)) {
      if (entry === this.backlog.first) this.#sendDirect()
      return false
    }
    if (entry.kind === 'member') return this.#stepTransaction(entry)
    if (entry.command.isSettled && entry.kind !== 'read') {
      // Its caller has given up, for example at `commandTimeout`.
      this.#skip(entry, REJECTED)
      return true
    }
    if (entry.doubt) {
      // A read does not wait for a marker that cannot be reset.
      if (entry.kind === 'read' && !this.#mayWrite) entry.doubt = undefined
      else if (this.#isLinked()) this.#resolve(entry)
      return entry.doubt === undefined
    }
    // The EXEC of a batch would end the application's WATCH, and an old server would put a message inside its reply.
    const mustBeAlone = session.isWatchedOnServer || (redis.isSubscriber && connector.watch.facts.splitsReplies)
    if (entry.kind === 'read') this.#sendReads(this.#gather(entry, ({ kind }) => kind === 'read'))
    else if (mustBeAlone || !isBatchable(entry)) this.#stepAlone(entry)
    else if (this.#isOpen()) this.#sendBatch(this.#gather(entry, isBatchable))
    return entry.isSent
  }

  #stepAlone(entry: Entry): void {
    const isOpen = entry.needsNoMarker ? this.#mayWrite && !this.#shortage : this.#isOpen()
    if (entry !== this.backlog.first || !isOpen) return
    this.#sendAlone(entry)
    if (changesMarker(entry)) this.#breakChain()
  }

  #stepTransaction(first: Entry): boolean {
    const table = this.#parts.connector.watch.facts.commands
    const members = membersFrom(first)
    const last = members.at(-1) as Entry
    const { commands, watch } = transactionOf(first.command) as Transaction
    const hasWrites = commands.some((command) => !isExec(command) && changesData(table, command))
    // The server may still be watching for an earlier transaction, whose reply has not been delivered.
    const isWatched = this.#parts.session.isWatchedOnServer && watch !== undefined
    if (isExec(first.command)) return this.#stepExec(first, hasWrites, isWatched)
    if (specOf(last.command).control !== 'end' && !first.needsNoMarker) return this.#stepMulti(first)
    if (last.doubt || last.hasReply) return this.#resolveTransaction(members)
    if (hasWrites && isExec(last.command) && !first.needsNoMarker) {
      if (!this.#isOpen()) return false
      this.#sendTransaction(members, isWatched)
      if (members.some(changesMarker)) this.#breakChain()
    } else for (const member of members) if (!isExec(member.command) || !hasWrites) member.kind = 'direct'
    return true
  }

  /** Sends the MULTI of a transaction whose other commands the application has yet to issue. */
  #stepMulti(multi: Entry): boolean {
    if (multi !== this.backlog.first) return false
    // This transaction cannot be sent again if the marker turns out to have been flushed.
    if (this.#prepared !== multi) this.#breakChain()
    this.#prepared = multi
    if (!this.#isOpen()) return false
    this.#begin([multi])
    const opening: Opening = { position: multi.position, replies: [] }
    this.#opening = opening
    this.#alone = multi
    this.wire.request(this.#parts.marker.opening(multi.position), OPENING_REPLIES, (replies) => {
      opening.replies = replies
      multi.setReply(replies[2])
    })
    return false
  }

  #stepExec(exec: Entry, hasWrites: boolean, isWatched: boolean): boolean {
    const { position, replies = [] } = this.#opening ?? {}
    if (exec !== this.backlog.first) return false
    if (position === undefined && !hasWrites) {
      exec.kind = 'direct'
      return true
    }
    this.#opening = undefined
    if (position === undefined || isError(replies[2])) this.#sendAlone(exec)
    else {
      exec.position = position
      this.#sendExec(exec, replies, isWatched)
    }
    return false
  }

  #gather(first: Entry, belongs: (entry: Entry) => boolean): Entry[] {
    const entries = [first]
    let bytes = first.data.length
    for (let entry = first.next; entry && entries.length < MOST_COMMANDS; entry = entry.next) {
      bytes += entry.data.length
      if (bytes > MOST_BYTES || !belongs(entry)) break
      if (entry.doubt) this.#resolve(entry)
      if (entry.hasReply || entry.doubt) break
      entries.push(entry)
    }
    return entries
  }

  // Commands whose replies ioredis handles by itself

  #isDirect(entry: Entry): boolean {
    if (entry.hasReply) return false
    if (entry.kind === 'direct' || this.#parts.redis.isResp2Subscriber) return true
    return entry.kind === 'member' && membershipOf(entry.command)?.position !== 0 && !isExec(entry.command)
  }

  #sendDirect(): void {
    const { inFlight } = this.#parts.redis.queues
    const items: Item[] = []
    for (let entry = this.backlog.first; entry && this.#isDirect(entry); entry = this.backlog.first) {
      if (specOf(entry.command).name === 'quit') {
        if (items.length > 0) break
        this.#deleteMarker()
      }
      this.wire.add(entry.data)
      this.backlog.shift()
      const item = inFlight.peekAt(items.length)
      if (item) items.push(item)
    }
    this.#awaitDirect(items)
  }

  #awaitDirect(items: readonly Item[]): void {
    const { queues } = this.#parts.redis
    const last = items.at(-1)
    if (last === undefined) return
    const direct = { commands: items.map(({ command }) => command), isRunning: true }
    // ioredis puts a subscription back into its queue until every channel has been confirmed.
    const check = (): void => {
      direct.isRunning = queues.inFlight.peekFront() === last
      if (direct.isRunning) queues.whenGone(last, () => nextTick(check))
      else this.advance()
    }
    this.#direct = direct
    queues.whenGone(last, () => nextTick(check))
  }

  /** Follows what the last direct commands have done to the marker, once ioredis has handled their replies. */
  #applyDirect(): void {
    if (this.#direct === undefined || this.#direct.isRunning) return
    for (const command of this.#direct.commands) {
      const { name, control } = specOf(command)
      const takesEffect = this.#opening === undefined && !historyOf(command).hasFailedOnServer
      const isEnd = control === 'end' || control === 'reset'
      if (name === 'select' || control === 'reset') this.#parts.marker.markGap()
      if (name === 'select' || control === 'reset' || (isEnd && this.#opening?.position !== undefined))
        this.#breakChain()
      if (isEnd) this.#opening = undefined
      else if (control === 'multi' && takesEffect) this.#opening = { position: undefined, replies: [] }
      // A marker that has been flushed since the last write would abort the transaction.
      else if (control === 'watch' && takesEffect) this.#breakChain(true)
    }
    this.#direct = undefined
  }

  // Sending entries, which must begin at the cursor

  #sendReads(reads: readonly Entry[]): void {
    const { wire, backlog } = this
    const { epoch } = backlog
    this.#begin(reads)
    // A read behind a failed batch has not seen its writes.
    for (const entry of reads)
      wire.request(entry.data, 1, ([reply]) => backlog.epoch === epoch && entry.setReply(reply))
  }

  /** Sends writes, and the reads between them, as one transaction. */
  #sendBatch(entries: readonly Entry[]): void {
    this.#begin(entries)
    const last = entries.findLast(({ kind }) => kind !== 'read') as Entry
    this.#transact(last.position, entries, (outcome, replies, ticket) => {
      for (const [i, entry] of entries.entries()) {
        const queued = replies[OPENING_REPLIES + i]
        if ('results' in outcome) entry.setReply(outcome.results[i], entry.kind === 'read' ? 0 : ticket)
        else if (outcome.type === 'invalid' && isError(queued)) entry.setReply(queued)
      }
    })
  }

  /** Sends a complete transaction of the application, from its MULTI to its EXEC. */
  #sendTransaction(entries: readonly Entry[], isWatched: boolean): void {
    const members = entries.slice(1, -1)
    const [multi, exec] = [entries[0], entries.at(-1)] as [Entry, Entry]
    this.#opening = undefined
    this.#begin(entries)
    this.#transact(exec.position, members, (outcome, replies, ticket) => {
      const hasFailed = outcome.type === 'skipped' || outcome.type === 'refused'
      // The failure has ended the application's WATCH, so a retry would not be guarded.
      if (hasFailed && !isWatched) return
      multi.setReply(replies[2])
      for (const [i, entry] of members.entries())
        entry.setReply(hasFailed ? Buffer.from('QUEUED') : replies[OPENING_REPLIES + i])
      if (outcome.type === 'executed') exec.setReply(outcome.results, ticket)
      else exec.setReply(hasFailed ? null : replies.at(-1))
    })
  }

  /** Sends the EXEC of a transaction whose other commands have their replies, so that it cannot be repeated here. */
  #sendExec(exec: Entry, opening: readonly unknown[], isWatched: boolean): void {
    const ticket = ++this.#ticket
    this.#alone = exec
    this.#begin([exec])
    this.wire.request(exec.data, 1, ([reply]) => {
      const outcome = readOutcome([...opening, reply])
      if (outcome.type === 'executed') return exec.setReply(outcome.results, ticket)
      if (outcome.type === 'skipped' && !isWatched) this.#reject(exec, transactionLost(exec.command.name, false))
      // The usual retry takes over a transaction that only the marker's refusal has aborted.
      else exec.setReply(outcome.type === 'refused' && refusalOf(outcome.error) ? outcome.error : reply)
      this.#startOver()
    })
  }

  /** Sends a write outside MULTI. Nothing else may be outstanding, or be sent before its reply. */
  #sendAlone(entry: Entry): void {
    const { wire } = this
    const unbatched: Unbatched = { offset: undefined, isMarked: false }
    this.#alone = entry
    this.#begin([entry])
    entry.unbatched = unbatched
    this.#parts.marker.markGap()
    wire.request(entry.data, 1, ([reply]) => {
      // A script can have written before it returns the text of a refusal.
      const mayRetry = entry.kind !== 'member' && !specOf(entry.command).runsScript
      if (mayRetry && isError(reply) && refusalOf(reply)) {
        // The server may still accept the trailer, which must not speak for the retry.
        entry.position = 0
        this.#startOver()
        this.#refused(reply)
      } else if (entry.kind === 'blocking' && reply === null) entry.setReply(null)
      else {
        stopBlockingTimeout(entry.command)
        entry.setReply(reply, ++this.#ticket)
      }
    })
    wire.request(ROLE, 1, ([role]) => {
      if (Array.isArray(role) && String(role[0]) === 'master') unbatched.offset = Number(role[1])
    })
    wire.request(this.#parts.marker.trailer(entry.position), 2, ([update]) => {
      unbatched.isMarked = !isError(update)
    })
  }

  #begin(entries: readonly Entry[]): void {
    // NOSCRIPT would make ioredis retry a script behind later commands.
    if (this.#unloaded.size > 0 && !isExec((entries[0] as Entry).command)) {
      for (const source of this.#unloaded) this.wire.request(encode('script', 'load', source), 1)
      this.#unloaded.clear()
    }
    for (const entry of entries) {
      entry.unbatched = undefined
      entry.position ||= this.#parts.marker.nextPosition()
      entry.isSent = true
      this.backlog.cursor = entry.next
    }
  }

  #transact(
    position: number,
    queued: readonly Entry[],
    setReplies: (outcome: Outcome, replies: readonly unknown[], ticket: number) => void,
  ): void {
    const { wire, backlog } = this
    const { epoch } = backlog
    const ticket = ++this.#ticket
    wire.add(this.#parts.marker.opening(position))
    for (const { data } of queued) wire.add(data)
    wire.request(EXEC, OPENING_REPLIES + queued.length + 1, (replies) => {
      const outcome = readOutcome(replies)
      const isObsolete = backlog.epoch !== epoch
      if (isObsolete && !('results' in outcome)) return
      setReplies(outcome, replies, ticket)
      if (isObsolete) this.#rejectOvertaken(position, replies)
      if (outcome.type === 'executed') this.#refusal = undefined
      else this.#startOver()
      if (outcome.type === 'refused') this.#refused(outcome.error)
    })
  }

  /** A batch has run behind a failed one, because the server refused only its check. A retry would change the order. */
  #rejectOvertaken(position: number, replies: readonly unknown[]): void {
    const error = withOutcome(replies.find(isError) ?? new Error('the server has refused the command'), false)
    for (const entry of this.backlog) {
      if (entry.position === 0 || entry.position > position) return
      if (!entry.hasReply && entry.kind !== 'read') this.#reject(entry, error)
    }
  }

  #startOver(): void {
    this.backlog.rewind()
    this.#breakChain()
  }

  // The marker

  #breakChain(isDue = false): void {
    this.#chain = { type: 'broken', isDue }
  }

  /** Resets the marker if that is needed and allowed. */
  #isLinked(): boolean {
    if (this.#chain.type === 'broken' && this.#mayWrite) this.#resetMarker()
    return this.#chain.type === 'linked'
  }

  #isOpen(): boolean {
    return this.#mayWrite && this.#isLinked() && this.#confirmed >= this.#barrier
  }

  /** This is a read, so that a master which refuses writes shows the marker too. */
  #lookAtMarker(): void {
    const { marker } = this.#parts
    const { exactFrom } = marker
    this.#hasLooked = true
    this.wire.request(encode('zscore', marker.key, 'done'), 1, ([score]) => {
      const isFound = score !== null && !isError(score)
      this.#found.resolve(isFound ? { done: Math.abs(Number(String(score))), exactFrom } : undefined)
    })
  }

  #resetMarker(): void {
    const { session, marker, durable, oldConnections, onReset } = this.#parts
    if (this.#ticket === 0) oldConnections.opened(this.wire)
    // The check of permissions would end the application's WATCH.
    const checks = this.#isPermitted || session.isWatchedOnServer ? [] : marker.permissionChecks(durable !== undefined)
    const commands = [...checks, ...marker.reset()]
    const resetting: Chain = { type: 'resetting' }
    const ticket = ++this.#ticket
    this.#chain = resetting
    // A marker that the next master lacks would leave the first batch in doubt.
    this.#barrier = ticket
    this.wire.request(commands.join(''), commands.length, (replies) => {
      const error = replies.find(isError)
      this.#isPermitted ||= checks.length > 0 && !error
      if (this.#chain !== resetting) return
      if (error) this.#breakChain()
      else this.#chain = { type: 'linked', progress: readProgress(replies.at(-1)), ticket }
      onReset(error)
      if (error) this.#refused(error)
      else this.#refusal = undefined
    })
  }

  #refreshLater(): void {
    const { clock, marker } = this.#parts
    this.#stopRefreshing = clock.after(marker.ttlMs / 4, () => {
      if (!this.isResetting) this.#breakChain(true)
      this.#refreshLater()
      this.advance()
    })
  }

  #deleteMarker(): void {
    const { marker } = this.#parts
    if (marker.isContested || !this.#isFree) return
    this.#breakChain()
    this.wire.request(encode('del', marker.key), 1)
  }

  /** Consults the marker, if it is linked, about an entry with a doubt. Returns whether the entry has to be sent. */
  #resolve(entry: Entry): boolean {
    const chain = this.#chain
    if (chain.type !== 'linked') return false
    const verdict = judge(entry, entry.doubt as Doubt, chain.progress, this.server)
    const ticket = entry.kind === 'read' ? 0 : chain.ticket
    entry.doubt = undefined
    if (verdict.type === 'unknown') this.#reject(entry, undecided(entry.command.name, verdict.because))
    else if (verdict.type === 'send') this.#parts.delivery.tally.count('resent', entry.command)
    else this.#skip(entry, verdict.type === 'reply' ? verdict.value : GONE, ticket)
    return verdict.type === 'send'
  }

  #resolveTransaction(members: readonly Entry[]): boolean {
    const exec = members.at(-1) as Entry
    if (exec.doubt) {
      if (!this.#isLinked()) return false
      // The keys were watched on another connection, so the caller gets the reply for a watched key that has changed.
      if (this.#resolve(exec) && transactionOf(exec.command)?.watch) exec.setReply(null)
      if (!exec.hasReply) return true
    }
    for (const [i, member] of members.slice(0, -1).entries()) {
      // This connection has to end in the database that the transaction has selected.
      if (specOf(member.command).name === 'select' && exec.ticket > 0) member.kind = 'direct'
      else if (!member.hasReply) this.#skip(member, Buffer.from(i === 0 ? 'OK' : 'QUEUED'))
    }
    return true
  }

  // Replicas

  /** A new write gets its WAIT at once. It is repeated only while a write waits, because it would hold up reads. */
  get #isWaitDue(): boolean {
    if (this.#owedToRound > 0 || this.#confirmed >= this.#ticket) return false
    return this.backlog.isHeldByWrite || this.#ticket > this.#barrier
  }

  /** Sends a WAIT for everything that was sent so far, and holds further writes until the replicas have that. */
  #waitForReplicas(): void {
    const { clock, durable } = this.#parts
    const since = clock.now()
    if (!durable || since < this.#noWaitBefore) return
    const [ticket, { commands, read }] = [this.#ticket, durable.round(Math.min(WAIT_SLICE_MS, durable.timeoutMs))]
    this.#owedToRound = commands.length
    this.#barrier = ticket
    this.wire.request(commands.map((words) => encode(...words)).join(''), commands.length, (replies) => {
      const reply = read(replies)
      this.#owedToRound = 0
      if (isError(reply) && obstacleOf(reply) === 'moved') return this.#refused(reply)
      if (isError(reply)) this.#noWaitBefore = since + WAIT_SLICE_MS
      const count = isError(reply)
        ? { required: this.#shortage?.required ?? 1, reached: 0, reason: reply.message }
        : reply
      const isReached = count.reached >= count.required
      if (isReached) this.#confirmed = ticket
      this.#shortage = isReached ? undefined : { ...count, since: this.#shortage?.since ?? since }
    })
  }

  // Giving up

  #refused(error: Error): void {
    const { clock, delivery, forbidden } = this.#parts
    const obstacle = obstacleOf(error)
    const isTemporary = obstacle === 'moved' || obstacle === 'not-now'
    const at = clock.now()
    this.#hasMoved ||= obstacle === 'moved'
    this.#refusal = isTemporary ? { error, since: this.#refusal?.since ?? at, at } : undefined
    const failure = obstacle === 'forbidden' ? forbidden(error) : error
    for (const entry of isTemporary ? [] : this.backlog) {
      if (entry.hasReply || entry.isSent) continue
      if (!isWrite(entry)) entry.doubt = undefined
      else if (obstacle === 'full' && !entry.doubt) entry.needsNoMarker = true
      else this.#reject(entry, withOutcome(failure, mayHaveBeenExecuted(entry)))
    }
    if (this.#hasMoved) delivery.changeover.refused()
  }

  /** Rejects the writes whose limit has passed. The time runs only while something is known to be in their way. */
  #expire(releasable: number): void {
    const { clock, doubtMs, waitMs } = this.#parts
    if (!this.#shortage && !this.#refusal && this.#failoverSince === undefined) return
    const now = clock.now()
    const since = Math.min(this.#shortage?.since ?? now, this.#refusal?.since ?? now, this.#failoverSince ?? now)
    for (const entry of this.backlog) {
      const waited = now - Math.max(since, entry.since)
      if (waited < Math.min(doubtMs, waitMs)) return
      if (!isWrite(entry) || (entry.hasReply ? entry.ticket <= releasable : entry.isSent)) continue
      if (waited >= (mayHaveBeenExecuted(entry) ? doubtMs : waitMs)) this.#reject(entry, this.#expiryError(entry))
    }
  }

  #expiryError(entry: Entry): Error {
    const { doubtMs, waitMs } = this.#parts
    const [shortage, refusal] = [this.#shortage, this.#refusal?.error]
    if (entry.hasReply && shortage) return notReached(shortage.required, doubtMs, shortage.reached, shortage)
    if (mayHaveBeenExecuted(entry)) return undecidedInTime(entry.command.name, doubtMs, refusal)
    if (shortage) return notAcknowledging(shortage.required, shortage.reached, waitMs, shortage.reason)
    return refusal ? withOutcome(refusal, false) : promotionPending()
  }

  /** Rejects an entry at once. A transaction that was not sent is rejected as a whole. */
  #reject(entry: Entry, error: Error): void {
    const { session, delivery } = this.#parts
    const transaction = entry.hasReply || entry.isSent ? undefined : transactionOf(entry.command)
    if (transaction) session.break(transaction)
    for (const member of transaction ? membersFrom(entry) : [entry]) {
      if (!member.command.isSettled) delivery.reject(member.command, error)
      // The server would go on watching the keys of a transaction that it never gets.
      if (transaction?.watch && isExec(member.command))
        Object.assign(member, { kind: 'direct', data: encode('unwatch') })
      else this.#skip(member, REJECTED)
    }
  }

  /** Gives an entry its reply without sending it. */
  #skip(entry: Entry, reply: unknown, ticket = 0): void {
    const { command, isSent } = entry
    if (!isSent && command.name === 'eval' && definedScriptOf(command)) this.#unloaded.add(String(command.args[0]))
    entry.setReply(reply, ticket)
  }
}

const mayHaveBeenExecuted = ({ command, hasReply }: Entry): boolean =>
  hasReply || mayHaveRun(transactionOf(command)?.end ?? command)
