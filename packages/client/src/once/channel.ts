import { type Clock, nextTick } from '../base/clock.js'
import { commandTimedOut, SwitchmasterError } from '../base/errors.js'
import { reading } from '../base/reading.js'
import { hasInvalidTimeout } from '../commands/blocking.js'
import { changesData } from '../commands/command-table.js'
import { KeySet, namedKeys } from '../commands/keys.js'
import { needsWrites } from '../commands/scripts.js'
import { specOf } from '../commands/spec.js'
import type { TopologyConnector } from '../connection/connector.js'
import { Resync } from '../connection/resync.js'
import type { Delivery } from '../delivery/delivery.js'
import { heldTooMuch, promotionPending, withOutcome } from '../delivery/errors.js'
import { mayHaveRun } from '../delivery/history.js'
import { scriptMayHavePublished } from '../delivery/retry/published.js'
import { refusalOf } from '../delivery/retry/refusal.js'
import { notAcknowledging, notReached } from '../durable/errors.js'
import type { Adapter } from '../ioredis/adapter.js'
import { type Item, releaseValues, type Sendable, stopBlockingTimeout, transformed } from '../ioredis/command.js'
import { type MarkerProgress, progressOf } from '../loss/marker-evidence.js'
import { serverOf } from '../server/description.js'
import type { ReplicationInfo } from '../server/replication.js'
import type { Session } from '../session/session.js'
import { membershipOf, type Transaction, transactionOf } from '../session/transactions.js'
import { Backlog, type Doubt, type Entry, isExec, isWrite, kindOf, type Positioned } from './backlog.js'
import { gather, precedesItsWrite, repeatableReads } from './batching.js'
import { isByHash, judge } from './doubt.js'
import { replyGone, undecided, undecidedInTime, warnOfUnkeptReplies } from './errors.js'
import {
  EXEC,
  encode,
  isError,
  isTemporary,
  type Marker,
  MULTI,
  OK,
  OPENING_REPLIES,
  type Outcome,
  obstacleOf,
  type Progress,
  QUEUED,
  readOutcome,
  readProgress,
} from './marker.js'
import { isNotRunByScript, Recorder, type Recording } from './recorder.js'
import { type Durability, Rounds } from './rounds.js'
import { namesWrite, publishes } from './scripts.js'
import { Stall } from './stall.js'
import { type OldConnections, Wire } from './wire.js'

/** These limit what has to be sent again behind a batch that has failed, and the replies that the marker stores. */
const MOST_OWED = 4096
const MOST_BATCHES = 256

/** How long a refused write waits for its next attempt, and how often the limits are checked. */
const RETRY_MS = 20

/** The marker of an idle client keeps delivered replies for this long. */
const IDLE_MS = 1000

const ROLE = encode('role')
const DISCARD = encode('discard')

/** The server rejects this inside MULTI, so that EXEC fails with the server's own error. */
const INVALID = encode('get')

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
  readonly durable: Durability | undefined
  /** The limit for a write that may have been executed, and for every write of a durable client. */
  readonly doubtMs: number
  /** The limit for the other writes. */
  readonly waitMs: number
  /** Whether a resync extends these limits. */
  readonly waitsForResync: boolean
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

/** A transaction whose first commands have their replies. The server gets it as a whole, once EXEC has been issued. */
interface OpenTransaction {
  readonly transaction: Transaction
  readonly members: Entry[]
  /** Whether the server has rejected a command, so that EXEC has to fail. */
  isDoomed: boolean
  /** Whether a check of its commands has ended the application's WATCH. */
  isUnguarded: boolean
}

/** A transaction that is complete. `pending` ends with EXEC, and `members` are all commands between MULTI and EXEC. */
interface TransactionUnit {
  readonly pending: readonly Entry[]
  readonly members: readonly Entry[]
  readonly isWatched: boolean
}

const isMulti = ({ command }: Entry): boolean => membershipOf(command)?.position === 0

/** Whether a command inside MULTI is one that the server does not queue. */
const isNested = (command: Sendable): boolean => ['multi', 'watch'].includes(specOf(command).control ?? '')

/** The entries of the transaction that `first` belongs to, from `first` on. */
const membersFrom = (first: Entry): Entry[] => {
  const members: Entry[] = []
  const transaction = transactionOf(first.command)
  for (let entry: Entry | undefined = first; entry && transactionOf(entry.command) === transaction; entry = entry.next)
    members.push(entry)
  return members
}

/** The write or the whole transaction that begins at an unsent entry whose caller has given up. A WATCH needs its EXEC. */
const abandonedFrom = (first: Entry): Entry[] => {
  if (!isMulti(first)) return first.kind === 'write' ? [first] : []
  const members = membersFrom(first)
  const { command, doubt } = members.at(-1) as Entry
  return isExec(command) && command.isSettled && !doubt && !transactionOf(command)?.watch ? members : []
}

/** Each database has a marker of its own, so these commands remove the marker or put another in its place. */
const changesMarker = ({ command }: Entry): boolean =>
  specOf(command).replacesDatabase || specOf(command).name === 'select'

/**
 * One connection of a client with `resend: 'once'`. It sends the backlog in batches that update the marker, and delivers
 * each reply when it is safe. Every event ends in {@link advance}.
 */
export class Channel {
  readonly backlog: Backlog = new Backlog()
  readonly wire: Wire
  /** What the server said of its history when this connection was opened. */
  readonly server: ReplicationInfo | undefined
  readonly #found = Promise.withResolvers<MarkerProgress | undefined>()
  readonly #parts: ChannelParts
  readonly #recorder: Recorder
  readonly #rounds: Rounds
  #isClosed = false
  #stopPolling: (() => void) | undefined
  #stopIdling: (() => void) | undefined
  #stopRefreshing: () => void = () => {}

  #chain: Chain = { type: 'broken', isDue: true }
  #isPermitted = false
  #hasLooked = false
  /** A position that the marker on this server is known to have reached. */
  #marked = 0

  /** The direct commands that were sent last. Nothing else is sent until they have their replies. */
  #direct: { readonly commands: readonly Sendable[]; isRunning: boolean } | undefined
  /** The write that was sent outside a batch, until it has its reply. */
  #alone: Entry | undefined
  /** The checks of commands that have no reply yet. Each opens a MULTI, which may take another command to end. */
  #checks = 0
  #open: OpenTransaction | undefined

