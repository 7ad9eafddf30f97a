import { nextTick } from '../base/clock.js'
import { reading } from '../base/reading.js'
import { blocks } from '../commands/blocking.js'
import { changesData } from '../commands/command-table.js'
import { effectOf, hasData, showsData } from '../commands/effects.js'
import { mayReturnMuch } from '../commands/reply-size.js'
import { specOf } from '../commands/spec.js'
import { heldTooMuch, promotionPending, unprovenWrite, withOutcome } from '../delivery/errors.js'
import type { Size } from '../delivery/held-limit.js'
import { historyOf } from '../delivery/history.js'
import type { Departure, PolicyWaitFacts } from '../delivery/options.js'
import { endsConnection } from '../delivery/refusal.js'
import type { SampledItem } from '../delivery/retries.js'
import { isSuspect } from '../delivery/suspects.js'
import { connectionClosed } from '../ioredis/adapter.js'
import { type Item, type Sendable, wantsText } from '../ioredis/command.js'
import { transformed } from '../ioredis/results.js'
import type { ReplicationInfo } from '../server/replication.js'
import { membershipOf, transactionOf } from '../session/transactions.js'
import type { MarkerProgress, Placement } from '../writes/marker-evidence.js'
import { Backlog } from './backlog.js'
import { gather } from './batching.js'
import { Closing } from './closing.js'
import { notAcknowledging, notReached } from './durability-error.js'
import { isUnblocked } from './end-wait.js'
import { type Entry, GONE, isExec, isWrite, REJECTED, takenBy } from './entry.js'
import { fallenBehind, masterInDoubt, readUnconfirmed, replyGone, undecidedInTime } from './errors.js'
import { Hazards } from './hazards.js'
import { listsKeys } from './hidden-keys.js'
import type { Storage } from './lua.js'
import { OK, QUEUED } from './marker.js'
import { userAfter } from './names.js'
import { Obstacles, RETRY_MS } from './obstacles.js'
import type { ClientParts, ConnectionParts } from './parts.js'
import { ReadCheck } from './read-check.js'
import { Recorder } from './recorder.js'
import { Rounds } from './rounds.js'
import { membersFrom, Sender } from './sender.js'
import { Stall } from './stall.js'
import { SuspectCheck } from './suspect-check.js'
import { isMulti, Transactions } from './transactions.js'
import { reportPop, reportUnclaimed } from './uncertain-pop.js'
import { MAX_STALL_MS, WaiverCheck } from './waiver.js'
import { Wire } from './wire.js'

/** This limits the replies that are outstanding, so that a command which is given up can still be withdrawn. */
const MAX_OWED = 16_384

/** The marker of an idle client keeps delivered replies for this long. */
const IDLE_MS = 1000

/** The write or the whole transaction that begins at an unsent entry whose caller has given up. A WATCH needs its EXEC. */
const abandonedFrom = (first: Entry): Entry[] => {
  if (!isMulti(first)) return first.kind === 'write' ? [first] : []
  const members = membersFrom(first)
  const { command, state } = members.at(-1) as Entry
  return isExec(command) && command.isSettled && state !== 'in-doubt' && !transactionOf(command)?.watch ? members : []
}

const continuesTransaction = (entry: Entry | undefined): boolean => entry?.kind === 'member' && !isMulti(entry)

/** Such a read takes so long that the round trip hardly matters for which it holds up a write. */
const isLarge = ({ restriction, call }: Entry): boolean =>
  restriction === 'no-script' || (specOf(call).listsKeys && mayReturnMuch(call))

/**
 * One connection of a client with `resend: 'once'`. It decides when each entry of the backlog is sent and on which route, and
 * delivers its reply when that is safe. Every event ends in {@link advance}.
 */
export class BatchConnection {
  readonly backlog: Backlog = new Backlog()
  readonly wire: Wire
  readonly hazards: Hazards
  readonly closing: Closing
  readonly #parts: ConnectionParts
  readonly #sender: Sender
  readonly #transactions: Transactions
  readonly #reads: ReadCheck
  readonly #suspects: SuspectCheck
  readonly #waiver: WaiverCheck | undefined
  /** `finishing` sends without waiting. From `ending` on, which follows QUIT and the end of the socket, nothing more is written. */
  #phase: 'open' | 'finishing' | 'ending' | 'closed' = 'open'
  #poll: { readonly ms: number; readonly cancel: () => void } | undefined
  #stopIdling: (() => void) | undefined
  #stopRefreshing: () => void = () => {}
  /** The direct commands that were sent last. Nothing else is sent until they have their replies. */
  #direct: { readonly commands: readonly Sendable[]; isRunning: boolean } | undefined
  #stall: Stall | undefined
  #hasSentRest = false
  /** The sequence number of the last RANDOMKEY, which may have to draw again before the writes behind it. */
  #lastDraw = 0

