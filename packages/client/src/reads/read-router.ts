import type { Redis as IORedis } from 'ioredis'
import { type Clock, systemClock } from '../base/clock.js'
import type { SwitchmasterError } from '../base/errors.js'
import type { Access } from '../connection/access.js'
import { connectionClosed, lostError } from '../delivery/errors.js'
import type { Sendable } from '../ioredis/internals.js'
import type { Timing } from '../options/types.js'
import type { Database } from '../session/database.js'
import type { Session } from '../session/session.js'
import type { SideConnections } from '../session/shutdown.js'
import type { Demand } from './choose.js'
import { noReplica } from './errors.js'
import { MainConnection } from './main-connection.js'
import type { NodeConnection } from './node-connection.js'
import { isExpensive, type Read, type Route } from './read.js'
import { ReadNodes } from './read-nodes.js'
import { prepareScript } from './scripts.js'
import { TargetSelector } from './target-selector.js'

export interface RouterParts {
  readonly client: IORedis
  readonly session: Session
  readonly access: Access
  readonly timing: Timing
  /** Sends a command on the main connection. */
  readonly toMaster: (command: Sendable) => unknown
  /** Rejects a command that is not going to be answered. */
  readonly reject: (command: Sendable, why: SwitchmasterError) => void
  readonly clock?: Clock
}

/** How often the nodes are probed while a read waits for one of them. */
const IMPATIENCE_MS = 20

/** A read that has lost its connection this often may be the cause. */
const MAX_LOSSES = 3

/** Sends the reads of one client to nodes that are fit, and moves them when a node stops answering. */
export class ReadRouter implements SideConnections {
  readonly #parts: RouterParts
  readonly #clock: Clock
  readonly #main: MainConnection
  readonly #selector: TargetSelector
  #nodes: ReadNodes | undefined
  /** Reads that wait for the reply to an earlier command: a SELECT, or the write of `after`. */
  readonly #parked = new Set<Read>()
  /** Reads that wait for a fit node, and since when. */
  #waiting = new Map<Read, number>()
  /** Expensive reads that a silent node may still be computing. */
  readonly #slow = new Map<Read, NodeConnection>()
  #isReviewDue = false
  #cancelProbe: (() => void) | undefined

  constructor(parts: RouterParts) {
    const { client, session, access, toMaster } = parts
    this.#parts = parts
    this.#clock = parts.clock ?? systemClock
    this.#main = new MainConnection(client, session, toMaster)
    this.#selector = new TargetSelector({ client, watch: access.watch, main: this.#main, nodes: () => this.#open() })
    session.shutdown.attach(this)
  }

  get isIdle(): boolean {
    return this.#parked.size + this.#waiting.size === 0 && !this.#nodes?.hasUnanswered
  }

  /** Binds a read to the session as it is now, and sends it or lets it wait. */
  send(command: Sendable, demand: Demand, database: Database = this.#parts.session.database): unknown {
    const { client, access } = this.#parts
    const script = prepareScript(command, client, access.watch.facts)
    const read = command as Sendable & { route: Route }
    read.route = { demand, database, script, owner: undefined, sentAt: 0, losses: 0, refusals: 0, loadedOn: undefined }
    this.#route(read)
    return command.promise
  }

  /** Connects to the nodes ahead of the first read, and starts the time for which the master is waited for. */
  connect(): void {
    this.#selector.updateMain(this.#open(), this.#clock.now())
  }

  get isMasterExpected(): boolean {
    return this.#main.isExpectedBack(this.#clock.now())
  }

  /** Whether a replica would take such a read now. */
  hasReplica(demand: Demand): boolean {
    const target = this.#selector.select(demand, true, this.#clock.now())
    return target !== undefined && target !== this.#main
  }

