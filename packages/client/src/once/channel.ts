import type { Clock } from '../base/clock.js'
import { reading } from '../base/reading.js'
import type { TopologyConnector } from '../connection/connector.js'
import { serverOf } from '../connection/server-identity.js'
import type { Delivery } from '../delivery/delivery.js'
import { membershipOf } from '../delivery/transactions/transaction.js'
import type { Internals, Sendable } from '../ioredis/internals.js'
import { type SocketTimeout, takeSocketTimeout } from '../ioredis/timeouts.js'
import type { ReplicationInfo } from '../server/replication.js'
import { Acknowledgements, type AcknowledgementsParts } from './acknowledgements.js'
import { Backlog, GONE, REJECTED } from './backlog.js'
import { Batches } from './batches.js'
import { Chain } from './chain.js'
import { DirectCommands } from './direct.js'
import { Dispatcher } from './dispatcher.js'
import { judge } from './doubt.js'
import { type Data, type Doubt, type Entry, isExec } from './entry.js'
import { replyGone, undecided } from './errors.js'
import { encode, type Marker } from './marker.js'
import { type Limits, Obstacles, RETRY_MS } from './obstacles.js'
import type { OldConnections } from './old-connections.js'
import { Wire } from './wire.js'

export interface ChannelParts extends Pick<AcknowledgementsParts, 'durable'> {
  readonly redis: Internals
  readonly connector: TopologyConnector
  readonly delivery: Delivery
  readonly clock: Clock
  readonly marker: Marker
  readonly oldConnections: OldConnections
  readonly limits: Limits
  readonly forbidden: (cause: Error) => Error
  /** Gets what ioredis writes. */
  readonly onCommand: (data: Data) => void
  /** Called after each reset of the marker, with its error. */
  readonly onReset: (error: Error | undefined) => void
  /** Called for a write that was executed, and whose caller gets an error in place of the reply. */
  readonly onReplyGone: (command: Sendable) => void
}

/** One connection of a client with `resend: 'once'`: it sends the backlog, and delivers each reply when it is safe. */
export class Channel {
  readonly backlog: Backlog = new Backlog()
  /** What the server said of its history when this connection was opened. */
  readonly server: ReplicationInfo | undefined
  readonly #parts: ChannelParts
  readonly #wire: Wire
  readonly #chain: Chain
  readonly #direct: DirectCommands
  readonly #dispatcher: Dispatcher
  readonly #acknowledgements: Acknowledgements
  readonly #obstacles: Obstacles
  readonly #batches: Batches
  readonly #socketTimeout: SocketTimeout | undefined
  #isClosed = false
  #stopPolling: (() => void) | undefined
  #stopRefreshing: () => void = () => {}

