import type { Redis as IORedis } from 'ioredis'
import { sameAddress } from '../base/address.js'
import { type Clock, systemClock } from '../base/clock.js'
import { blockingMs } from '../commands/blocking.js'
import { TopologyConnector } from '../connection/connector.js'
import { serverOf } from '../connection/server-identity.js'
import { connectionClosed } from '../delivery/errors.js'
import { commandsThrough } from '../delivery/with.js'
import type { Method } from '../ioredis/command-view.js'
import { internals } from '../ioredis/internals.js'
import type { WritesLostEvent } from '../loss/report.js'
import type { ReplicaCount } from '../options/once.js'
import type { Options } from '../options/types.js'
import type { Session } from '../session/session.js'
import type { SideConnections } from '../session/shutdown.js'
import { type Client, WaitConnection } from './connection.js'
import type { Demand } from './count-replicas.js'
import { notReached } from './errors.js'
import { OffsetProbe } from './offset-probe.js'
import { RequiredReplicas } from './required-replicas.js'
import { type ExecutedWrite, judge, type WaitResult } from './verdict.js'

/** A WAIT that fails, or is cut short by a failover, is sent again, but not for ever. */
const MAX_WAITS = 3

/** A durable write does not queue behind a command that may block for this long. */
const LONG_BLOCK_MS = 1000

const call = (commands: object, name: string, args: readonly unknown[]): Promise<unknown> =>
  Reflect.apply(Reflect.get(commands, name) as Method, commands, args) as Promise<unknown>

/**
 * The durable writes of one client. A write goes on the main connection, in order with all other commands and in the
 * state of the session. Once it is answered, a second connection waits for the replicas.
 */
export class DurableWrites implements SideConnections {
  readonly parent: Client
  readonly required: RequiredReplicas
  /** Gets the reports about the writes that the second connection has sent. */
  onWritesLost: ((event: WritesLostEvent) => void) | undefined
  /** Called when a write on the second connection has ended. The client's cache has not seen that write. */
  onDiverted: (() => void) | undefined
  readonly #session: Session
  readonly #clock: Clock
  /** The commands of the main connection, whatever `readFrom` says. */
  readonly #main: object
  #connection: WaitConnection | undefined
  /** The probe that follows the writes of this tick. */
  #probe: OffsetProbe | undefined
  #backupProbe: OffsetProbe | undefined
  #pending = 0
  /** Writes on the second connection that are unanswered; later ones follow them there, to stay in order. */
  #diverted = 0