  /** The batches without a reply, and how many there may be. A failure lowers that, so that little is sent in vain. */
  #batches = 0
  #window = MOST_BATCHES
  /** The commands that would be sent again if the connection were lost now, and their keys, which each dispatch collects again. */
  #unanswered: Entry[] = []
  #repeatable: KeySet | undefined
  #isFinishing = false
  #isDisconnecting = false
  #stall: Stall | undefined

  #refusal: { readonly error: Error; readonly since: number; readonly at: number } | undefined
  /** While the master is being replaced, a reply does not show that the next master has the write. */
  #failoverSince: number | undefined
  /** Whether the server has said that it is not the master. */
  #hasMoved = false

  constructor(parts: ChannelParts) {
    const { redis, connector, marker } = parts
    this.#parts = parts
    this.server = serverOf(redis.socket)?.replication
    this.wire = new Wire(redis, this.advance)
    this.#recorder = new Recorder(redis, connector.watch.facts, marker, this.wire)
    this.#rounds = new Rounds(this.wire, parts, {
      onMoved: (error) => this.#refused(error),
      onMarkerMissing: () => this.#breakChain(true),
    })
    this.#awaitDirect(redis.queues.in('in-flight'))
    this.#refreshLater()
    this.#advance()
  }

  /** What the marker showed when this connection was opened. */
  get found(): Promise<MarkerProgress | undefined> {
    return this.#found.promise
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
    if (this.#isFree) this.#rounds.sendEarly()
    this.wire.flush()
  }

  /** The application is ending the connection, or the process: what can be sent leaves now. */
  finish(): void {
    if (this.#isClosed || !this.#mayUseSocket) return
    this.#isFinishing = true
    this.#window = MOST_BATCHES
    this.#rounds.finish()
    this.#dispatch()
    this.#deleteMarker()
    this.wire.flush()
  }

  /**
   * Finishes, and calls `endSocket` when that is safe. If a connection ends while WAIT blocks it, Redis discards the
   * commands behind the WAIT.
   */
  disconnect(endSocket: () => void): void {
    this.finish()
    this.#isDisconnecting = true
    this.#rounds.afterEarlyRound(endSocket)
  }

  /** Frees the values of the writes that were given up before they were sent. */
  sweep(): void {
    for (const entry of this.backlog) {
      if (entry.isSent || !entry.command.isSettled) continue
      if (!entry.hasReply) for (const each of abandonedFrom(entry)) each.setReply(REJECTED)
      if (entry.reply !== REJECTED) continue
      entry.data = ''
      releaseValues(entry.command)
    }
  }

  close(): void {
    this.#isClosed = true
    this.#stopPolling?.()
    this.#stopIdling?.()
    this.#stopRefreshing()
  }

  get #isLeaving(): boolean {
    return this.#hasMoved || this.#parts.connector.leadsTo === 'wrong'
  }

  get #mayUseSocket(): boolean {
    return this.wire.isWritable && !this.#isLeaving && !this.#isDisconnecting
  }

  /** Whether a command is outstanding behind which nothing may be sent. */
  get #isOccupied(): boolean {
    if (this.#alone?.hasReply || !this.#alone?.isSent) this.#alone = undefined
    return this.#direct?.isRunning === true || this.#alone !== undefined || this.#checks > 0
  }

  /** Whether such a command may take any time. */
  get #isBlocked(): boolean {
    return this.#isOccupied && (this.#direct?.isRunning === true || this.#alone?.kind === 'blocking')
  }

  /** Whether the connection can take this layer's own commands. */
  get #isFree(): boolean {
    return !this.#isOccupied && !this.#parts.redis.isResp2Subscriber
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
    const releasable = isLate ? 0 : this.#rounds.confirmed
    this.#failoverSince = isLate ? (this.#failoverSince ?? clock.now()) : undefined
    this.#expire(releasable)
    // Sending can settle an entry without the server, and a delivery can make the next entry the first.
    do {
      if (this.#mayUseSocket) this.#dispatch()
    } while (this.#deliver(releasable) && backlog.cursor)
    this.#overtake()
    if (backlog.first === undefined) this.#unanswered.length = 0
    if (this.#rounds.isDue(backlog.isHeldByWrite) && this.#mayUseSocket && this.#isFree) this.#rounds.send()
    wire.flush()
    if (wire.owed > 0 || this.#direct?.isRunning) redis.expectData()
    if (backlog.first && !this.#isBlocked) this.#awaitProgress()
    else {
      // Nothing is being retried, so what the server has said last may be out of date by the next attempt.
      this.#refusal = undefined
      this.#rounds.forgetShortage()
    }
  }

  #awaitProgress(): void {
    const { connector, clock } = this.#parts
    const { isWritable, owed } = this.wire
    // The next master decides on the withheld replies, so there is nothing left to wait for here.
    if (this.#isLeaving && isWritable && owed <= this.#rounds.owed) connector.halfClose()
    this.#stopPolling ??= clock.after(RETRY_MS, () => {
      this.#stopPolling = undefined
      this.advance()
    })
  }

  /** Returns whether there was a reply to deliver. */
  #deliver(releasable: number): boolean {
    const { backlog } = this
    const { first } = backlog
    // Direct commands have left the backlog, but are still first in ioredis' queue.
    if (this.#direct?.isRunning) return false
    for (let entry = first; entry && isDeliverable(entry, releasable); entry = backlog.first) {
      if (entry.isStored && entry.kind !== 'read') this.#delivered(entry.position)
      this.#pass(entry)
    }
    return backlog.first !== first
  }

  /** Passes the reply of an entry to ioredis, whose first command in flight it must be. */
  #pass(entry: Entry): void {
    const { redis } = this.#parts
    const { reply } = entry
    const command: Positioned = entry.command
    const { unbatched } = entry.isSent ? entry : (entry.earlier ?? entry)
    command.position = entry.position
    if (unbatched) command.markedBefore = unbatched.markedBefore
    this.backlog.remove(entry)
    // ioredis empties its queue after a protocol error, before the connection has ended.
    if (redis.queues.inFlight.peekFront()?.command !== command) return
    if (reply === GONE) redis.conclude(replyGone(command.name))
    else if (reply === REJECTED) redis.conclude(reply)
    else redis.deliver(reply)
  }

  /** The marker no longer needs the replies up to this position. The next batch drops them, or else a timer. */
  #delivered(position: number): void {
    const { marker, clock } = this.#parts
    marker.delivered = Math.max(marker.delivered, position)
    this.#stopIdling ??= clock.after(IDLE_MS, () => {
      this.#stopIdling = undefined
      if (this.#mayUseSocket && this.#isFree && this.#mayWrite) this.#recorder.drop()
      this.wire.flush()
    })
  }

  // Passing a write that waits

  /** When the first of the current obstacles appeared; `undefined` if there is none. */
  get #stalledSince(): number | undefined {
    const never = Number.POSITIVE_INFINITY
    const since = Math.min(
      this.#rounds.shortage?.since ?? never,
      this.#refusal?.since ?? never,
      this.#failoverSince ?? never,
    )
    return since === never ? undefined : since
  }

  /** Serves the reads that depend on no waiting write, and limits the commands that wait. */
  #overtake(): void {
    const { redis, connector, clock } = this.#parts
    const since = this.#stalledSince
    if (this.backlog.first === undefined) this.#stall = undefined
    if (since === undefined || this.backlog.first === undefined || !this.#isFree) return
    const now = clock.now()
    if (!this.#stall?.isValid(now) && (this.#stall?.isReplaceable(now) ?? true))
      this.#stall = new Stall(this.backlog, now)
    const stall = this.#stall
    if (!stall?.isValid(now)) return
    const { excess, leaving } = stall.examine(connector.access.settings.failover, since)
    const error = excess.length > 0 ? heldTooMuch(stall.commands, stall.bytes) : undefined
    for (const entry of excess) if (!entry.hasReply) this.#reject(entry, error as Error)
    for (const entry of leaving) entry.setReply(REJECTED)
    for (
      let read = stall.nextUnsent();
      read && this.#mayUseSocket && this.wire.owed < MOST_OWED;
      read = stall.nextUnsent()
    ) {
      const entry = read
      entry.isSent = entry.isRepeatable = true
      this.#recorder.addUnscripted(entry)
      this.wire.request('', 1, ([reply]) => entry.hasReply || entry.setReply(reply))
    }
    const passing = [...leaving, ...stall.takeReplied()]
    redis.queues.moveToFront(passing.map(({ command }) => command))
    for (const entry of passing) {
      entry.command.hasOvertaken = true
      this.#pass(entry)
    }
  }

  // Choosing what is sent next. Each step returns whether it has moved on.

  #dispatch(): void {
    const { wire, backlog } = this
    this.#applyDirect()
    this.#repeatable = undefined
    if (!this.#hasLooked && this.#isFree) this.#lookAtMarker()
    if (this.#chain.type === 'broken' && this.#chain.isDue && this.#isFree) this.#isLinked()
    const hasRoom = (): boolean => wire.owed < MOST_OWED && (this.#isFinishing || !wire.isCongested)
    while (backlog.cursor && hasRoom() && !this.#isOccupied && this.#step(backlog.cursor)) if (wire.isFull) wire.flush()
  }

  #step(entry: Entry): boolean {
    if (entry.hasReply || entry.isSent) {
      if (!entry.hasReply) this.#noteRepeatable(entry)
      this.backlog.cursor = entry.next
      return true
    }
    if (this.#open && entry.kind !== 'member' && specOf(entry.command).name === 'discard') return this.#discard(entry)
    if (this.#isGivenUp(entry)) {
      entry.setReply(REJECTED)
      return true
    }
    if (this.#isDirect(entry)) {
      if (entry === this.backlog.first) this.#sendDirect()
      return false
    }
    if (entry.kind === 'member') return this.#stepTransaction(entry)
    if (entry.doubt) {
      // A read does not wait for a marker that cannot be reset, unless it could see a later write.
      const isDue = !entry.doubt.isFollowed || this.#parts.clock.now() - entry.since >= this.#parts.doubtMs
      if (entry.kind === 'read' && !this.#mayWrite && isDue) entry.doubt = undefined
      else if (this.#isLinked()) this.#resolve(entry)
      return entry.doubt === undefined
    }
    if (entry.kind === 'read') this.#stepRead(entry)
    else this.#stepWrite(entry)
    return entry.isSent
  }

  /** Whether an entry would change something although its caller has given up, for example at `commandTimeout`. */
  #isGivenUp({ command, kind }: Entry): boolean {
    if (!command.isSettled || kind === 'read' || membershipOf(command)) return false
    return kind !== 'direct' || changesData(this.#parts.connector.watch.facts.commands, command)
  }

  /** The EXEC of a batch would end the application's WATCH, and an old server would put a message inside its reply. */
  get #allowsMulti(): boolean {
    const { redis, session, connector } = this.#parts
    return !session.isWatchedOnServer && !(redis.isSubscriber && connector.watch.facts.splitsReplies)
  }

  #mayStore(entry: Entry): boolean {
    return this.#recorder.accepts(entry) && (this.#allowsMulti || !this.#recorder.needsMulti(entry))
  }

  #stepRead(read: Entry): void {
    const mayJoin =
      this.#chain.type === 'linked' && precedesItsWrite(read) && this.#isOpen(true) && this.#mayStore(read)
    const batch = mayJoin ? this.#gather(read, true) : []
    if (batch.length < 2) this.#sendUnmarked(read)
    else if (this.#batches < this.#window) this.#sendBatch(batch, true)
  }

  #stepWrite(entry: Entry): void {
    const { command, kind } = entry
    const isFirst = entry === this.backlog.first
    if (this.#wouldBeRead(entry) || (!isFirst && this.#recorder.wouldLoad(command))) return
    if (entry.needsNoMarker) {
      if (isFirst && this.#mayWrite && !this.#rounds.shortage) this.#sendAlone(entry)
      return
    }
    if (!this.#isOpen(kind !== 'message')) {
      if (this.#refusal === undefined || this.#failoverSince !== undefined) return
      // A master that refuses the marker still publishes, and runs a script as long as it does not write.
      if (kind === 'message') this.#sendUnmarked(entry)
      else if (isFirst && !entry.wasTried && specOf(command).runsScript) this.#tryUnmarked(entry)
      return
    }
    const [allowsMulti, isStored] = [this.#allowsMulti, this.#mayStore(entry)]
    const isBlocking = kind === 'blocking'
    const { replacesDatabase } = specOf(command)
    // A flush takes the stored replies with it, and nothing may follow a pop that may yet have to block.
    if (!isFirst && (isBlocking || replacesDatabase || !(isStored || allowsMulti))) return
    if (isBlocking ? entry.wasTried || !isStored : !isStored && (replacesDatabase || !allowsMulti))
      this.#sendAlone(entry)
    else if (this.#batches >= this.#window) return
    else this.#sendBatch(isBlocking ? [entry] : this.#gather(entry, isStored), isStored)
  }

  /** A script that publishes and then writes would be refused after its message, and could not be retried. */
  #tryUnmarked(entry: Entry): void {
    const { command } = entry
    const { commands } = this.#parts.connector.watch.facts
    const script = this.#recorder.scriptOf(command)
    if (script && publishes(command, script) && namesWrite(script, commands)) return
    if (script || !isByHash(command) || commands.kindOf('evalsha_ro') !== 'read') this.#sendAlone(entry)
    else {
      // Nothing is known about this script, but the read-only variant can have no effect.
      this.#alone = entry
      entry.isRepeatable = entry.wasTried = true
      this.#begin([entry])
      this.wire.addCommand({ name: 'evalsha_ro', args: command.args })
      this.wire.request('', 1, ([reply]) => {
        const isRefused = isError(reply) && (needsWrites(reply) || obstacleOf(reply) !== 'broken')
        if (isRefused) this.backlog.rewind()
        else entry.setReply(reply)
      })
    }
  }

  /** Whether a write has to wait for the reply to an earlier command, which would see the write if it were sent again. */
  #wouldBeRead(write: Entry): boolean {
    if (!this.#recorder.isEnabled || this.#isFinishing) return false
    if (this.#repeatable === undefined) {
      this.#repeatable = new KeySet()
      this.#dropReplied()
      for (const { keys } of this.#unanswered) this.#repeatable.add(keys)
    }
    if (this.#repeatable.isEmpty) return false
    return this.#recorder.scriptOf(write.command)?.buildsKeys || this.#repeatable.overlaps(write.keys)
  }

  #noteRepeatable(entry: Entry): void {
    this.#repeatable?.add(entry.keys)
    // A client that only reads never looks at the list.
    if (this.#unanswered.push(entry) % (4 * MOST_OWED) === 0) this.#dropReplied()
  }

  #dropReplied(): void {
    this.#unanswered = this.#unanswered.filter(({ isSent, hasReply }) => isSent && !hasReply)
  }

  #gather(first: Entry, isStored: boolean): Entry[] {
    const { allowsWrites } = this.#rounds
    const joins = (entry: Entry, index: number): boolean => {
      const { kind, command, position } = entry
      if (entry.doubt) this.#resolve(entry)
      if (entry.hasReply || entry.doubt || entry.isSent || entry.needsNoMarker) return false
      // The marker stores the replies of a batch under its last position.
      if (position !== (first.position && first.position + index) || this.#recorder.accepts(entry) !== isStored)
        return false
      if (kind === 'read') return true
      return (
        (kind === 'message' || (kind === 'write' && allowsWrites)) && !command.isSettled && !this.#wouldBeRead(entry)
      )
    }
    return gather(first, joins, ({ command }) => (isStored ? this.#recorder.scriptOf(command) : undefined))
  }

  // Transactions of the application

  #stepTransaction(first: Entry): boolean {
    const pending = membersFrom(first)
    const last = pending.at(-1) as Entry
    if (last.doubt || last.hasReply) return this.#resolveTransaction(pending)
    if (pending.some(({ command }) => command.isSettled)) {
      this.#reject(first, commandTimedOut(mayHaveBeenExecuted(last) ? 'unknown' : 'not-executed'))
      return true
    }
    if (isExec(last.command)) return this.#stepExec(pending)
    if (specOf(first.command).control === 'end') return this.#discard(first)
    if (first === this.backlog.first)
      this.#queue(specOf(last.command).control === 'end' ? pending.slice(0, -1) : pending)
    return first.hasReply
  }

  /** Replies to the commands of a transaction whose EXEC has not been issued, as the server would. */
  #queue(entries: readonly Entry[]): void {
    const { session, connector } = this.#parts
    const transaction = transactionOf((entries[0] as Entry).command) as Transaction
    const hasMulti = isMulti(entries[0] as Entry)
    const members = hasMulti ? entries.slice(1) : entries
    const open = hasMulti ? { transaction, members: [], isDoomed: false, isUnguarded: false } : this.#open
    const answer = (multi: unknown, replies: readonly unknown[]): void => {
      this.#open = isError(multi) && !isTemporary(multi) ? undefined : open
      if (hasMulti) entries[0]?.setReply(this.#open ? OK : multi)
      for (const [index, entry] of members.entries()) {
        const reply = replies[index]
        entry.setReply(reply === undefined || isTemporary(reply) ? QUEUED : reply)
        this.#open?.members.push(entry)
        // Some servers go on after a nested MULTI or WATCH, so each has to decide on those again.
        if (this.#open && isError(entry.reply) && !isNested(entry.command)) this.#open.isDoomed = true
      }
    }
    const isUsual = ({ command }: Entry): boolean =>
      !isNested(command) && connector.watch.facts.commands.fitsArity(command) !== false
    // The check ends with DISCARD, which would end the application's WATCH too.
    if (session.isWatchedOnServer && members.every(isUsual)) answer(OK, [])
    else {
      if (open) open.isUnguarded = true
      this.#check(members, ([multi, ...replies]) => answer(multi, replies))
    }
  }

  /** Asks the server whether it accepts these commands, without executing them. `done` gets MULTI's reply and theirs. */
  #check(entries: readonly Entry[], done: (replies: readonly unknown[]) => void): void {
    const { wire } = this
    this.#checks++
    wire.add(MULTI)
    for (const entry of entries) this.#recorder.addUnscripted(entry)
    wire.request(DISCARD, entries.length + 2, (replies) => {
      this.#checks--
      // A refused DISCARD makes EXEC fail, which ends the transaction as well.
      if (!isError(replies[0]) && isError(replies.at(-1))) wire.request(EXEC, 1)
      done(replies.slice(0, -1))
    })
  }

  /** The server is not inside MULTI, so it only has to stop watching keys. */
  #discard(entry: Entry): boolean {
    this.#open = undefined
    if (this.#parts.session.isWatchedOnServer) Object.assign(entry, { kind: 'direct', data: encode('unwatch') })
    else entry.setReply(OK)
    return true
  }

  #stepExec(pending: readonly Entry[]): boolean {
    const { session, connector } = this.#parts
    const { facts } = connector.watch
    const [first, exec] = [pending[0], pending.at(-1)] as [Entry, Entry]
    const open = isMulti(first) ? undefined : this.#open
    const members = [...(open?.members ?? []), ...pending.slice(Number(isMulti(first)), -1)]
    const kinds = members.map(({ command }) => kindOf(command, facts))
    const isWatched = transactionOf(exec.command)?.watch !== undefined
    // Behind a failed batch, it would have ended the application's WATCH, changed the connection or loaded a script in vain.
    const hasOtherEffect = (member: Entry): boolean => changesMarker(member) || this.#recorder.wouldLoad(member.command)
    const mustBeFirst = isWatched || kinds.includes('direct') || open !== undefined || members.some(hasOtherEffect)
    if (mustBeFirst && first !== this.backlog.first) return false
    const unit = { pending, members, isWatched: isWatched && session.isWatchedOnServer }
    const writes = members.some(({ command }, at) => {
      if (kinds[at] === 'read' || kinds[at] === 'message') return false
      return changesData(facts.commands, command) && !this.#recorder.isStateless(command)
    })
    if (open?.isDoomed) this.#sendPlainly({ ...unit, members: [] }, INVALID)
    else if (open?.isUnguarded && isWatched) this.#answerTransaction(pending, null)
    else if (!writes && !kinds.includes('message')) this.#sendPlainly(unit)
    else if (members.some((member) => this.#wouldBeRead(member))) return false
    else if (exec.needsNoMarker) {
      if (first === this.backlog.first && this.#mayWrite && !this.#rounds.shortage) this.#sendPlainly(unit, '', true)
    } else if (this.#isOpen(writes)) {
      if (this.#batches < this.#window) this.#sendTransaction(unit, writes)
    } else if (!writes && this.#refusal && this.#failoverSince === undefined) this.#sendPlainly(unit)
    return exec.isSent || exec.hasReply
  }

  /** Gives the commands of a transaction their replies. `queued` are those of the commands between MULTI and EXEC. */
  #answerTransaction(pending: readonly Entry[], result: unknown, ticket = 0, queued: readonly unknown[] = []): void {
    const exec = pending.at(-1) as Entry
    for (const [index, entry] of pending.slice(0, -1).entries())
      entry.setReply(isMulti(entry) ? OK : (queued[queued.length - pending.length + 1 + index] ?? QUEUED))
    exec.setReply(result, ticket)
    if (this.#open?.transaction === transactionOf(exec.command)) this.#open = undefined
    if (Array.isArray(result))
      for (const command of transactionOf(exec.command)?.commands ?? []) this.#recorder.evaluating(command)
  }

  #sendTransaction({ pending, members, isWatched }: TransactionUnit, writes: boolean): void {
    const exec = pending.at(-1) as Entry
    const isStored = !exec.isUnscripted && this.#recorder.acceptsTransaction(members)
    exec.position ||= this.#parts.marker.nextPosition(members.length + 1)
    exec.isStored = isStored
    this.#begin(pending)
    const ticket = writes ? this.#rounds.issue() : 0
    this.#sendMarked({ entries: members, position: exec.position, transaction: { isWatched } }, isStored, (outcome) => {
      if (outcome.type === 'executed') this.#answerTransaction(pending, outcome.results, ticket)
      else if (outcome.type === 'invalid') this.#answerTransaction(pending, outcome.exec, 0, outcome.queued)
      else if (outcome.type === 'unframed') {
        this.#answerTransaction(pending, outcome.exec, 0, outcome.results)
        if (isMulti(pending[0] as Entry)) pending[0]?.setReply(outcome.multi)
      } else if (isWatched) {
        if (outcome.type === 'refused') this.#parts.delivery.tally.count('refused', exec.command)
        // The failure has ended the application's WATCH, so a retry would not be guarded.
        this.#answerUnguarded(pending, members, outcome.type === 'unscripted')
      } else if (outcome.type === 'unscripted') exec.isUnscripted = !outcome.isMissing
    })
    if (members.some(changesMarker)) this.#markerReplaced()
  }

  /** A transaction has lost its WATCH. It replies as if a key had changed, unless the server rejects one of its commands. */
  #answerUnguarded(pending: readonly Entry[], members: readonly Entry[], isUnscripted = false): void {
    this.#check(members, ([, ...queued]) => {
      const isInvalid = queued.some((reply) => isError(reply) && !isTemporary(reply))
      // The application's next attempt would fail in the same way.
      if (!isInvalid && isUnscripted) this.#recorder.mayStandIn = false
      if (!isInvalid) return this.#answerTransaction(pending, null)
      this.#checks++
      this.wire.request(MULTI + INVALID + EXEC, 3, ([, , error]) => {
        this.#checks--
        this.#answerTransaction(pending, error, 0, queued)
      })
    })
  }

  /** Sends a transaction without the marker. `extra` is one more command. Unless it `writes`, it can simply be sent again. */
  #sendPlainly({ pending, members }: TransactionUnit, extra = '', writes = false): void {
    const { wire, backlog } = this
    const { epoch } = backlog
    const exec = pending.at(-1) as Entry
    for (const entry of pending) entry.isRepeatable = !writes
    exec.position ||= this.#parts.marker.nextPosition(members.length + 1)
    if (writes) this.#beginAlone(exec, pending)
    else this.#begin(pending)
    wire.add(MULTI)
    for (const member of members) this.#recorder.addUnscripted(member)
    wire.request(extra + EXEC, members.length + (extra ? 3 : 2), (replies) => {
      if (backlog.epoch !== epoch) return
      const queued = extra ? [] : replies.slice(1, -1)
      this.#answerTransaction(pending, replies.at(-1), writes ? this.#rounds.issue() : 0, queued)
      if (isError(replies[0]) && isMulti(pending[0] as Entry)) pending[0]?.setReply(replies[0])
      if (writes) this.#addTrailer(exec)
    })
    if (members.some(changesMarker)) this.#markerReplaced()
  }

  #resolveTransaction(pending: readonly Entry[]): boolean {
    const exec = pending.at(-1) as Entry
    if (exec.doubt) {
      const needsMarker = !exec.doubt.isRepeatable || exec.doubt.reply !== undefined
      if (needsMarker && !this.#isLinked()) return false
      const isDue = !needsMarker || this.#resolve(exec)
      exec.doubt = undefined
      // The keys were watched on another connection.
      if (isDue && transactionOf(exec.command)?.watch) {
        this.#answerUnguarded(
          pending,
          pending.slice(0, -1).filter((entry) => !isMulti(entry)),
        )
        return false
      }
      if (!exec.hasReply) return true
    }
    for (const member of pending.slice(0, -1)) {
      // This connection has to end in the database that the transaction has selected.
      if (specOf(member.command).name === 'select' && exec.ticket > 0) member.kind = 'direct'
      else if (!member.hasReply) member.setReply(isMulti(member) ? OK : QUEUED)
    }
    this.#open = undefined
    return true
  }

  // Commands whose replies ioredis handles by itself

  #isDirect(entry: Entry): boolean {
    if (entry.hasReply) return false
    if (entry.kind === 'direct' || this.#parts.redis.isResp2Subscriber) return true
    // The server has refused the MULTI of such a command.
    return entry.kind === 'member' && !isMulti(entry) && this.#open?.transaction !== transactionOf(entry.command)
  }

  #sendDirect(): void {
    const { inFlight } = this.#parts.redis.queues
    const items: Item[] = []
    for (let entry = this.backlog.first; entry && this.#isDirect(entry); entry = this.backlog.first) {
      if (this.#isGivenUp(entry)) break
      if (specOf(entry.command).name === 'quit') {
        if (items.length > 0) break
        this.#deleteMarker()
      }
      this.wire.add(entry.data)
      this.backlog.remove(entry)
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
      if (control === 'reset') this.#open = undefined
      if (name === 'script' && /^flush$/i.test(String(command.args[0]))) this.#recorder.forgetScripts()
      if (name === 'select' || control === 'reset') this.#markerReplaced()
      // Another user has other permissions.
      else if (name === 'auth') this.#breakChain()
      // A marker that has been flushed since the last write would abort the transaction.
      else if (control === 'watch') this.#breakChain(true)
    }
    this.#direct = undefined
  }

  // Sending entries, which must begin at the cursor

  /** Sends a read or a message without the marker. */
  #sendUnmarked(entry: Entry): void {
    const { wire, backlog } = this
    const { epoch } = backlog
    entry.isRepeatable = true
    entry.isStored = false
    this.#begin([entry])
    this.#recorder.addUnscripted(entry)
    // A read behind a failed batch has not seen its writes.
    wire.request('', 1, ([reply]) => (backlog.epoch === epoch || entry.kind === 'message') && entry.setReply(reply))
  }

  /** Sends writes, and the reads between them, as one unit. */
  #sendBatch(entries: readonly Entry[], isStored: boolean): void {
    const [first, last] = [entries[0], entries.at(-1)] as [Entry, Entry]
    for (const entry of entries) {
      entry.isStored = isStored
      entry.isRepeatable = false
    }
    for (const read of repeatableReads(entries)) Object.assign(read, { isStored: false, isRepeatable: true })
    this.#begin(entries)
    if (first.kind === 'blocking') this.#alone = first
    const ticket = entries.some(({ kind }) => kind === 'write') ? this.#rounds.issue() : 0
    this.#sendMarked({ entries, position: last.position, allowsMulti: this.#allowsMulti }, isStored, (outcome) => {
      for (const [index, entry] of entries.entries()) {
        if ('results' in outcome) this.#setResult(entry, outcome.results[index], ticket)
        else if (outcome.type === 'invalid') this.#notQueued(entry, outcome.queued[index])
        else if (outcome.type === 'unscripted') entry.isUnscripted = !outcome.isMissing
      }
      if (first.kind === 'blocking' && first.isUnscripted) this.#recorder.mayStandIn = false
    })
    if (changesMarker(first)) this.#markerReplaced(true)
  }

  #notQueued(entry: Entry, reply: unknown): void {
    if (!isError(reply)) return
    if (reply.message.includes('inside a transaction')) entry.needsNoMarker = true
    else entry.setReply(reply)
  }

  /** Gives an entry the result that it has had in a batch. */
  #setResult(entry: Entry, result: unknown, ticket: number): void {
    const { kind, command } = entry
    if (kind === 'blocking' && (result === null || isNotRunByScript(result))) {
      Object.assign(entry, { wasTried: true, isSent: false, isStored: false })
      this.backlog.cursor = entry
      this.#renumber(entry)
      return
    }
    if (kind === 'blocking') stopBlockingTimeout(command)
    entry.setReply(result, kind === 'write' ? ticket : kind === 'blocking' ? this.#rounds.issue() : 0)
    if (specOf(command).runsScript) this.#recorder.evaluating(command)
    else if (isNotRunByScript(result)) this.#askForWording(entry)
  }

  /** Replaces a script's text for a command that the server has rejected by the server's own. */
  #askForWording(entry: Entry): void {
    const { session, connector } = this.#parts
    const { reply: scripts } = entry
    const answer = (reply: unknown): void => {
      entry.isIncomplete = false
      if (isError(reply) && entry.reply === scripts) entry.reply = reply
    }
    const isMalformed = connector.watch.facts.commands.fitsArity(entry.command) === false
    entry.isIncomplete = isMalformed || !session.isWatchedOnServer
    if (isMalformed) this.wire.request(entry.data, 1, ([reply]) => answer(reply))
    else if (entry.isIncomplete) this.#check([entry], ([, reply]) => answer(reply))
  }

  /**
   * The marker has passed the position of a blocking pop that has taken nothing, so the pop needs another. So do the commands
   * behind it, which an earlier master has had, but this one has not executed.
   */
  #renumber(pop: Entry): void {
    for (let entry: Entry | undefined = pop; entry; entry = entry.next) {
      if (entry.doubt) this.#resolve(entry)
      if (!entry.hasReply) Object.assign(entry, { position: 0, earlier: undefined })
      // Nothing is sent behind a pop that has not been sent itself.
      if (entry.next?.kind === 'blocking' && entry.next.position === 0) return
    }
  }

  /** Sends a write without a batch. Nothing else may be outstanding, or be sent before its reply. */
  #sendAlone(entry: Entry): void {
    const { command, kind } = entry
    const { marker, connector } = this.#parts
    const { runsScript } = specOf(command)
    this.#beginAlone(entry, [entry])
    if (kind === 'blocking') {
      this.#sendBlocking(entry)
      return
    }
    this.#recorder.addUnscripted(entry)
    // A script can return the text of a refusal, so the server must have refused the probe too.
    this.wire.request(runsScript ? marker.probe() : '', runsScript ? 2 : 1, ([reply, probe = reply]) => {
      if (!isError(reply) || !refusalOf(reply) || !isError(probe)) {
        entry.setReply(reply, kind === 'message' ? 0 : this.#rounds.issue())
        this.#recorder.evaluating(command)
        this.#addTrailer(entry)
        if (changesMarker(entry)) this.#markerReplaced()
      } else if (runsScript && scriptMayHavePublished(command, reply, connector.watch.facts.scripts))
        this.#reject(entry, withOutcome(reply, true))
      else {
        entry.wasTried = true
        this.#startOver()
        this.#refused(reply)
      }
    })
  }

  /** The marker's update is sent with a pop that waits, so that the server records it even if the reply is lost. */
  #sendBlocking(entry: Entry): void {
    const { wire } = this
    const { command } = entry
    // XREADGROUP can take entries without changing its key.
    const watches = specOf(command).name !== 'xreadgroup' && !this.#parts.session.isWatchedOnServer
    entry.isRepeatable = hasInvalidTimeout(command)
    if (watches) {
      wire.addCommand({ name: 'watch', args: namedKeys(command) })
      wire.request('', 1)
    }
    wire.request(entry.data, 1, ([reply]) => {
      if (reply === null) entry.setReply(null)
      else if (isError(reply) && refusalOf(reply)) {
        // The server may still accept the trailer, which must not speak for the retry.
        this.#renumber(entry)
        this.#startOver()
        this.#refused(reply)
      } else {
        stopBlockingTimeout(command)
        entry.setReply(reply, this.#rounds.issue())
      }
    })
    this.#addTrailer(entry, watches)
  }

  #beginAlone(last: Entry, entries: readonly Entry[]): void {
    this.#alone = last
    last.isStored = last.isRepeatable = false
    this.#begin(entries)
    last.unbatched = { markedBefore: this.#marked, offset: undefined, isMarked: false }
  }

  /** ROLE comes first, because a pause would hold it up behind the writes. */
  #addTrailer({ unbatched, position }: Entry, isWatching = false): void {
    this.wire.request(ROLE, 1, ([role]) => {
      if (unbatched && Array.isArray(role) && String(role[0]) === 'master') unbatched.offset = Number(role[1])
    })
    if (isWatching) this.wire.request(this.#parts.marker.unlessServed(position), 3)
    this.wire.request(this.#parts.marker.trailer(position), 2, ([update]) => {
      if (isError(update)) return
      if (unbatched) unbatched.isMarked = true
      this.#marked = position
    })
  }

  #begin(entries: readonly Entry[]): void {
    for (const entry of entries) {
      entry.unbatched = undefined
      // The commands of a transaction have the position of their EXEC.
      if (entry.kind !== 'member') entry.position ||= this.#parts.marker.nextPosition()
      if (entry.isRepeatable) this.#noteRepeatable(entry)
      entry.isSent = true
      this.backlog.cursor = entry.next
    }
    this.#recorder.evaluating((entries[0] as Entry).command)
  }

  /** Sends commands that run only if the marker has the expected link: in a script if `isStored`, or else inside MULTI. */
  #sendMarked(recording: Recording, isStored: boolean, setReplies: (outcome: Outcome) => void): void {
    const { wire, backlog } = this
    const { epoch } = backlog
    const { entries, position } = recording
    const done = (outcome: Outcome, replies: readonly unknown[] = []): void => {
      const isObsolete = backlog.epoch !== epoch
      this.#batches--
      if (isObsolete && !('results' in outcome)) return
      setReplies(outcome)
      if (isObsolete) this.#rejectOvertaken(position, replies)
      if (outcome.type === 'unscripted' && outcome.isMissing) this.#recorder.forgetScripts()
      if (outcome.type !== 'executed' || !outcome.isMarked) this.#startOver()
      else {
        this.#marked = position
        this.#refusal = undefined
        this.#window = Math.min(this.#window + 1, MOST_BATCHES)
      }
      if (outcome.type === 'refused') this.#refused(outcome.error)
    }
    this.#batches++
    if (isStored) this.#recorder.send(recording, done)
    else {
      wire.add(this.#parts.marker.opening(position))
      for (const entry of entries) this.#recorder.addUnscripted(entry)
      wire.request(EXEC, OPENING_REPLIES + entries.length + 1, (replies) => done(readOutcome(replies), replies))
    }
  }

  /** A batch has run behind a failed one, because the server refused only its check. A retry would change the order. */
  #rejectOvertaken(position: number, replies: readonly unknown[]): void {
    const error = withOutcome(replies.find(isError) ?? new Error('the server has refused the command'), false)
    for (const entry of this.backlog) {
      if (entry.kind === 'member' && !isExec(entry.command)) continue
      if (entry.position === 0 || entry.position > position) return
      if (!entry.hasReply && entry.kind !== 'read') this.#reject(entry, error)
    }
  }

  #startOver(): void {
    this.backlog.rewind()
    this.#window = 1
    this.#breakChain()
  }

  // The marker

  #breakChain(isDue = false): void {
    this.#chain = { type: 'broken', isDue }
  }

  /** A command has removed the marker or put another in its place, whose position says nothing about the writes so far. */
  #markerReplaced(isDue = false): void {
    this.#parts.marker.markGap()
    this.#breakChain(isDue)
  }

  #link(progress: Progress, ticket: number): void {
    this.#chain = { type: 'linked', progress, ticket }
    this.#marked = progress.type === 'known' ? progress.done : 0
  }

  /** Resets the marker if that is needed and allowed. */
  #isLinked(): boolean {
    if (this.#chain.type === 'broken' && this.#mayWrite) this.#resetMarker()
    return this.#chain.type === 'linked'
  }

  /** Whether a batch may be sent. One that `writes` also waits until the replicas have the earlier ones. */
  #isOpen(writes: boolean): boolean {
    return this.#mayWrite && this.#isLinked() && (!writes || this.#rounds.allowsWrites)
  }

  /** This is a read, so that a master which refuses writes shows the marker too. */
  #lookAtMarker(): void {
    const { marker } = this.#parts
    const { exactFrom } = marker
    this.#hasLooked = true
    this.wire.request(encode('zscore', marker.key, 'done'), 1, ([score]) =>
      this.#found.resolve(progressOf(score, exactFrom)),
    )
  }

  #resetMarker(): void {
    const { session, marker, durable, oldConnections, onReset } = this.#parts
    if (this.#rounds.issued === 0) oldConnections.opened(this.wire)
    // The check of permissions would end the application's WATCH.
    const checks = this.#isPermitted || session.isWatchedOnServer ? [] : marker.permissionChecks(durable !== undefined)
    const commands = [...checks, ...marker.reset()]
    const resetting: Chain = { type: 'resetting' }
    // A marker that the next master lacks would leave the first batch in doubt.
    const ticket = this.#rounds.issueBarrier()
    this.#chain = resetting
    let replies: readonly unknown[] = []
    this.wire.request(commands.join(''), commands.length, (all) => {
      replies = all
    })
    this.#recorder.recall((stored, scriptError) => {
      const error = replies.find(isError)
      this.#isPermitted ||= checks.length > 0 && !error
      if (scriptError && !error) warnOfUnkeptReplies(scriptError)
      if (this.#chain !== resetting) return
      if (error) this.#breakChain()
      else this.#link(readProgress(replies.at(-1), stored), ticket)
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
    const commands = marker.deletion()
    this.wire.request(commands.join(''), commands.length)
  }

  /** Consults the marker, if it is linked, about an entry with a doubt. Returns whether the entry has to be sent. */
  #resolve(entry: Entry): boolean {
    const chain = this.#chain
    if (chain.type !== 'linked') return false
    const { command, kind } = entry
    const verdict = judge(entry, entry.doubt as Doubt, chain.progress, this.server)
    const ticket = kind === 'read' || kind === 'message' ? 0 : chain.ticket
    entry.doubt = undefined
    if (verdict.type === 'unknown') this.#reject(entry, undecided(command.name, verdict.because))
    else if (verdict.type === 'send') this.#parts.delivery.tally.count('resent', command)
    else if (verdict.type === 'executed') entry.setReply(GONE, ticket)
    else if (verdict.type === 'reply') {
      entry.setReply(verdict.value, ticket)
      if (!specOf(command).runsScript && isNotRunByScript(verdict.value)) this.#askForWording(entry)
    } else if (kind === 'member') this.#setStoredResults(entry, verdict.value as unknown[], ticket)
    else this.#setResult(entry, this.#recorder.decode(command, verdict.value), ticket)
    if (entry.hasReply) this.#recorder.evaluating(command)
    return verdict.type === 'send'
  }

  /** Gives EXEC the replies that the marker has. A command that has nothing to do with the data is asked again. */
  #setStoredResults(exec: Entry, stored: readonly unknown[], ticket: number): void {
    const members = transactionOf(exec.command)?.commands.slice(1, -1) ?? []
    const missing = [...members.entries()].filter(([at]) => stored[at] === undefined)
    const isComplete = missing.every(([, member]) => this.#recorder.isStateless(member))
    const results = members.map((member, at) => this.#recorder.decode(member, stored[at]))
    exec.setReply(isComplete ? results : GONE, ticket)
    if (!isComplete || missing.length === 0) return
    exec.isIncomplete = true
    for (const [, member] of missing) this.wire.addCommand(member)
    this.wire.request('', missing.length, (replies) => {
      for (const [index, [at]] of missing.entries()) results[at] = replies[index]
      exec.isIncomplete = false
    })
  }

  // Giving up

  #refused(error: Error): void {
    const { clock, delivery, forbidden } = this.#parts
    const obstacle = obstacleOf(error)
    const isPassing = obstacle === 'moved' || obstacle === 'not-now'
    const at = clock.now()
    const { cursor } = this.backlog
    if (isPassing && cursor && isWrite(cursor) && !cursor.wasRefused) {
      cursor.wasRefused = true
      delivery.tally.count('refused', cursor.command)
    }
    this.#hasMoved ||= obstacle === 'moved'
    this.#refusal = isPassing ? { error, since: this.#refusal?.since ?? at, at } : undefined
    const failure = obstacle === 'forbidden' ? forbidden(error) : error
    for (const entry of isPassing ? [] : this.backlog) {
      if (entry.hasReply || entry.isSent) continue
      if (!isWrite(entry)) entry.doubt = undefined
      else if (obstacle === 'full' && !entry.doubt) entry.needsNoMarker = true
      else this.#reject(entry, withOutcome(failure, mayHaveBeenExecuted(entry)))
    }
    if (this.#hasMoved) delivery.changeover.refused()
  }

  /** Rejects the writes whose limit has passed. The time runs only while something is known to be in their way. */
  #expire(releasable: number): void {
    const { clock, connector, doubtMs, waitMs, waitsForResync } = this.#parts
    const since = this.#stalledSince
    if (since === undefined) return
    const now = clock.now()
    const lacksReplicas = waitsForResync && this.#failoverSince === undefined && !this.#isLeaving
    if (lacksReplicas && Resync.allowsWaiting(connector.access, now - since, Math.min(doubtMs, waitMs))) return
    for (const entry of this.backlog) {
      const waited = now - Math.max(since, entry.since)
      if (waited < Math.min(doubtMs, waitMs)) return
      if (!isWrite(entry) || (entry.hasReply ? entry.ticket <= releasable : entry.isSent)) continue
      if (waited >= (mayHaveBeenExecuted(entry) ? doubtMs : waitMs)) this.#reject(entry, this.#expiryError(entry))
    }
  }

  #expiryError(entry: Entry): Error {
    const { doubtMs, waitMs } = this.#parts
    const [shortage, refusal] = [this.#rounds.shortage, this.#refusal?.error]
    if (entry.hasReply && shortage) {
      const reply = entry.reply === GONE ? undefined : transformed(entry.command, entry.reply)
      return notReached(shortage.required, doubtMs, shortage.reached, { reason: shortage.reason, reply })
    }
    if (mayHaveBeenExecuted(entry)) return undecidedInTime(entry.command.name, doubtMs, refusal)
    if (shortage) return notAcknowledging(shortage.required, shortage.reached, waitMs, shortage.reason)
    return refusal ? withOutcome(refusal, false) : promotionPending()
  }

  /** Rejects an entry at once. A transaction that was not sent is rejected as a whole. */
  #reject(entry: Entry, error: Error): void {
    const { session, delivery } = this.#parts
    const transaction = entry.hasReply || entry.isSent ? undefined : transactionOf(entry.command)
    if (transaction) session.break(transaction)
    if (transaction?.end && transaction === this.#open?.transaction) this.#open = undefined
    for (const member of transaction ? membersFrom(entry) : [entry]) {
      if (!member.command.isSettled) delivery.reject(member.command, error)
      // The server would go on watching the keys of a transaction that it never gets.
      if (transaction?.watch && isExec(member.command))
        Object.assign(member, { kind: 'direct', data: encode('unwatch') })
      else member.setReply(REJECTED)
    }
  }
}

const isDeliverable = ({ hasReply, ticket, isIncomplete }: Entry, releasable: number): boolean =>
  hasReply && ticket <= releasable && !isIncomplete

const mayHaveBeenExecuted = ({ command, hasReply }: Entry): boolean =>
  hasReply || mayHaveRun(transactionOf(command)?.end ?? command)
