import type { Redis as IORedis } from 'ioredis'
import type { Clock } from '../../base/clock.js'
import type { TopologyConnector } from '../../connection/connector.js'
import { closeClient } from '../../connection/goodbye.js'
import type { Authentication } from '../../credentials/authentication.js'
import type { Delivery } from '../../delivery/delivery.js'
import { markUnsent, markWritten } from '../../delivery/history.js'
import type { Adapter } from '../../ioredis/adapter.js'
import type { Sendable } from '../../ioredis/command.js'
import type { ReplyMapping } from '../../ioredis/reply-mapping.js'
import { borrowScript, commandsThrough } from '../../ioredis/views.js'
import type { WritesLostEvent } from '../../loss/report.js'
import type { ReplicaCount } from '../../options/once.js'
import type { Options } from '../../options/types.js'
import type { ReplicaCounter } from '../../replication/replica-counter.js'
import type { Database } from '../../session/database.js'
import type { Session } from '../../session/session.js'
import type { Topology } from '../../topology/topology.js'
import type { WriteTracker } from '../../writes/tracker.js'
import type { ExactlyOnce } from '../exactly-once.js'
import type { WaitResult } from './verdict.js'
import { Waiter } from './waiter.js'

/** A client, as far as it is used here. */
export interface Connection {
  readonly client: IORedis<ReplyMapping>
  readonly redis: Adapter
  readonly session: Session
  readonly authentication: Authentication
  readonly connector: TopologyConnector | undefined
  readonly delivery?: Delivery | undefined
  readonly once?: ExactlyOnce | undefined
  readonly writes?: WriteTracker | undefined
  readonly topology: Topology
}

export interface DurableParts {
  readonly parent: Connection
  readonly isStandalone: boolean
  readonly duplicate: (override: Options) => Connection
  /** Gets the reports about the writes that the second connection has sent. */
  readonly onWritesLost: (event: WritesLostEvent) => void
}

/**
 * A second connection to the master for WAIT, which blocks its connection: no other command is to wait behind it. That
 * includes a WAIT for fewer replicas, so each count of replicas has a connection of its own.
 */
export class WaitConnection {
  readonly connection: Connection
  readonly #parent: Connection
  readonly #clock: Clock
  readonly #waiter: Waiter
  #database = 0

  constructor(
    { parent, duplicate, onWritesLost }: DurableParts,
    counter: ReplicaCounter,
    replicas: ReplicaCount,
    clock: Clock,
  ) {
    this.#parent = parent
    this.#clock = clock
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
    this.#waiter = new Waiter({ ...this.connection, waits: parent.delivery?.waits, counter, replicas, clock })
    redis.becomeSideConnection()
    Object.assign(client.options, { username, password })
    client.on('error', (error) => parent.redis.emitError(error))
    client.on('rejected', (error: unknown, name: string) => parent.redis.emit('rejected', error, name))
    client.on('writes-lost', onWritesLost)
  }

  close(): Promise<void> {
    return closeClient(this.connection.client, this.connection.redis, 0, this.#clock)
  }

  /** See {@link Waiter.wait}. */
  wait(timeoutMs: number, limitMs: number): Promise<WaitResult> {
    this.#followCredentials()
    return this.#waiter.wait(timeoutMs, limitMs)
  }

  /**
   * The commands for a write that the main connection cannot take. `name` may be a defined script. The command is built during
   * the call, because the caller may change its arguments afterwards, and is issued once its database is known.
   */
  commandsFor(name: string, database: Database, prepare: (command: Sendable) => void): object {
    const { client } = this.connection
    borrowScript(client, this.#parent.client, name)
    return commandsThrough(client, (command) => {
      prepare(command)
      markUnsent(command, undefined)
      database.known.then(() => this.#issue(command, database.expected)).catch((error) => command.reject(error))
      return command.promise
    })
  }

  #issue(command: Sendable, database: number): void {
    if (command.isSettled) return
    const { client, redis } = this.connection
    this.#followCredentials()
    if (database !== this.#database) client.select(database).catch(() => {})
    this.#database = database
    markWritten(command)
    redis.issue(command)
  }

  #followCredentials(): void {
    const { username, password } = this.#parent.redis.options
    const { redis, authentication } = this.connection
    if (redis.options.username === username && redis.options.password === password) return
    Object.assign(redis.options, { username, password })
    if (redis.status === 'ready') authentication.update().catch((error) => this.#parent.redis.emitError(error))
  }
}
