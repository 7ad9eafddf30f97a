import type { Clock } from '../../../../src/base/clock.js'
import type { TopologyConnector } from '../../../../src/connection/connector.js'
import { SilenceGuard } from '../../../../src/connection/silence-guard.js'
import { SecretsKeeper } from '../../../../src/credentials/secrets-keeper.js'
import { Delivery } from '../../../../src/delivery/delivery.js'
import { type DeliveryOptions, UNTRACKED } from '../../../../src/delivery/options.js'
import { Recovery } from '../../../../src/delivery/recovery.js'
import { Adapter } from '../../../../src/ioredis/adapter.js'
import type { Item, Sendable } from '../../../../src/ioredis/command.js'
import { TIMING } from '../../../../src/options/defaults.js'
import { Session } from '../../../../src/session/session.js'
import { TailRetries } from '../../../../src/unmarked/retries.js'
import type { DataNode } from '../cluster/data-node.js'
import type { Connection } from '../world/connection.js'
import type { Process } from '../world/process.js'
import type { NodeSocket } from './node-socket.js'
import { Queue } from './queue.js'
import type { Write } from './write.js'

export interface CommandsOutside {
  /** A write is put on a connection that stands. */
  issued(write: Write, node: DataNode, connection: Connection): void
  /** A node has refused it: it was not executed. */
  refused(write: Write): void
  /** Its status has changed, and the client has done what it does then. */
  entered(status: string): void
}

/**
 * ioredis' way with connections and commands: its states, its queues, what it sends again, and when. Its fields are named
 * as they are there.
 */
export class Commands {
  readonly #process: Process
  readonly #outside: CommandsOutside
  connector!: TopologyConnector
  session!: Session
  delivery!: Delivery
  #recovery!: Recovery
  status = 'wait'
  readonly options = {
    autoResendUnfulfilledCommands: true,
    enableOfflineQueue: true,
    maxRetriesPerRequest: 20,
    retryStrategy: (times: number) => Math.min(times * 50, 2000),
    sentinelRetryStrategy: (times: number) => Math.min(times * 10, 1000),
  }
  readonly condition = { select: 0, handshake: false }
  manuallyClosing = false
  reconnectTimeout: (() => void) | null = null
  retryAttempts = 0
  stream: NodeSocket | undefined
  commandQueue: Queue = new Queue()
  offlineQueue: Queue = new Queue()
  prevCommandQueue: Queue | undefined
  readonly adapter: Adapter = new Adapter(this, (command) => this.send(command))

  constructor(process: Process, outside: CommandsOutside) {
    this.#process = process
    this.#outside = outside
  }

