import type { Redis as IORedis } from 'ioredis'
import { type Clock, nextTick, systemClock } from '../base/clock.js'
import { SwitchmasterError } from '../base/errors.js'
import { reasonOf } from '../base/excerpt.js'
import { specOf } from '../commands/spec.js'
import type { Access } from '../connection/access.js'
import { lostError } from '../delivery/errors.js'
import { type Adapter, connectionClosed } from '../ioredis/adapter.js'
import type { Sendable } from '../ioredis/command.js'
import type { ReplyMapping } from '../ioredis/reply-mapping.js'
import { onSettled } from '../ioredis/results.js'
import type { Timing } from '../options/types.js'
import type { Database } from '../session/database.js'
import type { Session } from '../session/session.js'
import type { SideConnections } from '../session/shutdown.js'
import { choose, type Demand, isFit, type MasterNode, type Node } from './choose.js'
import type { NodeConnection } from './node-connection.js'
import type { Read, Route } from './read.js'
import { ReadNodes } from './read-nodes.js'
import { prepareScript } from './scripts.js'

interface RouterParts {
  readonly client: IORedis<ReplyMapping>
  readonly redis: Adapter
  readonly session: Session
  readonly access: Access
  readonly timing: Timing
  /** Sends a command on the main connection. */
  readonly toMaster: (command: Sendable) => unknown
  /** Rejects a command that is not going to be answered. */
  readonly reject: (command: Sendable, why: SwitchmasterError) => void
}

/** How often the nodes are probed while a read waits for one of them. */
const IMPATIENCE_MS = 20

/** A read that has lost its connection this often may be the cause. */
const MAX_LOSSES = 3

/** A connection that takes reads. */
interface Target extends Node {
  readonly inFlight: number
  send(read: Read): void
}

/** A choice is cached for this long: replicas grow too old as time passes. */
const CACHE_MS = 1

/** Sends the reads of one client to nodes that are fit, and moves them when a node stops answering. */
export class ReadRouter implements SideConnections {
  readonly #parts: RouterParts
  readonly #clock: Clock = systemClock
  readonly #main: MainConnection
  #cached: { readonly demand: Demand; readonly targets: readonly Target[]; readonly at: number } | undefined
  #turn = 0
  #nodes: ReadNodes | undefined
  /** Reads that wait for the reply to an earlier command: a SELECT, or the write of `after`. */
  readonly #parked = new Set<Read>()
  /** Reads that wait for a fit node, and since when. */
  #waiting = new Map<Read, number>()
  /**
   * Expensive reads that a silent node may still be computing. Such a node looks like one that is frozen, and retrying the
   * read at once would stop one node after the other.
   */
  readonly #slow = new Map<Read, NodeConnection>()
  #isReviewDue = false
  #cancelProbe: (() => void) | undefined

  constructor(parts: RouterParts) {
    const { redis, session, toMaster } = parts
    this.#parts = parts
    this.#main = new MainConnection(redis, session, toMaster)
    session.shutdown.attach(this)
  }

  get isIdle(): boolean {
    return this.#parked.size + this.#waiting.size === 0 && !this.#nodes?.hasUnanswered
  }

  /** Binds a read to the session as it is now, and sends it or lets it wait. */
  send(command: Sendable, demand: Demand, database: Database = this.#parts.session.database): unknown {
    const { access } = this.#parts
    const script = prepareScript(command, access.watch.facts)
    const read = command as Sendable & { route: Route }
    read.route = { demand, database, script, owner: undefined, sentAt: 0, losses: 0, refusals: 0, loadedOn: undefined }
    this.#route(read)
    return command.promise
  }

  /** Connects to the nodes ahead of the first read, and starts the time for which the master is waited for. */
  connect(): void {
    this.#updateMain(this.#open(), this.#clock.now())
  }

  get isMasterExpected(): boolean {
    return this.#main.isExpectedBack(this.#clock.now())
  }

  /** Whether a replica would take such a read now. */
  hasReplica(demand: Demand): boolean {
    const target = this.#select(demand, true, this.#clock.now())
    return target !== undefined && target !== this.#main
  }