  constructor(parts: ChannelParts) {
    const { redis, connector, delivery, marker, durable } = parts
    const { backlog, advance } = this
    const wire = new Wire(redis, parts.onCommand, advance)
    const acknowledgements = new Acknowledgements({ ...parts, wire, onMoved: (error) => this.#result(error) })
    const shared = { ...parts, wire, backlog, acknowledgements, ledger: delivery.ledger, reject: this.#reject }
    const chain = new Chain({ ...shared, isDurable: durable !== undefined, onReset: (error) => this.#reset(error) })
    this.#parts = parts
    this.server = serverOf(redis.stream)?.replication
    this.#wire = wire
    this.#chain = chain
    this.#acknowledgements = acknowledgements
    this.#obstacles = new Obstacles(shared)
    this.#direct = new DirectCommands({ ...shared, chain, onDone: advance, onQuit: () => this.#deleteMarker() })
    this.#batches = new Batches({ ...shared, marker, chain, onResult: (error) => this.#result(error) })
    this.#socketTimeout = takeSocketTimeout(redis)
    this.#dispatcher = new Dispatcher({
      ...shared,
      chain,
      batches: this.#batches,
      direct: this.#direct,
      table: () => connector.watch.facts.commands,
      isSubscriber: () => Boolean(redis.condition?.subscriber) && redis.condition?.protocol !== 3,
      mayBeInterrupted: () => Boolean(redis.condition?.subscriber) && connector.watch.facts.splitsReplies,
      resolve: (entry) => this.#resolve(entry),
    })
    this.#refreshLater()
    this.#advance()
  }

  get isResetting(): boolean {
    return this.#chain.state.type === 'resetting'
  }

  /** Sends and delivers what it can. A process that has stalled first reads whether this master is being replaced. */
  readonly advance = (): void => reading.whenRecent(this.#advance)

  /** Sends what is there in the middle of a tick, so that the server works while the application issues more. */
  sendEarly(): void {
    if (this.#isClosed || !reading.isRecent || !this.#mayUseSocket) return
    this.#dispatcher.run(this.#obstacles.mayWrite)
    this.#wire.flush()
  }

  /** The application is ending the connection, or the process: what can be sent leaves now. */
  finish(): void {
    if (this.#isClosed || !this.#mayUseSocket) return
    this.#dispatcher.run(this.#obstacles.mayWrite)
    this.#deleteMarker()
    this.#wire.flush()
  }

  #deleteMarker(): void {
    const { marker } = this.#parts
    if (marker.isContested || !this.#dispatcher.isFree) return
    this.#chain.break()
    this.#wire.add(encode('del', marker.key))
    this.#wire.expect(1)
  }

  close(): void {
    this.#isClosed = true
    this.#stopPolling?.()
    this.#stopRefreshing()
    this.#socketTimeout?.release()
  }

  get #isLeaving(): boolean {
    return this.#obstacles.hasMoved || this.#parts.connector.leadsTo === 'wrong'
  }

  get #mayUseSocket(): boolean {
    return this.#wire.isWritable && !this.#isLeaving
  }

  readonly #advance = (): void => {
    if (this.#isClosed) return
    const { delivery } = this.#parts
    const [backlog, wire, acknowledgements] = [this.backlog, this.#wire, this.#acknowledgements]
    const isLate = delivery.changeover.replyTiming === 'late'
    const releasable = isLate ? 0 : acknowledgements.confirmed
    this.#obstacles.setFailingOver(isLate)
    this.#obstacles.expire(releasable)
    // Sending can settle an entry without the server, and a delivery can make the next entry the first.
    do {
      if (this.#mayUseSocket) this.#dispatcher.run(this.#obstacles.mayWrite)
    } while (this.#deliver(releasable) && backlog.cursor)
    if (acknowledgements.isDue(backlog.isHeldByWrite) && this.#mayUseSocket && this.#dispatcher.isFree)
      acknowledgements.request()
    wire.flush()
    if (wire.owed > 0 || this.#direct.isRunning) this.#socketTimeout?.arm()
    if (backlog.first && !this.#dispatcher.isOccupied) this.#awaitProgress()
    else this.#obstacles.forget()
  }

  #awaitProgress(): void {
    const { connector, clock } = this.#parts
    const [wire, acknowledgements] = [this.#wire, this.#acknowledgements]
    // The next master decides on the withheld replies, so there is nothing left to wait for here.
    if (this.#isLeaving && wire.isWritable && wire.owed <= Number(acknowledgements.isWaiting)) connector.halfClose()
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
    if (this.#direct.isRunning) return false
    for (let entry = first; entry?.hasReply && entry.ticket <= releasable; entry = backlog.first) {
      const { command, reply } = entry
      backlog.shift()
      if (reply !== GONE && reply !== REJECTED) this.#wire.deliver(command, reply)
      else this.#wire.remove(command)
      if (reply !== GONE || command.isSettled) continue
      this.#parts.onReplyGone(command)
      this.#parts.delivery.reject(command, replyGone(command.name))
    }
    return backlog.first !== first
  }

  #resolve(entry: Entry): boolean {
    const { state } = this.#chain
    if (state.type !== 'linked') return false
    const verdict = judge(entry, entry.doubt as Doubt, state.progress, this.server)
    const ticket = entry.kind === 'read' ? 0 : state.ticket
    entry.doubt = undefined
    if (verdict.type === 'unknown') this.#reject(entry, undecided(entry.command.name, verdict.because))
    else if (verdict.type === 'send') this.#parts.delivery.tally.count('resent', entry.command)
    else this.#batches.skip(entry, verdict.type === 'reply' ? verdict.value : GONE, ticket)
    return verdict.type === 'send'
  }

  /** Rejects an entry at once. A transaction that was not sent is rejected as a whole. */
  readonly #reject = (entry: Entry, error: Error): void => {
    const { delivery } = this.#parts
    const transaction = entry.hasReply || entry.isSent ? undefined : membershipOf(entry.command)?.transaction
    if (transaction) delivery.transactions.break(transaction)
    for (let member: Entry | undefined = entry; member; member = transaction && member.next) {
      const { command } = member
      if (member !== entry && membershipOf(command)?.transaction !== transaction) return
      if (!command.isSettled) delivery.reject(command, error)
      // The server would go on watching the keys of a transaction that it never gets.
      if (transaction?.watch && isExec(command)) Object.assign(member, { kind: 'direct', data: encode('unwatch') })
      else this.#batches.skip(member, REJECTED)
    }
  }

  #reset(error: Error | undefined): void {
    this.#parts.onReset(error)
    this.#result(error)
  }

  #result(error: Error | undefined): void {
    if (error) this.#obstacles.refused(error)
    else this.#obstacles.accepted()
    if (this.#obstacles.hasMoved) this.#parts.delivery.changeover.refused()
  }

  #refreshLater(): void {
    const { clock, marker } = this.#parts
    this.#stopRefreshing = clock.after(marker.ttlMs / 4, () => {
      if (!this.isResetting) this.#chain.break(true)
      this.#refreshLater()
      this.advance()
    })
  }
}
