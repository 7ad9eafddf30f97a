import type { Redis as IORedis, RedisOptions } from 'ioredis'
import type { Address } from '../base/address.js'
import { afterReading, type Clock } from '../base/clock.js'
import type { Access } from '../connection/access.js'
import { closeClient } from '../connection/goodbye.js'
import { authOf, logOnAnew } from '../credentials/log-on.js'
import { refusalOf } from '../delivery/retry/refusal.js'
import { destroySocket, hook, internals, type Sendable } from '../ioredis/internals.js'
import { sendAs, type WireForm } from '../ioredis/script.js'
import { takeAll } from '../ioredis/waiting.js'
import { parseReplication, type ReplicationInfo } from '../server/replication.js'
import { isOwn, NodeClient } from './node-client.js'
import { NodeConnector } from './node-connector.js'
import type { Read } from './read.js'
import { bySha, bySource, isNoScript, isScriptRead, needsMaster } from './scripts.js'

/** What a connection tells whoever has opened it. */
export interface NodeEvents {
  /** The node was asked at `askedAt`, and says this of itself. */
  measured(connection: NodeConnection, info: ReplicationInfo, askedAt: number): void
  /** The node cannot answer reads now: it is loading, or has lost its master. */
  refused(connection: NodeConnection, read: Read): void
  /** The node cannot run a script that the master may be able to run. */
  unable(connection: NodeConnection, read: Read, error: Error): void
  /** The probe is overdue and nothing arrives: the node is frozen, cut off, or busy with a slow command. */
  stalled(connection: NodeConnection): void
  /** The connection is gone for good. */
  lost(connection: NodeConnection): void
}

export interface NodeConnectionParts {
  /** Whose reads they are. */
  readonly client: IORedis
  /** With the role that the node is to have. */
  readonly access: Access
  readonly clock: Clock
  readonly events: NodeEvents
}

/** A node that is not reached within this is not waited for: there are others. */
const CONNECT_TIMEOUT_MS = 2000

/** A way can become longer: so much of the shortest round trip is forgotten with each question that waits behind no read. */
const FORGETTING = 1.1

const MAX_SCRIPT_REFUSALS = 10

/** One connection to one node, for reads and for the questions how far it is: opened once and never revived. */
export class NodeConnection {
  readonly address: Address
  /** Why it is gone, where that is known. */
  problem: unknown
  /** The shortest of late. */
  roundTripMs: number = Number.POSITIVE_INFINITY
  readonly #parts: NodeConnectionParts
  readonly #client: NodeClient
  #db = 0
  /** What was unanswered when the connection closed. */
  #left: readonly Sendable[] = []
  #asked: (() => void) | undefined

  constructor(address: Address, parts: NodeConnectionParts) {
    this.address = address
    this.#parts = parts
    this.#client = this.#open()
  }

  /** How many commands have not been answered yet. */
  get inFlight(): number {
    return this.#client.commandQueue.length
  }

  get isReady(): boolean {
    return this.#client.status === 'ready'
  }

  /** The reads that were sent here and that no node has answered. */
  get unanswered(): readonly Read[] {
    const sent = internals(this.#client)
      .commandQueue.toArray()
      .map(({ command }) => command)
    return [...this.#left, ...sent].filter((command): command is Read => 'route' in command && !command.isSettled)
  }

  /** The same as a question, without a pass over a long queue. */
  get hasUnanswered(): boolean {
    const { commandQueue } = internals(this.#client)
    for (let i = 0; i < commandQueue.length; i++) {
      const command = commandQueue.peekAt(i)?.command
      if (command && 'route' in command && !command.isSettled) return true
    }
    return this.#left.some(({ isSettled }) => !isSettled)
  }

  /** Sends a read, for the database that it was bound to. */
  send(command: Read, form: WireForm | undefined = command.route.script && bySha(command, command.route.script)): void {
    const db = command.route.database.index ?? 0
    command.route.owner = this
    if (db !== this.#db) {
      this.#db = db
      this.#client.select(db).catch(() => this.drop())
    }
    const { commandTimeout } = this.#parts.client.options
    if (commandTimeout !== undefined) command.setTimeout(commandTimeout)
    if (form) sendAs(this.#client, command, form)
    else this.#client.sendCommand(command as never)
  }

  /** Asks the node how far it is, unless it owes that answer already. */
  ask(): boolean {
    if (this.#client.status !== 'ready' || this.#asked) return false
    const { clock, events, client } = this.#parts
    logOnAnew(this.#client, client.options).catch((error) => {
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

  /** Frees the connection at once. */
  drop(): void {
    if (this.#client.status !== 'end') this.#client.disconnect()
    destroySocket(this.#client)
  }

  /** The same; resolves when the socket is free. */
  close(): Promise<void> {
    return closeClient(this.#client, 0, this.#parts.clock)
  }

  #open(): NodeClient {
    const { client: parent, access, events } = this.#parts
    const settings = {
      ...access.settings,
      probesReplicas: true,
      connectTimeoutMs: Math.min(access.settings.connectTimeoutMs, CONNECT_TIMEOUT_MS),
    }
    // ioredis calls it with `new`.
    const Connector = function (this: unknown) {
      return connector
    }
    const connector = new NodeConnector(this.address, { ...access, settings })
    const client = new NodeClient({
      ...parent.options,
      ...settings.secrets(),
      Connector,
      db: this.#db,
      lazyConnect: true,
      enableReadyCheck: false,
      // A read that meets a closing socket has to stay here, so that it moves to another node.
      enableOfflineQueue: true,
      enableAutoPipelining: false,
      // A question that waits behind a slow read is no reason to leave the node.
      commandTimeout: undefined,
      monitor: false,
      scripts: undefined,
      retryStrategy: () => null,
    } as unknown as RedisOptions & { replyMapping?: 'legacy' })
    client.onReadFailed = (command, error) => this.#failed(command as Read, error)
    client.on('error', (error) => {
      this.problem ??= error
    })
    hook(internals(client), 'setStatus', (base, status, argument) => {
      // What it was made with may have been replaced before the connection stood.
      if (status === 'connect') Object.assign(internals(client).condition ?? {}, { auth: authOf(parent.options) })
      if (status === 'close') this.#left = this.#takeUnanswered()
      base(status, argument)
      if (status !== 'end') return
      this.#answered()
      events.lost(this)
    })
    client.connect().then(
      () => this.ask(),
      () => {},
    )
    return client
  }

  #failed(read: Read, error: Error): void {
    if (isScriptRead(read)) this.#scriptFailed(read, error)
    else if (refusalOf(error)) this.#parts.events.refused(this, read)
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
    else if (refusalOf(error) && ++route.refusals <= MAX_SCRIPT_REFUSALS) events.refused(this, read)
    else read.reject(error)
  }

  #takeUnanswered(): readonly Sendable[] {
    const { commandQueue, offlineQueue } = internals(this.#client)
    const items = [...takeAll(commandQueue), ...takeAll(offlineQueue)]
    const commands = items.map(({ command }) => command)
    for (const command of commands) if (isOwn(command)) command.reject(new Error('the connection was lost'))
    return commands.filter(({ isSettled }) => !isSettled)
  }

  /** A node that sends something is busy, not silent. */
  #awaitAnswer(): void {
    const { clock, access } = this.#parts
    const { stream } = internals(this.#client)
    const received = stream?.bytesRead
    this.#asked = afterReading(clock, access.settings.roleTimeoutMs, () => {
      if (stream?.bytesRead === received) this.#parts.events.stalled(this)
      else this.#awaitAnswer()
    })
  }

  #answered(): void {
    this.#asked?.()
    this.#asked = undefined
  }
}
