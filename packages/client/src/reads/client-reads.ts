import type { Redis as IORedis } from 'ioredis'
import { systemClock } from '../base/clock.js'
import { configError } from '../base/errors.js'
import { type CommandTable, UNKNOWN_TABLE } from '../commands/command-table.js'
import { specOf } from '../commands/spec.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { Delivery } from '../delivery/delivery.js'
import { markWritten } from '../delivery/history.js'
import type { HiddenKeys } from '../durable/hidden-keys.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { Sendable } from '../ioredis/command.js'
import type { ReplyMapping } from '../ioredis/reply-mapping.js'
import type { Send, Stage } from '../ioredis/stage.js'
import { commandsThrough, redirect, type ViewSend } from '../ioredis/views.js'
import {
  checkReadFrom,
  FROM_OPTIONS,
  type FromOptions,
  overrideReads,
  type ReadFrom,
  type ResolvedReads,
} from '../options/reads.js'
import type { Resolved } from '../options/resolved.js'
import { show } from '../options/show.js'
import type { Database } from '../session/database.js'
import type { Session } from '../session/session.js'
import type { SideConnections } from '../session/shutdown.js'
import type { After, Demand } from './choose.js'
import { ReadRouter } from './read-router.js'
import { isReadable } from './readable.js'
import { isReadableScript } from './scripts.js'

export interface ReadsParts {
  readonly client: IORedis<ReplyMapping>
  readonly redis: Adapter
  readonly session: Session
  readonly resolved: Resolved
  /** Both are `undefined` for a client without sentinels. */
  readonly connector: TopologyConnector | undefined
  readonly delivery: Delivery | undefined
  /** Defined for a client that keeps a marker. */
  readonly hiddenKeys: HiddenKeys | undefined
}

const checkWrite = (write: unknown): PromiseLike<unknown> => {
  if (typeof (write as PromiseLike<unknown> | null)?.then === 'function') return write as PromiseLike<unknown>
  throw configError(`Expected the after option of from() to be the promise returned by a command, got ${show(write)}.`)
}

/** A healthy master is connected within this time, so a normal start opens no other connection. */
const PATIENCE_MS = 250
const LOOK_INTERVAL_MS = 20

/** One command, or the commands of one pipeline, that was issued before any connection. */
interface Early {
  readonly commands: readonly Sendable[]
  readonly demand: Demand
  readonly database: Database
}

/**
 * Decides which commands of a client are reads that another node may answer: for `readFrom`, and for `from()`.
 *
 * Commands that are issued before any connection wait for the master in their order, because only a server can tell reads
 * from writes. If the master stays away, a replica tells that, and the reads move to replicas.
 */
export class ClientReads implements Stage, SideConnections {
  /** Early commands belong to the main connection until they move. */
  readonly isIdle = true
  readonly #parts: ReadsParts
  readonly #reads: ResolvedReads = { from: 'master' }
  /** A client without sentinels has one server, and no router. */
  readonly #router: ReadRouter | undefined
  readonly #sendByOption: ViewSend
  readonly #views = new Map<ReadFrom, object>()
  #early: Early[] = []
  #cancelLook: (() => void) | undefined