  async end(): Promise<void> {
    const nodes = this.#nodes
    this.#nodes = undefined
    this.#parts.client.off('ready', this.#changed).off('close', this.#changed)
    this.#cancelProbe?.()
    this.#cancelProbe = undefined
    this.#cached = undefined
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
      this.#parts.redis.startTimeout(read)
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
    const target = this.#select(route.demand, mayUseMain, now)
    if (after) this.#nodes?.catchUp(after.at)
    if (!target || (target === this.#main ? route.owner === target : route.database.index === undefined)) return false
    route.sentAt = now
    target.send(read)
    if (target === this.#main && this.#main.isAway) this.#probeSoon()
    return true
  }

  /**
   * Picks the least busy of the connections that a read's policy allows. `mayUseMain` is false for a read that has to reach
   * the master, if at all, on the connection that probes it.
   */
  #select(demand: Demand, mayUseMain: boolean, now: number): Target | undefined {
    if (demand.from === 'master' && mayUseMain) return this.#main
    const cached = mayUseMain ? this.#cached : undefined
    const isCached = cached?.demand === demand && now - cached.at < CACHE_MS
    const targets = isCached ? cached.targets : this.#targets(demand, mayUseMain, now)
    if (mayUseMain && !isCached) this.#cached = { demand, targets, at: now }
    if (targets.length < 2) return targets[0]
    this.#turn++
    let best: Target | undefined
    for (let i = 0; i < targets.length; i++) {
      const target = targets[(this.#turn + i) % targets.length] as Target
      if (best === undefined || target.inFlight < best.inFlight) best = target
    }
    return best
  }

  /** Tells the main connection what the probe of the master has found. */
  #updateMain(nodes: ReadNodes, now: number): void {
    this.#main.update(this.#parts.access.watch.master?.host ?? '', nodes.masterRoundTripMs, now)
  }

  #targets(demand: Demand, mayUseMain: boolean, now: number): readonly Target[] {
    const main = this.#main
    const nodes = this.#open()
    if (demand.maxLagMs !== undefined) nodes.tighten(demand.maxLagMs)
    this.#updateMain(nodes, now)
    if (demand.from === 'masterPreferred' && mayUseMain && main.isExpectedBack(now)) {
      return main.isReady || this.#parts.redis.options.enableOfflineQueue !== false ? [main] : []
    }
    const { heardAt } = nodes
    const replicas = nodes.replicas.filter((replica) => isFit(replica, heardAt, demand, now))
    if (mayUseMain) return choose<Target>(demand, main.isReady ? main : undefined, replicas)
    return choose<Target>(demand, nodes.answeringMaster, replicas)
  }

  #park(read: Read, until: Promise<void> | undefined): void {
    this.#parts.redis.startTimeout(read)
    this.#parked.add(read)
    void until?.then(() => this.#parked.delete(read) && this.#route(read))
  }

  #open(): ReadNodes {
    if (this.#nodes) return this.#nodes
    const { client, redis, access, timing, reject } = this.#parts
    const owedBy = (connection: NodeConnection) =>
      connection.unanswered.filter(({ route }) => route.owner === connection)
    client.on('ready', this.#changed).on('close', this.#changed)
    this.#nodes = new ReadNodes({
      parent: redis,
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
          if (specOf(read).isExpensive) this.#slow.set(read, connection)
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
    this.#cached = undefined
    if (this.#isReviewDue) return
    this.#isReviewDue = true
    nextTick(() => {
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
    this.#updateMain(nodes, now)
    const onMain = main.unanswered()
    if (main.isAway && !main.isExpectedBack(now)) {
      const mayBeComputing = (read: Read) => main.isReady && specOf(read).isExpensive && isPatient(read)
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

/** In a planned failover the master is away for less than this, and `'masterPreferred'` waits for it. */
const GRACE_MS = 500

/** The same while the node still answers the probe: a client that waits for the sentinels' announcement takes longer. */
const ANSWERING_GRACE_MS = 3000

/** The client's own connection as a target of reads. It keeps those that are unanswered, so that they can move. */
class MainConnection implements MasterNode {
  readonly isLinked = true
  host = ''
  isSilent = false
  roundTripMs: number = Number.POSITIVE_INFINITY
  readonly #redis: Adapter
  readonly #session: Session
  readonly #send: (command: Sendable) => unknown
  readonly #reads = new Set<Read>()
  #awaySince: number | undefined

  constructor(redis: Adapter, session: Session, send: (command: Sendable) => unknown) {
    this.#redis = redis
    this.#session = session
    this.#send = send
  }

  get inFlight(): number {
    return this.#redis.queues.inFlight.length
  }

  get isReady(): boolean {
    return this.#redis.status === 'ready'
  }

  /** Whether the master is disconnected or silent, as of the last {@link update}. */
  get isAway(): boolean {
    return this.#awaySince !== undefined
  }

  /** `roundTripMs` is `undefined` where the master does not answer the probe. */
  update(host: string, roundTripMs: number | undefined, now: number): void {
    this.host = host
    this.isSilent = roundTripMs === undefined
    this.roundTripMs = roundTripMs ?? Number.POSITIVE_INFINITY
    this.#awaySince = this.isReady && !this.isSilent ? undefined : (this.#awaySince ?? now)
  }

  isExpectedBack(now: number): boolean {
    return this.#awaySince !== undefined && now - this.#awaySince < (this.isSilent ? GRACE_MS : ANSWERING_GRACE_MS)
  }

  /** Whether the connection is still in the state in which a read was issued: the program may have gone on since. */
  accepts({ route }: Read): boolean {
    const session = this.#session
    return route.database === session.database && session.executesCommands && session.isOpen
  }

  send(read: Read): void {
    read.route.owner = this
    this.#reads.add(read)
    onSettled(read, () => this.#reads.delete(read))
    // A read that returns from a replica still waits here, and a command must not be in one queue twice.
    if (!read.isRouted) this.#send(read)
  }

  /** The reads that wait here. Forgets the others. */
  unanswered(): readonly Read[] {
    for (const read of this.#reads) if (read.isSettled || read.route.owner !== this) this.#reads.delete(read)
    return [...this.#reads]
  }
}

/** No node was fit to answer a read that must not go to the master. */
const noReplica = (masterName: string, problem: unknown): SwitchmasterError =>
  new SwitchmasterError(
    'NO_REPLICA_AVAILABLE',
    `no replica of '${masterName}' is available for ` +
      `reads${problem ? ` (last error: ${reasonOf(problem)})` : ''}: use 'replicaPreferred' instead of ` +
      "'replica' to fall back to the master",
    { cause: problem },
  )
