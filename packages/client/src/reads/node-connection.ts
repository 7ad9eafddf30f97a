import type { Socket } from 'node:net'
import { AbstractConnector, type RedisOptions } from 'ioredis'
import type { Address } from '../base/address.js'
import { afterReading, type Clock } from '../base/clock.js'
import { isNoScript } from '../commands/scripts.js'
import type { Call } from '../commands/spec.js'
import type { Access } from '../connection/access.js'
import { connectTo } from '../connection/connect-to.js'
import { closeClient } from '../connection/goodbye.js'
import { mayBeHeldOpen } from '../connection/held-open.js'
import { JoinedWrites } from '../connection/joined-writes.js'
import { processWrites } from '../connection/process-writes.js'
import { Authentication } from '../credentials/authentication.js'
import { refusalOf } from '../delivery/refusal.js'
import type { Adapter } from '../ioredis/adapter.js'
import { type Item, prepareWrite, type Sendable } from '../ioredis/command.js'
import { SideClient } from '../ioredis/side-client.js'
import type { Deliver, Status } from '../ioredis/stage.js'
import { isBusy } from '../server/exchange.js'
import { parseReplication, type ReplicationInfo } from '../server/replication.js'
import { isRead, type Read } from './read.js'
import { bySha, bySource, isScriptRead, needsMaster } from './scripts.js'

/** What a connection tells whoever has opened it. */
export interface NodeEvents {
  /** The node was asked at `askedAt`, and says this of itself. */
  measured(connection: NodeConnection, info: ReplicationInfo, askedAt: number): void
  /** The node cannot answer reads now: it is loading or busy, or has lost its master. */
  refused(connection: NodeConnection, read: Read): void
  /** The node cannot run a script that the master may be able to run. */
  unable(connection: NodeConnection, read: Read, error: Error): void
  /** The probe is overdue and nothing arrives: the node is frozen, cut off, or busy with a slow command. */
  stalled(connection: NodeConnection): void
  /** The connection is gone for good. */
  lost(connection: NodeConnection): void
}

interface NodeConnectionParts {
  /** The client whose reads they are. */
  readonly parent: Adapter
  /** With the role that the node is to have. */
  readonly access: Access
  readonly clock: Clock
  readonly events: NodeEvents
}

/** A node that is not reached within this is not waited for: there are others. */
const CONNECT_TIMEOUT_MS = 2000

/** A way can become longer: so much of the shortest round trip is forgotten with each question that waits behind no read. */
const FORGETTING = 1.1

/** A script can return any error itself, and the master can be the busy node, so these move a read only so often. */
const MAX_REFUSALS = 10

/** One connection to one node, for reads and for the questions how far it is: opened once and never revived. */
export class NodeConnection {
  readonly address: Address
  /** Why it is gone, where that is known. */
  problem: unknown
  /** The shortest of late. */
  roundTripMs: number = Number.POSITIVE_INFINITY
  readonly #parts: NodeConnectionParts
  readonly #client: SideClient
  readonly #authentication: Authentication
  #db = 0
  /** What was unanswered when the connection closed. */
  #left: readonly Sendable[] = []
  #asked: (() => void) | undefined