  constructor(parts: ReadsParts) {
    const { client, redis, session, connector, delivery, resolved } = parts
    this.#parts = parts
    if (resolved.kind === 'sentinel' && connector && delivery) {
      if (resolved.role !== 'master') {
        throw configError(
          `from() requires a connection to the master, but this client connects to a replica (role: '${resolved.role}').`,
        )
      }
      const { access } = connector
      const { reads, timing } = resolved
      this.#reads = reads
      this.#router = new ReadRouter({
        client,
        redis,
        session,
        access,
        timing,
        toMaster: this.#toMaster,
        reject: delivery.notSent,
      })
      session.shutdown.attach(this)
    }
    this.#sendByOption = this.#sendTo(this.#reads)
  }

  issue(command: Sendable, stream: unknown, next: Send): unknown {
    return command.isRouted || stream !== undefined ? next(command, stream) : this.#sendByOption(command, undefined)
  }

  /** Makes a pipeline follow `readFrom`, which takes a look at all of its commands together. */
  route(pipeline: object): object {
    return redirect(this.#parts.client, this.#sendByOption, pipeline)
  }

  /** The commands of the client, with their reads sent to `nodes`. */
  view(nodes: ReadFrom, options?: FromOptions): object {
    const from = checkReadFrom(nodes, 'the first argument of from()')
    const viewFor = (demand: Demand): object => commandsThrough(this.#parts.client, this.#sendTo(demand))
    if (options !== undefined && options !== null) return viewFor(this.#demand(from, options))
    const view = this.#views.get(from) ?? viewFor({ ...this.#reads, from })
    this.#views.set(from, view)
    return view
  }

  async end(): Promise<void> {
    this.#cancelLook?.()
    this.#cancelLook = undefined
    this.#early = []
  }

  #demand(from: ReadFrom, options: FromOptions): Demand {
    return {
      ...overrideReads(this.#reads, FROM_OPTIONS.resolve(options)),
      from,
      after: options.after === undefined ? undefined : this.#after(checkWrite(options.after)),
    }
  }

  /** The write may be anybody's: a durable one, a pool's, another client's. */
  #after(write: PromiseLike<unknown>): After {
    const acknowledged = () => {
      after.at = systemClock.now()
    }
    const after = {
      at: Number.POSITIVE_INFINITY,
      settled: Promise.resolve(write).then(acknowledged, acknowledged),
      isOnMain: this.#parts.redis.queues.inFlight.peekBack()?.command.promise === write,
    }
    return after
  }

  /** The command of a view has not passed the client's `sendCommand()` yet, which a subclass may have overridden. */
  readonly #toMaster: Send = (command, stream) => {
    const { client, redis } = this.#parts
    command.isRouted = true
    return command.isIssued ? redis.issue(command, stream) : client.sendCommand(command as never, stream as never)
  }

  #sendTo(demand: Demand): ViewSend {
    const router = this.#router
    if (router === undefined || (demand.from === 'master' && !demand.after)) return this.#toMaster
    let isReadOnly = false
    return (command, stream, pipeline) => {
      if (stream !== undefined && pipeline === undefined) return this.#toMaster(command, stream)
      // A pipeline with a write goes to the master whole: it may read what it has written.
      if (stream === undefined) isReadOnly = this.#mayLeaveMaster([command], demand, router)
      else if (pipeline && command.pipelineIndex === 0) isReadOnly = this.#mayLeaveMaster(pipeline, demand, router)
      if (isReadOnly) {
        command.pipelineIndex = undefined
        this.#hideMarkers(command)
        return router.send(command, demand)
      }
      if (stream !== undefined || !this.#mustWait(command, demand)) return this.#toMaster(command, stream)
      return router.send(command, { from: 'master', after: demand.after })
    }
  }

  #hideMarkers(command: Sendable): void {
    const { hiddenKeys } = this.#parts
    if (!hiddenKeys || specOf(command).name !== 'keys') return
    const { resolve } = command
    command.resolve = (reply) => resolve.call(command, hiddenKeys.withoutMarkers(command, reply))
  }

  get #table(): CommandTable {
    return this.#parts.connector?.watch.facts.commands ?? UNKNOWN_TABLE
  }

  /** The main connection starts a lazy client, rejects what comes after the end, and owns transactions. */
  #mayLeaveMaster(commands: readonly Sendable[], demand: Demand, router: ReadRouter): boolean {
    const { session, redis } = this.#parts
    if (!session.isOpen || !session.executesCommands || session.transactions.isUnderWay) return false
    if (redis.status === 'ready' || (redis.status !== 'wait' && this.#table !== UNKNOWN_TABLE))
      return commands.every(this.#isReadable)
    if (demand.from === 'master' || demand.after) return false
    this.#early.push({ commands, demand, database: session.database })
    if (!this.#cancelLook) this.#lookLater(router, systemClock.now() + PATIENCE_MS)
    return false
  }

  /** `undefined` while no server has said what its commands do. */
  readonly #isReadable = (command: Sendable): boolean | undefined => {
    const table = this.#table
    if (table === UNKNOWN_TABLE) return undefined
    // Only the main connection draws again if this returns a marker.
    if (this.#parts.hiddenKeys && specOf(command).name === 'randomkey') return false
    return isReadable(command, table) || isReadableScript(command, table)
  }

  /** A read that only the master can answer has to see the write of `after` all the same. */
  #mustWait(command: Sendable, { after }: Demand): boolean {
    const { session } = this.#parts
    if (after?.at !== Number.POSITIVE_INFINITY || session.isInMulti || !session.isOpen) return false
    if (this.#table === UNKNOWN_TABLE) return specOf(command).scans || !specOf(command).changesSession
    return this.#table.kindOf(command.name, command.args[0]) === 'read'
  }

  #lookLater(router: ReadRouter, patientUntil: number): void {
    const { redis, session, connector } = this.#parts
    this.#cancelLook = systemClock.after(LOOK_INTERVAL_MS, () => {
      const hasFailed = connector?.lastError !== undefined
      this.#cancelLook = undefined
      if (redis.status === 'ready' || !session.isOpen) this.#early = []
      else if (hasFailed || systemClock.now() >= patientUntil) this.#look(router, hasFailed)
      if (this.#early.length > 0) this.#lookLater(router, patientUntil)
    })
  }

  #look(router: ReadRouter, hasFailed: boolean): void {
    router.connect()
    const mayBeRead = (command: Sendable) => !command.isSettled && this.#isReadable(command) !== false
    this.#early = this.#early.filter(({ commands }) => commands.every(mayBeRead))
    if (!hasFailed && router.isMasterExpected) return
    const ready = this.#early.filter(
      ({ commands, demand }) => commands.every(this.#isReadable) && router.hasReplica(demand),
    )
    if (ready.length > 0) this.#move(ready, router)
  }

  /** Takes early reads out of the offline queue. One that a failover holds is not there yet, and stays for a later look. */
  #move(ready: readonly Early[], router: ReadRouter): void {
    const { queues } = this.#parts.redis
    const items = queues.take('queued')
    const queued = new Set(items.map(({ command }) => command))
    const moving = new Set(ready.filter(({ commands }) => commands.every((command) => queued.has(command))))
    const leaving = new Set([...moving].flatMap(({ commands }) => commands))
    const staying = items.filter(({ command }) => !leaving.has(command))
    queues.put('queued', staying)
    this.#early = this.#early.filter((early) => !moving.has(early))
    for (const { commands, demand, database } of moving) {
      for (const command of commands) {
        markWritten(command)
        command.isRouted = false
        command.pipelineIndex = undefined
        this.#hideMarkers(command)
        router.send(command, demand, database)
      }
    }
  }
}
