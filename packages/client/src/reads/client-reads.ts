import type { Redis as IORedis } from 'ioredis'
import { systemClock } from '../base/clock.js'
import { configError } from '../base/errors.js'
import { UNKNOWN_TABLE } from '../commands/command-table.js'
import { commandIs } from '../commands/traits.js'
import { TopologyConnector } from '../connection/connector.js'
import type { Delivery } from '../delivery/delivery.js'
import { type Commands, commandsThrough, redirect, type Send } from '../delivery/with.js'
import { internals, type Sendable } from '../ioredis/internals.js'
import type { ReplyMapping } from '../ioredis/reply-mapping.js'
import { checkReadFrom, FROM_OPTIONS, type FromOptions, type ReadFrom, type ResolvedReads } from '../options/reads.js'
import type { Resolved } from '../options/resolved.js'
import { show } from '../options/show.js'
import { changesSession, type Session } from '../session/session.js'
import type { MasterFacts } from '../topology/master-facts.js'
import type { After, Demand } from './choose.js'
import { EarlyReads } from './early-reads.js'
import { ReadRouter } from './read-router.js'
import { isReadable } from './readable.js'
import { isReadableScript } from './scripts.js'

const isScan = commandIs('scans')

const checkWrite = (write: unknown): PromiseLike<unknown> => {
  if (typeof (write as PromiseLike<unknown> | null)?.then === 'function') return write as PromiseLike<unknown>
  throw configError(`Expected the after option of from() to be the promise returned by a command, got ${show(write)}.`)
}

/** What it takes to choose a node: a client without sentinels has one server, and none of this. */
interface Routing {
  readonly router: ReadRouter
  readonly early: EarlyReads
  readonly delivery: Delivery
  readonly facts: MasterFacts
}

/** Decides which commands of a client are reads that another node may answer: for `readFrom`, and for `from()`. */
export class ClientReads<M extends ReplyMapping> {
  readonly #client: IORedis<M>
  readonly #session: Session
  readonly #reads: ResolvedReads
  readonly #toMaster: Send
  readonly #routing: Routing | undefined
  readonly #views = new Map<ReadFrom, Commands<M>>()

  constructor(client: IORedis<M>, session: Session, delivery: Delivery | undefined, resolved: Resolved) {
    const { sendCommand } = client
    this.#client = client
    this.#session = session
    this.#toMaster = (command, stream) => {
      // ioredis replays its queues through sendCommand(), which `readFrom` has replaced.
      command.isRouted = true
      return Reflect.apply(sendCommand, client, [command, stream])
    }
    const { connector } = internals(client)
    if (resolved.kind === 'plain' || !delivery || !(connector instanceof TopologyConnector)) {
      this.#reads = { from: 'master' }
      return
    }
    if (resolved.role !== 'master') {
      throw configError(
        `from() requires a connection to the master, but this client connects to a replica (role: '${resolved.role}').`,
      )
    }
    this.#reads = resolved.reads
    const router = new ReadRouter({
      client: client as IORedis,
      session,
      access: connector.access,
      timing: resolved.timing,
      toMaster: (command) => this.#toMaster(command, undefined),
      reject: delivery.notSent,
    })
    const { facts } = connector.watch
    const early = new EarlyReads({
      redis: internals(client),
      session,
      ledger: delivery.ledger,
      router,
      clock: systemClock,
      hasFailed: () => connector.lastError !== undefined,
      isReadable: (command) => this.#isReadable(command, facts),
    })
    this.#routing = { router, early, delivery, facts }
    if (this.#reads.from !== 'master') this.#redirectAll(this.#sendTo(this.#routing, this.#reads))
  }

  /** The commands of the client, with their reads sent to `nodes`. */
  from(nodes: ReadFrom, options?: FromOptions): Commands<M> {
    const from = checkReadFrom(nodes, 'the first argument of from()')
    if (options !== undefined) return this.#view(this.#demand(from, options))
    const view = this.#views.get(from) ?? this.#view({ ...this.#reads, from })
    this.#views.set(from, view)
    return view
  }

  #demand(from: ReadFrom, options: FromOptions): Demand {
    const { maxLagMs, maxLagBytes, zone } = FROM_OPTIONS.resolve(options)
    return {
      from,
      maxLagMs: maxLagMs ?? this.#reads.maxLagMs,
      maxLagBytes: maxLagBytes ?? this.#reads.maxLagBytes,
      zone: zone ?? this.#reads.zone,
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
      isOnMain: internals(this.#client).commandQueue.peekBack()?.command.promise === write,
    }
    return after
  }

  #view(demand: Demand): Commands<M> {
    const routing = demand.from !== 'master' || demand.after ? this.#routing : undefined
    return commandsThrough(this.#client, routing ? this.#sendTo(routing, demand) : this.#toMaster)
  }

  #redirectAll(send: Send): void {
    const client = this.#client
    const { pipeline } = client
    Object.assign(client, {
      sendCommand: send,
      pipeline: (...args: Parameters<typeof pipeline>) => redirect(client, send, pipeline.apply(client, args)),
    })
  }

  #sendTo(routing: Routing, demand: Demand): Send {
    let isReadOnly = false
    return (command, stream, pipeline) => {
      if (command.isRouted || (stream !== undefined && pipeline === undefined)) return this.#toMaster(command, stream)
      // A pipeline with a write goes to the master whole: it may read what it has written.
      if (stream === undefined) isReadOnly = this.#mayLeaveMaster([command], demand, routing)
      else if (pipeline && command.pipelineIndex === 0) isReadOnly = this.#mayLeaveMaster(pipeline, demand, routing)
      if (isReadOnly) {
        command.pipelineIndex = undefined
        return routing.router.send(command, demand)
      }
      if (stream !== undefined || !this.#mustWait(command, demand, routing)) return this.#toMaster(command, stream)
      return routing.router.send(command, { from: 'master', after: demand.after })
    }
  }

  /** The main connection starts a lazy client, rejects what comes after the end, and owns transactions. */
  #mayLeaveMaster(commands: readonly Sendable[], demand: Demand, { delivery, facts, early }: Routing): boolean {
    const session = this.#session
    const { status, condition } = internals(this.#client)
    if (!session.isOpen || session.isInMulti || delivery.transactions.isUnderWay) return false
    if (condition?.subscriber && condition.protocol !== 3) return false
    if (status === 'ready' || (status !== 'wait' && facts.commands !== UNKNOWN_TABLE))
      return commands.every((command) => this.#isReadable(command, facts))
    if (demand.from !== 'master' && !demand.after) early.add(commands, demand)
    return false
  }

  /** `undefined` while no server has said what its commands do. */
  #isReadable(command: Sendable, { commands }: MasterFacts): boolean | undefined {
    if (commands === UNKNOWN_TABLE) return undefined
    return isReadable(command, commands) || isReadableScript(command, this.#client as IORedis, commands)
  }

  /** A read that only the master can answer has to see the write of `after` all the same. */
  #mustWait({ name, args }: Sendable, { after }: Demand, { facts: { commands } }: Routing): boolean {
    if (after?.at !== Number.POSITIVE_INFINITY || this.#session.isInMulti || !this.#session.isOpen) return false
    if (commands === UNKNOWN_TABLE) return isScan(name) || !changesSession(name)
    return commands.kindOf(name, args[0]) === 'read'
  }
}