  /** What the constructor of `Redis` does with `lazyConnect`. `clock` is that of delivery. */
  start(
    connector: TopologyConnector,
    { failover, resend }: Pick<DeliveryOptions, 'failover' | 'resend'>,
    clock: Clock,
  ): void {
    const redis = this.adapter
    const timing = TIMING.resolve(undefined)
    const { facts } = connector.watch
    const restored = { scripts: facts.scripts, secrets: new SecretsKeeper(() => ({})) }
    const session = new Session({ redis, clock, commands: () => facts.commands, restored })
    const reading = { isRecent: true, unreadMs: 0, whenRecent: (done: () => void) => done() }
    const options = {
      redis,
      session,
      connector,
      policy: UNTRACKED,
      failover,
      resend,
      clock,
      reading,
      waitedMs: () => 0,
    }
    this.connector = connector
    this.session = session
    this.delivery = new Delivery(options, (parts) => new TailRetries(parts))
    this.#recovery = new Recovery(redis, connector, this.delivery, timing, this.#process.clock)
    const guard = new SilenceGuard({ redis, connector, timing, clock: this.#process.clock, ping: () => false })
    redis.use([session, guard, this.delivery, this.#recovery])
  }

  async connect(): Promise<void> {
    this.reconnectTimeout?.()
    this.reconnectTimeout = null
    this.#recovery.connecting()
    this.#enter('connecting')
    const stream = (await this.connector.connect()) as unknown as NodeSocket
    if (stream.destroyed) {
      this.#closed()
      return
    }
    this.stream = stream
    stream.once('close', () => this.#closed())
    this.#enter('connect')
    this.commandQueue = new Queue()
    const { connection } = stream
    connection.toServer(() => connection.toClient(() => this.#ready(stream)))
  }

  /** For good. */
  disconnect(): void {
    this.manuallyClosing = true
    this.reconnectTimeout?.()
    this.reconnectTimeout = null
    if (this.status === 'reconnecting' || this.status === 'wait') this.#end()
    else this.connector.disconnect()
  }

  setStatus(status: string): void {
    this.status = status
  }

  emit(): void {}

  silentEmit(): void {}

  handleReconnection(error: Error, { command }: Item): void {
    command.reject(error)
  }

  flushOfflineQueue(): void {
    const { offlineQueue } = this
    this.offlineQueue = new Queue()
    for (let item = offlineQueue.shift(); item; item = offlineQueue.shift()) this.sendCommand(item.command)
  }

  flushQueue(error: Error, { offlineQueue = true, commandQueue = true } = {}): void {
    const flushed = [
      ...(offlineQueue ? this.adapter.queues.take('queued') : []),
      ...(commandQueue ? this.adapter.queues.take('in-flight') : []),
    ]
    for (const { command } of flushed) command.reject(error)
  }

  /** ioredis' own sendCommand. */
  send(command: Sendable): void {
    const { stream } = this
    if (this.status !== 'ready' || stream === undefined || stream.destroyed) {
      this.offlineQueue.push({ command })
      return
    }
    const { node, connection } = stream
    const write = command as Write
    this.commandQueue.push({ command })
    // Ended by the server, which the client has not heard yet: what it writes now reaches nobody.
    if (!connection.isOpen) return
    this.#outside.issued(write, node, connection)
    connection.toServer(() =>
      node.write(write.id, (refusal) => {
        connection.toClient(() => this.#answered(stream, refusal))
      }),
    )
  }

  /** As `Redis` overrides it. */
  sendCommand(command: Sendable): void {
    this.adapter.sendCommand(command)
  }

  /** PING: its answer comes behind those to all that was sent before. */
  ping(): Promise<void> {
    const { connection } = this.stream ?? {}
    return new Promise((resolve) => connection?.toServer(() => connection.toClient(resolve)))
  }

  /** Whether it is in whichever of the queues. */
  has(write: Write): boolean {
    return [this.commandQueue, this.offlineQueue, this.prevCommandQueue].some((queue) => queue?.has(write))
  }

  /** What the client does at each of them is done when `setStatus` returns. */
  #enter(status: string): void {
    this.setStatus(status)
    this.#outside.entered(status)
  }

  #end(): void {
    this.manuallyClosing = false
    this.#enter('end')
    this.flushQueue(new Error('Connection is closed.'))
  }

  #ready(stream: NodeSocket): void {
    if (this.stream !== stream || stream.destroyed) return
    this.#enter('ready')
    this.retryAttempts = 0
    const { prevCommandQueue } = this
    this.prevCommandQueue = undefined
    for (let item = prevCommandQueue?.shift(); item; item = prevCommandQueue?.shift()) this.sendCommand(item.command)
    this.flushOfflineQueue()
  }

  #closed(): void {
    const wasReady = this.status === 'ready'
    this.#enter('close')
    if (wasReady && this.commandQueue.length > 0) this.prevCommandQueue = this.commandQueue
    if (this.manuallyClosing) {
      this.#end()
      return
    }
    const { retryStrategy, maxRetriesPerRequest } = this.options
    const delay = retryStrategy(++this.retryAttempts)
    this.#enter('reconnecting')
    this.reconnectTimeout = this.#process.clock.after(delay, () => {
      this.reconnectTimeout = null
      void this.connect()
    })
    if (this.retryAttempts % (maxRetriesPerRequest + 1) === 0)
      this.flushQueue(new Error(`Reached the max retries per request limit (which is ${maxRetriesPerRequest}).`))
  }

  #answered(stream: NodeSocket, refusal: string | undefined): void {
    if (this.stream !== stream) return
    stream.bytesRead++
    const write = this.commandQueue.peekFront()?.command as Write | undefined
    if (write && refusal !== undefined) this.#outside.refused(write)
    this.adapter.conclude(refusal === undefined ? 'OK' : new Error(refusal))
  }
}