  async end(): Promise<void> {
    const nodes = this.#nodes
    this.#nodes = undefined
    this.#parts.client.off('ready', this.#changed).off('close', this.#changed)
    this.#cancelProbe?.()
    this.#cancelProbe = undefined
    this.#selector.invalidate()
    for (const reads of [this.#parked, this.#waiting, this.#slow]) {
      for (const read of reads.keys()) read.reject(connectionClosed())
      reads.clear()
    }
    await nodes?.close()
  }

  #route(read: Read): void {
    if (read.isSettled) return
    const { database, demand } = read.route
    const now = this.#clock.now()
    read.route.owner = undefined
    if (this.#parts.session.shutdown.state === 'closed') read.reject(connectionClosed())
    else if (this.#trySend(read, now)) return
    else if (demand.after?.at === Number.POSITIVE_INFINITY) this.#park(read, demand.after.settled)
    else if (database.index === undefined) this.#park(read, database.known)
    else {
      this.#startTimeout(read)
      this.#waiting.set(read, now)
      this.#probeSoon()
    }
  }

  /** Only the main connection can take a read whose SELECT or write is unanswered: the read is behind them there. */
  #trySend(read: Read, now: number): boolean {
    const { route } = read
    const { after } = route.demand
    // A read leaves the main connection only for a replica: on a second one to the master it would overtake writes.
    const mayUseMain = route.owner === this.#main || this.#main.accepts(read)
    if (after?.at === Number.POSITIVE_INFINITY && !(after.isOnMain && mayUseMain)) return false
    const target = this.#selector.select(route.demand, mayUseMain, now)
    if (after) this.#nodes?.catchUp(after.at)
    if (!target || (target === this.#main ? route.owner === target : route.database.index === undefined)) return false
    route.sentAt = now
    target.send(read)
    if (target === this.#main && this.#main.isAway) this.#probeSoon()
    return true
  }

  #park(read: Read, until: Promise<void> | undefined): void {
    this.#startTimeout(read)
    this.#parked.add(read)
    void until?.then(() => this.#parked.delete(read) && this.#route(read))
  }

  #startTimeout(read: Read): void {
    const { commandTimeout } = this.#parts.client.options
    if (typeof commandTimeout === 'number') read.setTimeout(commandTimeout)
  }

  #open(): ReadNodes {
    if (this.#nodes) return this.#nodes
    const { client, access, timing, reject } = this.#parts
    const owedBy = (connection: NodeConnection) =>
      connection.unanswered.filter(({ route }) => route.owner === connection)
    client.on('ready', this.#changed).on('close', this.#changed)
    this.#nodes = new ReadNodes({
      client,
      access,
      clock: this.#clock,
      intervalMs: timing.heartbeatIntervalMs,
      changed: this.#changed,
      refused: (connection, read) => read.route.owner === connection && this.#route(read),
      unable: (connection, read, error) => {
        const { route } = read
        if (route.owner !== connection) return
        if (route.demand.from === 'master') return read.reject(error)
        route.demand = { from: 'master', after: route.demand.after }
        this.#route(read)
      },
      abandoned: (connection) => {
        for (const read of owedBy(connection)) {
          if (isExpensive(read)) this.#slow.set(read, connection)
          else this.#route(read)
        }
      },
      lost: (connection) => {
        for (const read of owedBy(connection)) {
          if (++read.route.losses < MAX_LOSSES) this.#route(read)
          else reject(read, lostError(read.name, 'reply-lost'))
        }
      },
    })
    return this.#nodes
  }

  #probeSoon(): void {
    this.#cancelProbe ??= this.#clock.after(IMPATIENCE_MS, () => {
      this.#cancelProbe = undefined
      if (this.#waiting.size > 0) this.#nodes?.ask()
      this.#changed()
    })
  }

  /** Many changes of one tick cost one pass over the reads that wait. */
  readonly #changed = (): void => {
    this.#selector.invalidate()
    if (this.#isReviewDue) return
    this.#isReviewDue = true
    process.nextTick(() => {
      this.#isReviewDue = false
      if (this.#nodes) this.#review(this.#nodes, this.#clock.now())
    })
  }

  #review(nodes: ReadNodes, now: number): void {
    const isPatient = (read: Read) => now - read.route.sentAt < this.#parts.timing.silenceTimeoutMs
    for (const [read, connection] of this.#slow) {
      const isOwed = !read.isSettled && read.route.owner === connection
      if (isOwed && isPatient(read) && nodes.has(connection.address)) continue
      this.#slow.delete(read)
      if (isOwed) this.#route(read)
    }
    for (const [read, since] of this.#waiting) {
      if (read.isSettled || this.#trySend(read, now) || this.#giveUp(read, now - since)) this.#waiting.delete(read)
    }
    const main = this.#main
    this.#selector.updateMain(nodes, now)
    const onMain = main.unanswered()
    if (main.isAway && !main.isExpectedBack(now)) {
      const mayBeComputing = (read: Read) => main.isReady && isExpensive(read) && isPatient(read)
      for (const read of onMain)
        if (read.route.demand.from !== 'master' && !mayBeComputing(read)) this.#trySend(read, now)
    }
    if (this.#waiting.size > 0 || (main.isExpectedBack(now) && onMain.length > 0)) this.#probeSoon()
  }

  /** A read that may go to the master joins the queue of the main connection after a while, and waits by its rules. */
  #giveUp(read: Read, waitedMs: number): boolean {
    const { timing, reject, access } = this.#parts
    const mayQueue = read.route.demand.from !== 'replica' && this.#main.accepts(read)
    if (waitedMs < (mayQueue ? timing.roleTimeoutMs : timing.discoveryTimeoutMs)) return false
    if (mayQueue) this.#main.send(read)
    else reject(read, noReplica(access.watch.name, this.#nodes?.problem))
    return true
  }
}
