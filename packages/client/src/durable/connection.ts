import type { Redis as IORedis } from 'ioredis'
import type { Clock } from '../base/clock.js'
import { TopologyConnector } from '../connection/connector.js'
import type { CloseOptions } from '../connection/goodbye.js'
import { serverOf } from '../connection/server-identity.js'
import { logOnAnew } from '../credentials/log-on.js'
import { internals } from '../ioredis/internals.js'
import type { Options } from '../options/types.js'
import type { Topology } from '../topology/topology.js'
import { type Demand, ReplicaCounter } from './count-replicas.js'
import type { WaitResult } from './verdict.js'

/** What this package adds to an ioredis client, as far as it is used here. */
export interface Client extends Omit<IORedis, 'duplicate'> {
  readonly topology: Topology
  close(options: CloseOptions): Promise<void>
  duplicate(override: Options): Client
}

/** How long the reply to WAIT may take beyond its own timeout. */
const GRACE_MS = 1000

const OWN_COMMANDS: ReadonlySet<string> = new Set(['hello', 'publish', 'wait', 'info', 'select'])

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
  readonly client: Client
  readonly #parent: Client
  readonly #clock: Clock
  readonly #counter: ReplicaCounter
  #next = new Map<string, Round>()
  #isWaiting = false
  #database = 0

  constructor(parent: Client, clock: Clock) {
    this.#parent = parent
    this.#clock = clock
    this.#counter = new ReplicaCounter(clock)
    const { username, password, connectionName } = parent.options
    this.client = parent.duplicate({
      lazyConnect: false,
      // The first WAIT is issued while this connection is being opened, although its parent is ready.
      enableOfflineQueue: true,
      enableAutoPipelining: false,
      readFrom: 'master',
      cache: false,
      db: this.#database,
      ...(connectionName ? { connectionName } : {}),
    })
    Object.assign(this.client.options, { username, password })
    this.client.on('error', (error) => parent.silentEmit('error', error))
    this.client.on('rejected', (error: unknown, name: string) => {
      if (!OWN_COMMANDS.has(name)) parent.emit('rejected', error, name)
    })
  }

  /** Joins the next WAIT for this demand. */
  wait(demand: Demand): Promise<WaitResult> {
    const key = `${demand.replicas} ${demand.timeoutMs}`
    let round = this.#next.get(key)
    if (!round) {
      round = { demand, ...Promise.withResolvers<WaitResult>() }
      if (this.#next.size === 0 && !this.#isWaiting) process.nextTick(() => void this.#sendRounds())
      this.#next.set(key, round)
    }
    return round.promise
  }

  /** Makes this connection ready for a write that the main connection cannot take. `name` may be a defined script. */
  prepare(name: string, database: number): void {
    const { client } = this
    this.#followCredentials()
    if (database !== this.#database) client.select(database).catch(() => {})
    this.#database = database
    const scriptOf = ({ scriptsSet }: Client) => (scriptsSet as Record<string, unknown>)[name]
    if (scriptOf(this.#parent) === scriptOf(client)) return
    const methods = this.#parent as unknown as Record<string, unknown>
    Object.assign(client.scriptsSet, { [name]: scriptOf(this.#parent) })
    Object.assign(client, { [name]: methods[name], [`${name}Buffer`]: methods[`${name}Buffer`] })
  }

  #followCredentials(): void {
    const { username, password } = this.#parent.options
    const { options, status } = this.client
    if (options.username === username && options.password === password) return
    Object.assign(options, { username, password })
    if (status === 'ready') logOnAnew(this.client).catch((error) => this.#parent.silentEmit('error', error))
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
    const { client } = this
    const ms = demand.timeoutMs + GRACE_MS
    const socket = client.status === 'ready' ? client.stream : undefined
    const failed = (cause: unknown) => {
      const isConnectionLost = client.status !== 'ready' || (socket !== undefined && socket !== client.stream)
      resolve({ type: 'failed', cause, isConnectionLost })
    }
    const cancel = this.#clock.after(ms, () => failed(new Error(`no reply to WAIT within ${ms} ms`)))
    this.#counter.count(client, demand).then((replicas) => {
      resolve(
        isReplaced(client) ? { type: 'replaced' } : { type: 'counted', replicas, server: serverOf(client.stream) },
      )
    }, failed)
    await promise
    cancel()
  }
}

/** A connection to a replaced master stays open until it has answered what it was sent. */
const isReplaced = (client: Client): boolean => {
  const { connector } = internals(client)
  return connector instanceof TopologyConnector && connector.leadsTo === 'wrong'
}