  constructor(address: Address, parts: NodeConnectionParts) {
    this.address = address
    this.#parts = parts
    this.#client = new SideClient(optionsFor(address, parts))
    const { adapter } = this.#client
    this.#authentication = new Authentication(adapter, parts.parent.options)
    const caches = processWrites({ redis: adapter, facts: parts.access.watch.facts })
    adapter.use([this.#authentication, caches, { reply: this.#reply, status: this.#status }])
    this.#client.on('error', (error) => {
      this.problem ??= error
    })
    this.#client.connect().then(
      () => this.ask(),
      () => {},
    )
  }

  /** How many commands have not been answered yet. */
  get inFlight(): number {
    return this.#client.adapter.queues.inFlight.length
  }

  get isReady(): boolean {
    return this.#client.status === 'ready'
  }

  /** The reads that were sent here and that no node has answered. */
  get unanswered(): readonly Read[] {
    const sent = this.#client.adapter.queues.in('in-flight').map(({ command }) => command)
    return [...this.#left, ...sent].filter(isRead).filter(({ isSettled }) => !isSettled)
  }

  /** The same as a question, without a pass over a long queue. */
  get hasUnanswered(): boolean {
    const { inFlight } = this.#client.adapter.queues
    for (let i = 0; i < inFlight.length; i++) {
      const command = inFlight.peekAt(i)?.command
      if (command && isRead(command) && !command.isSettled) return true
    }
    return this.#left.some(({ isSettled }) => !isSettled)
  }

  /** Sends a read, for the database that it was bound to. */
  send(command: Read, form: Call | undefined = command.route.script && bySha(command, command.route.script)): void {
    const db = command.route.database.index ?? 0
    command.route.owner = this
    if (db !== this.#db) {
      this.#db = db
      this.#client.select(db).catch(() => this.drop())
    }
    this.#parts.parent.startTimeout(command)
    const { adapter } = this.#client
    if (form) prepareWrite(command).form = form
    adapter.issue(command)
    // The main connection may be the next to write it.
    if (form) prepareWrite(command).form = undefined
  }

  /** Asks the node how far it is, unless it owes that answer already. */
  ask(): boolean {
    if (this.#client.status !== 'ready' || this.#asked) return false
    const { clock, events } = this.#parts
    this.#authentication.update().catch((error) => {
      this.problem = error
    })
    const askedAt = clock.now()
    const known = this.inFlight > 0 ? this.roundTripMs : this.roundTripMs * FORGETTING
    this.#awaitAnswer()
    this.#client.info('replication').then(
      (text) => {
        this.#answered()
        this.roundTripMs = Math.min(clock.now() - askedAt, known)
        events.measured(this, parseReplication(text), askedAt)
      },
      (error) => {
        this.problem ??= error
        this.drop()
      },
    )
    return true
  }

  /** A failover closes the nodes' connections, and one that is held open would keep its reads until a probe is overdue. */
  async dropIfHeldOpen(): Promise<void> {
    if (await mayBeHeldOpen(this.#client.adapter.socket, this.#parts.access)) this.drop()
  }

  /** Frees the connection at once. */
  drop(): void {
    this.#client.destroy()
  }

  /** The same; resolves when the socket is free. */
  close(): Promise<void> {
    return closeClient(this.#client, this.#client.adapter, 0, this.#parts.clock)
  }

  readonly #reply = (item: Item, reply: unknown, next: Deliver): void => {
    if (!(reply instanceof Error) || item.command.isOwn) next(item, reply)
    // Another node may be able to answer the read.
    else this.#failed(item.command as Read, reply)
  }

  readonly #status = (status: Status): void => {
    // A node can freeze during the handshake, before it has been asked anything.
    if (status === 'connect') this.#awaitAnswer()
    if (status === 'ready') this.#answered()
    if (status === 'closing') this.#left = this.#takeUnanswered()
    if (status !== 'end') return
    this.#answered()
    this.#parts.events.lost(this)
  }

  #failed(read: Read, error: Error): void {
    if (isBusy(error)) this.#refusedOften(read, error)
    else if (isScriptRead(read)) this.#scriptFailed(read, error)
    else if (refusalOf(error)) this.#parts.events.refused(this, read)
    else read.reject(error)
  }

  /** A read that has moved on already gets its reply from the other node. */
  #refusedOften(read: Read, error: Error): void {
    const { route } = read
    if (route.owner !== this || ++route.refusals <= MAX_REFUSALS) this.#parts.events.refused(this, read)
    else read.reject(error)
  }

  /** A script can return any of these errors itself, so each remedy is limited. */
  #scriptFailed(read: Read, error: Error): void {
    const { events, access } = this.#parts
    const { route, args } = read
    const mayLoad = isNoScript(error) && route.owner === this && route.loadedOn !== this
    const source = mayLoad ? (route.script?.lua ?? access.watch.facts.scripts.sourceOf(String(args[0]))) : undefined
    if (source !== undefined) {
      route.loadedOn = this
      this.send(read, bySource(read, source))
    } else if (needsMaster(error)) events.unable(this, read, error)
    else if (refusalOf(error)) this.#refusedOften(read, error)
    else read.reject(error)
  }

  #takeUnanswered(): readonly Sendable[] {
    const { queues } = this.#client.adapter
    const commands = [...queues.take('in-flight'), ...queues.take('queued')].map(({ command }) => command)
    for (const command of commands) if (command.isOwn) command.reject(new Error('the connection was lost'))
    return commands.filter(({ isSettled }) => !isSettled)
  }

  /** A node that sends something is busy, not silent. */
  #awaitAnswer(): void {
    const { clock, access } = this.#parts
    const { socket } = this.#client.adapter
    const received = socket?.bytesRead
    this.#asked = afterReading(clock, access.watch.withLatency(access.settings.roleTimeoutMs), () => {
      if (socket?.bytesRead === received) this.#parts.events.stalled(this)
      else this.#awaitAnswer()
    })
  }

  #answered(): void {
    this.#asked?.()
    this.#asked = undefined
  }
}

const optionsFor = (address: Address, { parent, access }: NodeConnectionParts): RedisOptions => {
  const connectTimeoutMs = Math.min(access.settings.connectTimeoutMs, access.watch.withLatency(CONNECT_TIMEOUT_MS))
  const settings = { ...access.settings, probesReplicas: true, connectTimeoutMs, handshakeTimeoutMs: undefined }
  // ioredis calls it with `new`.
  function Connector(): NodeConnector {
    return new NodeConnector(address, { ...access, settings })
  }
  return {
    ...parent.options,
    ...settings.secrets(),
    Connector,
    db: 0,
    enableReadyCheck: false,
    // A read that meets a closing socket has to stay here, so that it moves to another node.
    enableOfflineQueue: true,
    enableAutoPipelining: false,
    monitor: false,
    scripts: undefined,
    retryStrategy: () => null,
  } as unknown as RedisOptions
}

/** Connects once, to one node, which has to say that it is what it was taken for. */
class NodeConnector extends AbstractConnector {
  readonly #target: Address
  readonly #access: Access
  readonly #cancel = new AbortController()

  constructor(target: Address, access: Access) {
    super(access.settings.disconnectTimeoutMs)
    this.#target = target
    this.#access = access
  }

  override async connect(): Promise<Socket> {
    this.connecting = true
    const socket = await connectTo(this.#target, this.#access, this.#cancel)
    new JoinedWrites(socket, this.#access.settings.joining)
    this.stream = socket
    return socket
  }

  override disconnect(): void {
    this.#cancel.abort(new Error('the connection is no longer needed'))
    super.disconnect()
  }
}