  constructor(parent: object, session: Session, clock: Clock = systemClock) {
    this.parent = parent as Client
    this.#session = session
    this.#clock = clock
    const { connector } = internals(parent)
    this.required = new RequiredReplicas(connector instanceof TopologyConnector ? connector.watch : undefined, clock)
    this.#main = commandsThrough(parent as IORedis, (command) => {
      command.isRouted = true
      return internals(parent).sendCommand(command)
    })
    session.shutdown.attach(this)
  }

  get isIdle(): boolean {
    return this.#pending === 0
  }

  beforeQuit(): void {
    this.#sendProbe()
  }

  async end(): Promise<void> {
    const connection = this.#connection
    this.#connection = undefined
    await connection?.client.close({ drainMs: 0 })
  }

  /** Calls a method of the client, and resolves with its reply once enough replicas hold the state that it describes. */
  async execute(
    name: string,
    args: readonly unknown[],
    demand: { readonly replicas: ReplicaCount; readonly timeoutMs: number },
  ): Promise<unknown> {
    this.#pending++
    try {
      // The second connection is opened while the write is under way.
      const isDiverted = this.#session.isOpen && this.#connect() && this.#isMainOccupied
      const { client } = isDiverted ? (this.#connection as WaitConnection) : { client: this.parent }
      const write = isDiverted ? this.#divert(name, args) : call(this.#main, name, args)
      const probe = isDiverted ? undefined : this.#joinProbe()
      const reply = await write
      // The replicas are known only once there is a master.
      const replicas = this.required.for(demand.replicas)
      const { durable }: Options = this.parent.options
      const isConfirmed = durable && this.required.for(durable.replicas) >= replicas
      if (!isConfirmed) await this.#confirm(client, probe, { ...demand, replicas })
      return reply
    } finally {
      this.#pending--
    }
  }

  /** Whether the main connection would only queue the write in MULTI, reject it, or block it for long. */
  get #isMainOccupied(): boolean {
    const { condition, commandQueue } = internals(this.parent)
    if (this.#diverted > 0 || this.#session.isInMulti) return true
    if (condition?.subscriber && condition.protocol !== 3) return true
    const only = commandQueue.length === 1 ? commandQueue.peekFront() : undefined
    return only !== undefined && blockingMs(only.command) >= LONG_BLOCK_MS
  }

  async #divert(name: string, args: readonly unknown[]): Promise<unknown> {
    const { database } = this.#session
    const connection = this.#connection as WaitConnection
    this.#diverted++
    try {
      await database.known
      connection.prepare(name.replace(/Buffer$/, ''), database.index ?? 0)
      return await call(connection.client, name, args)
    } finally {
      this.#diverted--
      this.onDiverted?.()
    }
  }

  #connect(): WaitConnection | undefined {
    if (this.#session.shutdown.state === 'closed') return undefined
    if (!this.#connection || this.#connection.client.status === 'end') {
      this.#connection = new WaitConnection(this.parent, this.#clock)
      this.#connection.client.on('writes-lost', (event: WritesLostEvent) => this.onWritesLost?.(event))
    }
    return this.#connection
  }

  #joinProbe(): OffsetProbe {
    if (!this.#probe) process.nextTick(() => this.#sendProbe())
    this.#probe ??= new OffsetProbe()
    return this.#probe
  }

  /** A probe on the second connection, behind the writes that were answered in this tick. */
  #joinBackupProbe(): OffsetProbe {
    if (this.#backupProbe) return this.#backupProbe
    const probe = new OffsetProbe()
    this.#backupProbe = probe
    process.nextTick(() => {
      this.#backupProbe = undefined
      if (this.#connection) probe.send(this.#connection.client)
    })
    return probe
  }

  #sendProbe(): void {
    const probe = this.#probe
    this.#probe = undefined
    if (this.#session.isOpen && !this.#session.isInMulti) probe?.send(this.parent)
  }

  async #confirm(client: Client, probe: OffsetProbe | undefined, demand: Demand): Promise<void> {
    const { replicas, timeoutMs } = demand
    const socket = client.stream
    const server = serverOf(socket)
    // The probe on the main connection may have been left out, or held by the fence.
    const backup = !probe?.wasSent || this.#isFailingOver({ server }) ? this.#joinBackupProbe() : undefined
    const points = [probe?.after(socket), backup?.after(socket)]
    const point = () => points[0]?.() ?? points[1]?.()
    const verdictOn = (result: WaitResult, asked: number) => {
      const write: ExecutedWrite = { server, point, isConnectionIntact: !socket.destroyed || !this.#session.isOpen }
      return judge(write, result, asked, this.#isFailingOver(write))
    }
    for (let waits = 1; ; waits++) {
      const result = await this.#wait(demand)
      // WAIT 0 answers at once. It shows whether a new master has the write, and whether a lost connection was a failover.
      const isInDoubt = result.type === 'replaced' || (result.type === 'failed' && result.isConnectionLost)
      const check = isInDoubt ? verdictOn(await this.#wait({ replicas: 0, timeoutMs }), 0) : undefined
      const verdict = check?.type === 'unknown' ? check : verdictOn(result, replicas)
      if (verdict.type === 'reached') return
      if (verdict.type === 'missed') throw notReached(replicas, timeoutMs, verdict.replicas)
      const isHopeless = verdict.type === 'unknown' || waits === MAX_WAITS
      if (isHopeless) throw notReached(replicas, timeoutMs, undefined, verdict.cause)
    }
  }

  #wait(demand: Demand): Promise<WaitResult> {
    const closed = (): WaitResult => ({ type: 'failed', cause: connectionClosed(), isConnectionLost: true })
    return this.#connect()?.wait(demand) ?? Promise.resolve(closed())
  }

  /** Whether the master that executed a write is being replaced, or has been. */
  #isFailingOver({ server }: Pick<ExecutedWrite, 'server'>): boolean {
    const { connector } = internals(this.parent)
    if (!(connector instanceof TopologyConnector)) return false
    return connector.watch.isFenced || !sameAddress(connector.watch.master, server?.address)
  }
}