  constructor(client: ClientParts) {
    const { redis, connector, clock } = client
    const { backlog } = this
    const wire = new Wire(redis, this.advance)
    const recorder = new Recorder(client, wire, backlog)
    const rounds = new Rounds(wire, client, {
      onMoved: (error) => this.#sender.refused(error),
      onMarkerMissing: () => this.#sender.chain.break(true),
    })
    const hazards = new Hazards(backlog, connector.watch.facts, clock, (command) => recorder.scriptOf(command))
    this.wire = wire
    this.hazards = hazards
    this.#reads = new ReadCheck(client)
    this.#suspects = new SuspectCheck(client)
    this.#waiver = client.isPreferred ? new WaiverCheck({ connector, clock, wire, rounds }) : undefined
    const obstacles = new Obstacles(clock, rounds, this.#reads)
    this.#parts = { ...client, backlog, wire, recorder, rounds, hazards, obstacles }
    this.#sender = new Sender(this.#parts, (transaction) => this.#transactions.rejected(transaction))
    this.closing = new Closing(this.#parts, this.#sender)
    this.#transactions = new Transactions(
      this.#parts,
      this.#sender,
      (multi) => !this.#isOverdue(multi) && this.#passesChecks(multi),
    )
    this.#awaitDirect(redis.queues.in('in-flight'))
    this.#refreshLater()
    this.#advance()
  }

  /** What the server said of its history when this connection was opened. */
  get server(): ReplicationInfo | undefined {
    return this.#sender.server
  }

  /** What the marker showed when this connection was opened. */
  get found(): Promise<MarkerProgress | undefined> {
    return this.#sender.chain.found
  }

  isRewound(entry: Entry): boolean {
    return this.#sender.isRewound(entry)
  }

  get waitFacts(): PolicyWaitFacts {
    const { obstacles, rounds, backlog, wire } = this.#parts
    if (obstacles.isFailingOver) return { hold: 'failover' }
    if (this.#isLeaving) return { hold: 'reconnect' }
    if (this.#reads.failingSince !== undefined) return { hold: 'majority' }
    return {
      hold: obstacles.behindSince === undefined ? undefined : 'backlog',
      refusal: obstacles.refusal?.message,
      shortage: rounds.shortage,
      isConfirming: rounds.owed > 0 && (backlog.first?.hasReply || wire.owed <= rounds.owed),
    }
  }

  get heldSize(): Size | undefined {
    return this.#stall
  }

  get lacksMarker(): boolean {
    return this.#sender.chain.isGivenUp
  }

  get isChecking(): boolean {
    return this.#sender.chain.isChecking
  }

  /** Passes a reply to the wire, and returns whether that has requested it. */
  receive(reply: unknown): boolean {
    // A demoted master closes a blocked connection after this error, so the rest of a round never gets its replies.
    const isDemoted =
      reply instanceof Error && endsConnection(reply) && (this.#parts.rounds.owed > 0 || this.#sender.isBlocked)
    const ended = this.#phase === 'ending' && isUnblocked(reply) ? this.backlog.first : undefined
    const isRequested = this.wire.receive(reply)
    if (ended) this.#sender.reject(ended, withOutcome(connectionClosed(), false))
    if (isDemoted) this.#sender.refused(reply)
    if (!isRequested && !(reply instanceof Error)) this.#noteUser()
    return isRequested
  }

  /** Sends and delivers what it can. A process that has stalled first reads whether this master is being replaced. */
  readonly advance = (): void => reading.whenRecent(this.#advance)

  /** Sends what is there in the middle of a tick, so that the server works while the application issues more. */
  sendEarly(): void {
    if (!reading.isRecent || !this.#mayUseSocket) return
    this.#dispatch()
    if (this.#isFree) this.#parts.rounds.sendEarly()
    this.wire.flush()
  }

  /** The socket is about to be destroyed, so what was issued leaves now, apart from blocking pops. No reply will be read. */
  sendRest(): void {
    const { wire, backlog, recorder } = this.#parts
    if (!this.#mayUseSocket) return
    if (!this.#hasSentRest) {
      this.#finish()
      // The server has to get the commands of this transaction that were answered here.
      if (continuesTransaction(backlog.cursor)) this.#dispatch()
      if (continuesTransaction(backlog.cursor)) return
    }
    for (let entry = backlog.cursor; entry && entry.state !== 'in-doubt'; entry = backlog.cursor) {
      backlog.cursor = entry.next
      if (!entry.isWaiting || this.#isGivenUp(entry) || entry.kind === 'blocking') continue
      entry.markSent('unmarked')
      recorder.addUnscripted(entry)
    }
    if (this.#isFree && !this.#hasSentRest) this.#sender.chain.deleteMarker()
    this.#hasSentRest = true
    wire.flush()
  }

  /** The process is exiting. This yields the times for which it has to stay. */
  *exit(): Generator<number> {
    this.sendRest()
    yield* this.closing.outlastWaits()
  }

  /** Sends what was issued, and calls `endSocket` when that is through. */
  disconnect(endSocket: () => void): void {
    this.closing.begin(endSocket)
    if (this.#phase === 'open') this.#finish()
    if (this.#phase === 'closed') endSocket()
    // If the socket is destroyed in this tick, the server would discard the writes that follow a new WAIT.
    else if (this.backlog.cursor) nextTick(this.#advance)
    else this.#advance()
  }

  /** The connection is lost. This settles the unconfirmed replies that no later connection could confirm or recover. */
  releaseReplies({ isPlanned, isReplaced }: Departure, hasClientEnded: boolean): void {
    const { rounds, backlog, obstacles } = this.#parts
    const isUnconfirmed = ({ state, ticket }: Entry): boolean => state === 'replied' && ticket > rounds.released
    const isMasterKept = !isPlanned && !obstacles.hasMoved && this.#waiver?.mayBeReplaced === false
    if (hasClientEnded && isMasterKept && [...backlog].some(isUnconfirmed)) {
      rounds.waive('closing')
      this.#deliver(rounds.released)
    }
    // A failover can repeat the job of such a pop, but a retry would lose it.
    const pops = [...backlog].filter((entry) => entry.route === 'unmarked' && takenBy(entry) !== undefined)
    for (const pop of isReplaced || obstacles.hasMoved ? pops : []) {
      if (!hasData(pop.reply) || pop.command.isSettled) continue
      // No reply of a master that is known to be replaced counts as a success, so only the event has the job.
      reportPop(this.#parts, pop.command, pop.reply)
      this.#sender.reject(pop, unprovenWrite(pop.command.name))
    }
    this.#passFirst(pops)
  }

  #finish(): void {
    // A held pop would take a job whose reply the closing connection may not read.
    for (const entry of this.#parts.obstacles.since === undefined ? [] : this.backlog) {
      if (entry.kind === 'blocking' && entry.state === 'queued' && entry.restriction !== 'must-block')
        this.#sender.reject(entry, withOutcome(connectionClosed(), false))
    }
    this.#phase = 'finishing'
    this.#sender.finish()
    this.#parts.rounds.finish()
  }

  #endIfDrained(): void {
    if (!this.closing.isDraining || (this.#mayUseSocket && !this.closing.isDrained)) return
    if (this.#isFree) this.#sender.chain.deleteMarker()
    this.wire.flush()
    this.#phase = 'ending'
    this.closing.end()
  }

  /** Frees the values of the writes that were given up before they were sent. */
  sweep(): void {
    for (const entry of this.backlog) {
      if (entry.route || !entry.command.isSettled) continue
      if (!entry.hasReply) for (const each of abandonedFrom(entry)) each.setReply(REJECTED)
      if (entry.reply === REJECTED) entry.release()
    }
  }

  close(): void {
    this.#phase = 'closed'
    this.#poll?.cancel()
    this.#stopIdling?.()
    this.#stopRefreshing()
  }

  get #isLeaving(): boolean {
    return this.#parts.obstacles.hasMoved || this.#parts.connector.leadsTo === 'wrong'
  }

  get #mayUseSocket(): boolean {
    return (this.#phase === 'open' || this.#phase === 'finishing') && this.wire.isWritable && !this.#isLeaving
  }

  /** Whether a command is outstanding behind which nothing may be sent. */
  get #isOccupied(): boolean {
    return this.#direct?.isRunning === true || this.#sender.isOccupied
  }

  /** Whether the connection can take this layer's own commands. */
  get #isFree(): boolean {
    return this.#mayUseSocket && !this.#isOccupied && !this.#parts.redis.isResp2Subscriber
  }

  readonly #advance = (): void => {
    if (this.#phase === 'closed') return
    const { redis, delivery, backlog, wire, rounds, obstacles } = this.#parts
    const isLate = delivery.changeover.replyTiming === 'late'
    obstacles.setFailingOver(isLate)
    this.#checkWaiver()
    const releasable = isLate ? 0 : rounds.released
    this.#expire(releasable)
    // Sending can settle an entry without the server, and a delivery can make the next entry the first.
    do {
      if (this.#mayUseSocket) this.#dispatch()
    } while (this.#deliver(releasable) && backlog.cursor)
    obstacles.measureLag(this.#sender.isBlocked ? undefined : backlog.cursor?.since)
    this.#overtake()
    if (this.#isFree) this.#reads.maintain(wire)
    if (this.#isFree) this.#suspects.maintain(wire)
    this.#checkWaiver()
    if (this.#isFree && !this.#waiver?.precedesRound) rounds.maintain(backlog.isHeldByWrite)
    wire.flush()
    this.#endIfDrained()
    if (wire.owed > 0 || this.#direct?.isRunning) redis.expectData()
    if (backlog.first && !this.#direct?.isRunning && !this.#sender.isBlocked) this.#awaitProgress()
    else {
      // Nothing is being retried, so what the server has said last may be out of date by the next attempt.
      obstacles.setRefusal(undefined)
      rounds.forgetShortage()
      this.#reads.failingSince = undefined
      if (rounds.waiver && rounds.intervalMs) this.#advanceWithin(rounds.intervalMs)
    }
  }

  #checkWaiver(): void {
    if (this.#waiver && this.#isFree && !this.#parts.obstacles.isFailingOver) this.#waiver.maintain(this.closing)
  }

  #awaitProgress(): void {
    const { connector, rounds, redis, delivery } = this.#parts
    const { isWritable, owed } = this.wire
    // The next master decides on the withheld replies, so there is nothing left to wait for here.
    if (this.#isLeaving && isWritable && owed <= rounds.owed) {
      if (redis.isSubscriber) void delivery.changeover.handOver()
      else connector.halfClose()
    }
    this.#advanceWithin(Math.min(RETRY_MS, rounds.intervalMs ?? RETRY_MS))
  }

  #advanceWithin(ms: number): void {
    if (this.#poll && this.#poll.ms <= ms) return
    this.#poll?.cancel()
    const cancel = this.#parts.clock.after(ms, () => {
      this.#poll = undefined
      this.advance()
    })
    this.#poll = { ms, cancel }
  }

  #refreshLater(): void {
    const { clock, marker } = this.#parts
    this.#stopRefreshing = clock.after(marker.ttlMs / 4, () => {
      const { chain } = this.#sender
      if (marker.isInUse && !chain.isResetting) chain.break(true)
      this.#refreshLater()
      this.advance()
    })
  }

  // Delivering

  /** Returns whether there was a reply to deliver. */
  #deliver(releasable: number): boolean {
    const { backlog } = this
    const { first } = backlog
    // Direct commands have left the backlog, but are still first in ioredis' queue.
    if (this.#direct?.isRunning) return false
    for (let entry = first; entry?.state === 'replied'; entry = backlog.first) {
      if ((entry.ticket > releasable && !this.#isLeftToDelivery(entry)) || this.#replacesMarker(entry)) break
      if (entry.route === 'script' || entry.hasReceipt || entry.isStored) this.#dropLater(entry.position)
      this.#pass(entry)
    }
    return backlog.first !== first
  }

  /** No marker can show whether the next master has this late write, but Delivery can by the offsets. */
  #isLeftToDelivery({ route, command }: Entry): boolean {
    const { obstacles, protection } = this.#parts
    return (
      route === 'unmarked' && obstacles.isFailingOver && !protection.hasMarker && historyOf(command).isExamined === true
    )
  }

  /** Passes the reply of an entry to ioredis, whose first command in flight it must be. */
  #pass(entry: Entry): void {
    const { redis, rounds, hiddenKeys } = this.#parts
    const { reply, ticket } = entry
    const command: Sendable & Placement = entry.command
    const { unbatched } = entry.route ? entry : (entry.earlier ?? entry)
    if (entry.route !== 'unmarked') command.position = entry.position
    command.offset = ticket > 0 && ticket <= rounds.confirmed ? rounds.confirmedOffset : undefined
    command.isConfirmed = ticket > 0 && ticket <= rounds.confirmed && entry.route !== 'unmarked'
    if (unbatched) command.markedBefore = unbatched.markedBefore
    reportUnclaimed(this.#parts, entry)
    this.backlog.remove(entry)
    // ioredis empties its queue after a protocol error, before the connection has ended.
    const item: SampledItem | undefined = redis.queues.inFlight.peekFront()
    if (item?.command !== command) return
    // Each further WAIT raises the old master's offset, so the next one would seem to lack the write.
    if (ticket > rounds.released) item.offsetBehind = rounds.offsetOf(ticket)
    if (reply === GONE) redis.conclude(replyGone(command.name))
    else if (reply === REJECTED) redis.conclude(reply)
    else if (reply === OK && wantsText(command)) redis.deliver('OK')
    else if (reply === QUEUED && wantsText(command)) redis.deliver('QUEUED')
    else redis.deliver(listsKeys(command) ? hiddenKeys.withoutMarkers(command, reply) : reply)
  }

  /** Whether the reply has to wait for another random key. A connection that is ending can no longer ask for one. */
  #replacesMarker(entry: Entry): boolean {
    const { hiddenKeys, wire } = this.#parts
    if (this.#phase !== 'open' || !listsKeys(entry.command) || !hiddenKeys.hasDrawnMarker(entry)) return false
    if (this.#isFree) hiddenKeys.drawAgain(entry, wire)
    return true
  }

  /** The marker no longer needs the replies up to this position. The next batch drops them, or else a timer. */
  #dropLater(position: number): void {
    const { marker, clock, obstacles, recorder } = this.#parts
    marker.delivered = Math.max(marker.delivered, position)
    this.#stopIdling ??= clock.after(IDLE_MS, () => {
      this.#stopIdling = undefined
      if (this.#isFree && obstacles.mayWrite) recorder.drop()
      this.wire.flush()
    })
  }

  /**
   * Limits the commands that wait. Behind an obstacle or a slow confirmation, it also serves the reads that depend on no
   * waiting write. Otherwise every command keeps its place.
   */
  #overtake(): void {
    const { redis, session, delivery, clock, obstacles, backlog, wire, recorder, rounds } = this.#parts
    const { since: stalledSince, behindSince } = obstacles
    const limitedSince = stalledSince ?? behindSince
    const isSlow = limitedSince === undefined && backlog.hasReadBehindFirst && rounds.isSlow
    if ((limitedSince === undefined && !isSlow) || backlog.last === undefined) {
      this.#stall = undefined
      return
    }
    const [isStalled, since] = [stalledSince !== undefined, limitedSince ?? 0]
    const servesReads = isStalled || isSlow
    if (servesReads ? this.#isOccupied || redis.isResp2Subscriber : backlog.last.since < since) return
    const now = clock.now()
    const hasLimits = !isSlow && !obstacles.isCatchingUp
    // A burst is not rejected for a stall that ends by itself.
    const graceMs = this.#waiver && stalledSince === rounds.shortage?.since && isStalled ? MAX_STALL_MS : 0
    const terms = { since: since + graceMs, hasLimits, holdsReads: this.#reads.failingSince !== undefined }
    const isValid = (): boolean => this.#stall?.isValid(terms, now) === true
    const mayPass = (read: Entry): boolean =>
      !blocks(read.call) &&
      !isSuspect(read.command) &&
      !listsKeys(read.command) &&
      !this.#sender.isDurableRead(read.command) &&
      !(terms.holdsReads && this.#reads.appliesTo(read))
    const sourceOf = (command: Sendable): string | undefined => recorder.scriptOf(command)?.source
    if (!isValid() && (this.#stall?.isReplaceable(now) ?? true))
      this.#stall = new Stall(backlog, terms, now, servesReads ? mayPass : undefined, sourceOf)
    const stall = this.#stall
    if (!stall || !isValid()) return
    const { excess, leaving } = stall.examine(delivery.limit, session.isWatchedOnServer)
    if (excess.length > 0) {
      const { total } = delivery.limit
      const error = isStalled ? heldTooMuch(total.commands, total.bytes) : fallenBehind(now - since)
      for (const entry of excess) if (!entry.hasReply) this.#sender.reject(entry, error)
    }
    for (const entry of leaving) entry.setReply(REJECTED)
    // The server runs the commands in their order unless there is an obstacle.
    while (isStalled && this.#isFree && wire.owed < MAX_OWED) {
      const entry = stall.nextUnsent()
      if (!entry || !this.#reads.allows(entry)) break
      entry.markSent('plain')
      if (entry.command.followUp) wire.followUps.push(entry.command.followUp)
      recorder.addUnscripted(entry)
      wire.request('', 1, ([reply]) => entry.hasReply || entry.setReply(reply))
    }
    this.#passFirst([...leaving, ...stall.takeReplied()].filter(({ command }) => !stall.isRepeated(command)))
  }

  /** Delivers these replies ahead of the earlier ones. */
  #passFirst(entries: readonly Entry[]): void {
    this.#parts.redis.queues.moveToFront(entries.map(({ command }) => command))
    for (const entry of entries) {
      entry.command.hasOvertaken = true
      this.#pass(entry)
    }
  }

  // Choosing what is sent next. Each step returns whether it has moved on.

  #dispatch(): void {
    const { wire, backlog } = this
    this.#applyDirect()
    this.hazards.refresh()
    if (this.#isFree) this.#sender.chain.maintain()
    const hasRoom = (): boolean => wire.owed < MAX_OWED && (this.#phase === 'finishing' || !wire.isCongested)
    while (backlog.cursor && hasRoom() && !this.#isOccupied && this.#step(backlog.cursor)) {
      wire.addFollowUps()
      // The last batch leaves together with its round, which saves both sides a system call.
      if (wire.isFull && backlog.cursor) wire.flush()
    }
  }

  #step(entry: Entry): boolean {
    if (!entry.isWaiting) {
      // Only a read that has passed a waiting write is sent ahead of the cursor.
      if (entry.state === 'sent') this.hazards.expose(entry)
      this.backlog.cursor = entry.next
      return true
    }
    if (this.#transactions.isEndedBy(entry)) return this.#transactions.discard(entry)
    if (this.#isGivenUp(entry)) {
      entry.setReply(REJECTED)
      return true
    }
    if (this.#isDirect(entry)) {
      if (entry === this.backlog.first) this.#sendDirect()
      return false
    }
    if (this.#isOverdue(entry)) {
      const { clock, obstacles } = this.#parts
      this.#rejectExpired(entry, fallenBehind(clock.now() - Number(obstacles.behindSince)))
      return true
    }
    if (!this.#passesChecks(entry)) return false
    if (entry.kind === 'member') return this.#transactions.step(entry)
    if (entry.state === 'in-doubt') return this.#stepDoubt(entry)
    if (entry.kind === 'read') this.#stepRead(entry)
    else this.#stepWrite(entry)
    return !entry.isWaiting
  }

  /** A connection that is finishing cannot wait for evidence, but it sends no read that the evidence has spoken against. */
  #passesChecks(entry: Entry): boolean {
    if (this.#phase === 'finishing') return !this.#awaitsReadCheck(entry)
    return this.#reads.allows(entry) && this.#suspects.allows(entry)
  }

  /** Whether an entry would change something although its caller has given up, for example at `commandTimeout`. */
  #isGivenUp({ command, kind }: Entry): boolean {
    if (!command.isSettled || kind === 'read' || membershipOf(command)) return false
    return kind !== 'direct' || changesData(this.#parts.connector.watch.facts.commands, command)
  }

  #stepDoubt(entry: Entry): boolean {
    const { clock, doubtMs, hazards, obstacles } = this.#parts
    // A read does not wait for a marker that cannot be reset, unless a later write may have changed its data.
    const isAtRisk = entry.isStored || entry.earlier?.overwrittenAt !== undefined
    // A durable read usually waits for the same replicas, so it can keep its first reply, which lacks the later additions.
    const mayKeepReply =
      entry.earlier?.reply !== undefined && this.#sender.isDurableRead(entry.command) && hazards.of(entry) !== undefined
    const isDue = !(isAtRisk || mayKeepReply) || clock.now() - entry.since >= doubtMs
    if (entry.kind === 'read' && !obstacles.mayWrite && isDue) this.#sender.resolveWithoutMarker(entry)
    else this.#sender.consult(entry)
    return entry.state !== 'in-doubt'
  }

  #mayStore(entry: Entry): boolean {
    const { recorder } = this.#parts
    return recorder.accepts(entry) && (this.#sender.allowsMulti || !recorder.needsMulti(entry))
  }

  #stepRead(read: Entry): void {
    const sender = this.#sender
    // Renewing the marker is what makes WAIT cover this read.
    if (!this.#parts.marker.isInUse && sender.isDurableRead(read.command)) sender.chain.ensureLinked()
    if (blocks(read.call) || this.#parts.recorder.loadsTooEarly(read.command)) {
      if (read === this.backlog.first) sender.sendPlain(read)
      return
    }
    // While writes have to wait anyway, the reply arrives before they are sent.
    const hazard = sender.chain.link && this.#parts.rounds.allowsWrites ? this.hazards.of(read) : undefined
    const isAtRisk = hazard !== undefined && sender.isOpen(true)
    const batch = isAtRisk && this.#mayJoin(read) && this.#mayStore(read) ? this.#gather(read, 'script') : []
    if (batch.length === 0) {
      if (specOf(read.call).name === 'randomkey') this.#lastDraw = read.sequence
      sender.sendPlain(read)
      // If a write that is queued already waited for the reply, each such pair would take a round trip of its own.
      if (!isAtRisk || hazard === 'extended' || isLarge(read)) this.hazards.expose(read)
    } else if (sender.hasRoomForBatch) this.#sendBatch(batch, 'script')
  }

  #stepWrite(entry: Entry): void {
    const { command, kind, restriction } = entry
    const { recorder, obstacles } = this.#parts
    const sender = this.#sender
    const isFirst = entry === this.backlog.first
    const writes = kind !== 'message'
    if (restriction === 'must-block' && this.#phase === 'finishing') return
    if (sender.goesUnmarked(writes)) {
      if (!this.#isFenced && sender.isOpenUnmarked(writes) && (isFirst || kind !== 'blocking'))
        sender.sendUnmarked(entry)
      return
    }
    if (this.#isHeld(entry) || (!isFirst && recorder.loadsTooEarly(command))) return
    if (restriction === 'no-marker') {
      if (isFirst && sender.allowsUnmarkedWrite) sender.sendAlone(entry)
      return
    }
    if (!sender.isOpen(writes)) {
      if (!obstacles.isRefusing) return
      // A master that refuses the marker still publishes, and runs a script as long as it does not write.
      if (kind === 'message') sender.sendPlain(entry)
      else if (isFirst && restriction !== 'marker-only' && specOf(command).runsScript) sender.tryUnmarked(entry)
      return
    }
    const route = this.#mayStore(entry) ? 'script' : 'multi'
    const { replacesDatabase } = specOf(command)
    const isAlone =
      kind === 'blocking'
        ? restriction === 'must-block' || route === 'multi'
        : route === 'multi' && (replacesDatabase || !sender.allowsMulti)
    // A flush takes the stored replies with it.
    if (!isFirst && (isAlone || replacesDatabase)) return
    if (isAlone && route === 'script') sender.sendWaitingPop(entry)
    else if (isAlone) sender.sendAlone(entry)
    else if (sender.hasRoomForBatch) this.#sendBatch(kind === 'blocking' ? [entry] : this.#gather(entry, route), route)
  }

  /** The gate holds new writes from the start of a failover. Older ones wait here, because without a marker they cannot be retried. */
  get #isFenced(): boolean {
    const { watch, access } = this.#parts.connector
    return this.#phase === 'open' && watch.isFenced && access.settings.failover.fence !== 'off'
  }

  #isHeld(write: Entry): boolean {
    if (this.#phase === 'finishing') return false
    return this.#lastDraw >= (this.backlog.first?.sequence ?? 1) || this.hazards.holds(write)
  }

  /** Lua makes a read slower, so only a fast one joins a batch merely to keep that together. */
  #mayJoin(read: Entry): boolean {
    return specOf(read.call).batching !== undefined || (!blocks(read.call) && this.hazards.of(read) === 'overwritten')
  }

  #gather(first: Entry, route: 'script' | 'multi'): Entry[] {
    const { rounds, recorder } = this.#parts
    if (first.next === undefined || isSuspect(first.command)) return [first]
    const { allowsWrites } = rounds
    const joins = (entry: Entry, index: number): boolean => {
      if (entry.state === 'in-doubt') this.#sender.resolve(entry)
      const { kind, command, position } = entry
      if (entry.state !== 'queued' || entry.restriction === 'no-marker' || isSuspect(command)) return false
      // The marker stores the replies of a batch under its last position.
      if (position !== (first.position && first.position + index)) return false
      if (recorder.accepts(entry) !== (route === 'script')) return false
      if (kind === 'read') return this.#mayJoin(entry) && this.#reads.allows(entry)
      return (kind === 'message' || (kind === 'write' && allowsWrites)) && !command.isSettled && !this.#isHeld(entry)
    }
    const entries = gather(first, joins, ({ command }) => (route === 'script' ? recorder.scriptOf(command) : undefined))
    // The reads at the end need no batch, unless it has to store their replies.
    const isNeeded = (entry: Entry): boolean =>
      entry.kind !== 'read' || (route === 'script' && this.hazards.of(entry) === 'overwritten')
    entries.length = entries.findLastIndex(isNeeded) + 1
    return entries
  }

  #sendBatch(entries: readonly Entry[], route: 'script' | 'multi'): void {
    for (const entry of entries) entry.storage = this.#storageOf(entry)
    this.#sender.sendBatch(entries, route)
    for (const entry of entries) if (entry.storage === 'nowhere') this.hazards.expose(entry)
  }

  #storageOf(entry: Entry): Storage {
    const { kind, call, command } = entry
    const { returnsData, runsScript } = specOf(call)
    const isRead = kind === 'read' || (returnsData && effectOf(call) === 'none')
    if (isRead) return this.hazards.of(entry) ? 'ifSmall' : 'nowhere'
    return (runsScript ? this.#parts.recorder.removesNothing(command) : showsData(call)) ? 'ifSmall' : 'replicated'
  }

  // Commands whose replies ioredis handles by itself

  #isDirect(entry: Entry): boolean {
    if (entry.hasReply) return false
    return entry.kind === 'direct' || this.#parts.redis.isResp2Subscriber || this.#transactions.lacksMulti(entry)
  }

  #sendDirect(): void {
    const { inFlight } = this.#parts.redis.queues
    const items: Item[] = []
    for (let entry = this.backlog.first; entry && this.#isDirect(entry); entry = this.backlog.first) {
      if (this.#isGivenUp(entry) || this.#phase === 'ending') break
      if (specOf(entry.command).name === 'quit') {
        if (items.length > 0) break
        if (this.#isFree) this.#sender.chain.deleteMarker()
        this.#phase = 'ending'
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

  /** The first command in flight has succeeded, and may have changed the user. */
  #noteUser(): void {
    const { redis, marker } = this.#parts
    const command = this.#direct?.isRunning ? redis.queues.inFlight.peekFront()?.command : undefined
    marker.user = (command && userAfter(command)) ?? marker.user
  }

  /** Follows what the last direct commands have done to the marker, once ioredis has handled their replies. */
  #applyDirect(): void {
    if (this.#direct === undefined || this.#direct.isRunning) return
    const { chain } = this.#sender
    for (const command of this.#direct.commands) {
      const { name, control } = specOf(command)
      if (control === 'reset') this.#transactions.reset()
      if (name === 'script' && /^flush$/i.test(String(command.args[0]))) this.#parts.recorder.forgetScripts()
      if (name === 'select' || control === 'reset') chain.markerReplaced()
      else if (name === 'auth') chain.authenticated()
      // A marker that has been flushed since the last write would abort the transaction.
      else if (control === 'watch') chain.break(true)
    }
    this.#direct = undefined
  }

  // Time limits

  /** Whether a write was issued while the client was behind, and its turn has come too late. */
  #isOverdue(entry: Entry): boolean {
    const { obstacles, clock, doubtMs } = this.#parts
    const { behindSince } = obstacles
    if (behindSince === undefined || entry.since < behindSince || entry.earlier || !isWrite(entry)) return false
    return clock.now() - entry.since >= doubtMs
  }

  /** The time that counts toward an entry's limit. It runs only while something is known to be in the way. */
  waitedMs(entry: Entry, now: number): number {
    return entry.waitedBeforeMs + now - Math.max(this.#parts.obstacles.since ?? now, entry.since)
  }

  /** Rejects the commands whose limit has passed. */
  #expire(releasable: number): void {
    const { clock, connector, doubtMs, waitMs, waitsForResync, obstacles } = this.#parts
    const { since } = obstacles
    if (since === undefined) return
    const now = clock.now()
    const lacksReplicas = waitsForResync && !obstacles.isFailingOver && !this.#isLeaving
    const { resync } = connector.watch.replication
    const longestMs = now - since + (this.backlog.first?.waitedBeforeMs ?? 0)
    const { resyncTimeoutMs } = connector.access.settings.failover
    if (lacksReplicas && obstacles.isCatchingUp && longestMs < resyncTimeoutMs) return
    if (lacksReplicas && resync.allowsWaiting(connector, longestMs, Math.min(doubtMs, waitMs))) return
    for (const entry of this.backlog) {
      const waited = this.waitedMs(entry, now)
      if (waited < Math.min(doubtMs, waitMs)) return
      const isHeld = entry.hasReply
        ? entry.ticket > releasable
        : entry.isWaiting && (isWrite(entry) || this.#awaitsReadCheck(entry))
      if (isHeld && waited >= (this.#sender.mayHaveBeenExecuted(entry) ? doubtMs : waitMs))
        this.#rejectExpired(entry, this.#expiryError(entry))
    }
  }

  #awaitsReadCheck(entry: Entry): boolean {
    return this.#reads.failingSince !== undefined && entry.isWaiting && this.#reads.appliesTo(entry)
  }

  #rejectExpired(entry: Entry, error: Error): void {
    this.#parts.delivery.waits.expired()
    this.#sender.reject(entry, error)
  }

  /** The error for a write that the master has executed, and too few replicas have confirmed within this time. */
  unconfirmedError(entry: Entry, ms: number): Error | undefined {
    const { required = 1, reached = 0, reason } = this.#parts.rounds.shortage ?? {}
    const isAborted = isExec(entry.command) && (entry.reply === null || entry.reply instanceof Error)
    if (!entry.hasReply || isAborted) return undefined
    const reply = entry.reply === GONE ? undefined : transformed(entry.command, entry.reply)
    return notReached(required, ms, reached, { reason, reply })
  }

  #expiryError(entry: Entry): Error {
    const { doubtMs, waitMs, rounds, obstacles } = this.#parts
    const [{ shortage }, { refusal }] = [rounds, obstacles]
    if (this.#awaitsReadCheck(entry) && !this.#sender.mayHaveBeenExecuted(entry))
      return masterInDoubt(entry.command.name, waitMs)
    if (entry.kind === 'read') return readUnconfirmed(entry.command.name, doubtMs, shortage)
    const unconfirmed = shortage && this.unconfirmedError(entry, doubtMs)
    if (unconfirmed) return unconfirmed
    if (this.#sender.mayHaveBeenExecuted(entry)) return undecidedInTime(entry.command.name, doubtMs, refusal)
    if (shortage) return notAcknowledging(shortage.required, shortage.reached, waitMs, shortage.reason)
    return refusal ? withOutcome(refusal, false) : promotionPending()
  }
}
