import type { Redis as IORedis } from 'ioredis'
import { type Clock, nextTick } from '../base/clock.js'
import type { TopologyConnector } from '../connection/connector.js'
import { closeClient } from '../connection/goodbye.js'
import type { Authentication } from '../credentials/authentication.js'
import type { Delivery } from '../delivery/delivery.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { ReplyMapping } from '../ioredis/reply-mapping.js'
import { borrowScript, commandsThrough } from '../ioredis/views.js'
import type { WritesLostEvent } from '../loss/report.js'
import type { Options } from '../options/types.js'
import { serverOf } from '../server/description.js'
import type { Session } from '../session/session.js'
import type { Topology } from '../topology/topology.js'
import type { ReplicaCounter } from './replica-counter.js'
import type { WaitResult } from './verdict.js'
import { type Demand, Waiter } from './waiter.js'

/** A client, as far as it is used here. */
export interface Connection {
  readonly client: IORedis<ReplyMapping>
  readonly redis: Adapter
  readonly session: Session
  readonly authentication: Authentication
  readonly connector: TopologyConnector | undefined
  readonly delivery?: Delivery | undefined
  readonly topology: Topology
}

export interface DurableParts {
  readonly parent: Connection
  readonly duplicate: (override: Options) => Connection
  /** Gets the reports about the writes that the second connection has sent. */
  readonly onWritesLost: (event: WritesLostEvent) => void
}

/** How long the reply to WAIT may take beyond its own timeout. */
const GRACE_MS = 1000

interface Round extends PromiseWithResolvers<WaitResult> {
  readonly demand: Demand
}

/**
 * A second connection to the master for WAIT, which blocks its connection: no other command is to wait behind it.
 *
 * One WAIT at a time speaks for all writes that were answered before it, and later writes share the next one. So a
 * replica that is down costs a write at most two timeouts, however many writes are under way.
 */
export class WaitConnection {
  readonly connection: Connection
  /** The commands for the application's writes that the main connection cannot take. */
  readonly commands: object
  readonly #parent: Connection
  readonly #clock: Clock
  readonly #waiter: Waiter
  #next = new Map<string, Round>()
  #isWaiting = false
  #database = 0

  constructor({ parent, duplicate, onWritesLost }: DurableParts, counter: ReplicaCounter, clock: Clock) {
    this.#parent = parent
    this.#clock = clock
    this.#waiter = new Waiter(counter, clock)
    const { username, password, connectionName } = parent.redis.options
    this.connection = duplicate({
      lazyConnect: false,
      // The first WAIT is issued while this connection is being opened, although its parent is ready.
      enableOfflineQueue: true,
      enableAutoPipelining: false,
      readFrom: 'master',
      cache: false,
      db: this.#database,
      ...(connectionName ? { connectionName } : {}),
    })
    const { client, redis } = this.connection
    redis.becomeSideConnection()
    this.commands = commandsThrough(client, (command) => redis.issue(command))
    Object.assign(client.options, { username, password })
    client.on('error', (error) => parent.redis.emitError(error))
    client.on('rejected', (error: unknown, name: string) => parent.redis.emit('rejected', error, name))
    client.on('writes-lost', onWritesLost)
  }

  close(): Promise<void> {
    return closeClient(this.connection.client, this.connection.redis, 0, this.#clock)
  }

  /** Joins the next WAIT for this demand. */
  wait(demand: Demand): Promise<WaitResult> {
    const key = `${demand.replicas} ${demand.timeoutMs}`
    let round = this.#next.get(key)
    if (!round) {
      round = { demand, ...Promise.withResolvers<WaitResult>() }
      if (this.#next.size === 0 && !this.#isWaiting) nextTick(() => void this.#sendRounds())
      this.#next.set(key, round)
    }
    return round.promise
  }

  /** Makes this connection ready for a write that the main connection cannot take. `name` may be a defined script. */
  prepare(name: string, database: number): void {
    const { client } = this.connection
    this.#followCredentials()
    if (database !== this.#database) client.select(database).catch(() => {})
    this.#database = database
    borrowScript(client, this.#parent.client, name)
  }

  #followCredentials(): void {
    const { username, password } = this.#parent.redis.options
    const { redis, authentication } = this.connection
    if (redis.options.username === username && redis.options.password === password) return
    Object.assign(redis.options, { username, password })
    if (redis.status === 'ready') authentication.update().catch((error) => this.#parent.redis.emitError(error))
  }

  async #sendRounds(): Promise<void> {
    this.#isWaiting = true
    while (this.#next.size > 0) {
      const rounds = [...this.#next.values()]
      this.#next = new Map()
      this.#followCredentials()
      await Promise.all(rounds.map((round) => this.#send(round)))
    }
    this.#isWaiting = false
  }

  async #send({ demand, resolve, promise }: Round): Promise<void> {
    const { redis, connector } = this.connection
    const ms = demand.timeoutMs + (connector?.watch.withLatency(GRACE_MS) ?? GRACE_MS)
    const socket = redis.status === 'ready' ? redis.socket : undefined
    const failed = (cause: unknown) => {
      const isConnectionLost = redis.status !== 'ready' || (socket !== undefined && socket !== redis.socket)
      resolve({ type: 'failed', cause, isConnectionLost })
    }
    const cancel = this.#clock.after(ms, () => failed(new Error(`no reply to WAIT within ${ms} ms`)))
    this.#waiter.wait(redis, demand).then((count) => {
      // A connection to a replaced master stays open until it has answered what it was sent.
      const isReplaced = connector?.leadsTo === 'wrong'
      resolve(isReplaced ? { type: 'replaced' } : { type: 'counted', count, server: serverOf(redis.socket) })
    }, failed)
    await promise
    cancel()
  }
}
