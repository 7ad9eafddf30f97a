import type { Redis as IORedis } from 'ioredis'
import { type Clock, systemClock } from '../base/clock.js'
import { sleep } from '../base/sleep.js'
import { TopologyConnector } from '../connection/connector.js'
import type { CloseOptions } from '../connection/goodbye.js'
import { connectionClosed } from '../delivery/recovery.js'
import { withoutCommandTimeout } from '../ioredis/command-timeout.js'
import { selectedDb } from '../ioredis/database.js'
import { internals } from '../ioredis/internals.js'
import type { Options } from '../options/types.js'
import type { Topology } from '../topology/topology.js'
import { notReached } from './errors.js'
import { type Arrival, judge, type WaitAnswer } from './verdict.js'

/** What this package adds to an ioredis client, as far as it is used here. */
interface Client extends Omit<IORedis, 'duplicate'> {
  readonly topology: Topology
  close(options: CloseOptions): Promise<void>
  duplicate(override: Options): Client
}

/** How many replicas, and how long they may take. */
export interface Demand {
  readonly replicas: number
  readonly timeoutMs: number
}

/** What the answer to a WAIT may take beyond its own limit. */
const GRACE_MS = 1000

/** A WAIT that was overtaken, or failed, is sent again on a connection that still stands; not for ever. */
const MOST_WAITS = 3

interface Wait {
  readonly demand: Demand
  readonly held: Promise<WaitAnswer>
  readonly settle: (held: WaitAnswer) => void
}

/**
 * The connection of a client's durable writes. It is theirs alone, because a WAIT blocks its connection: nobody else
 * is to wait behind it.
 *
 * Writes leave as they come. One WAIT at a time goes out behind them and speaks for all; those that come meanwhile
 * have the next one. So a replica that is down costs a write at most two limits, however many are under way.
 */
export class DurableConnection {
  readonly parent: Client
  readonly #clock: Clock
  #client: Client | undefined
  #db = 0
  #next = new Map<string, Wait>()
  #waiting = false
  #order = 0
  #pending = 0

  constructor(parent: object, clock: Clock = systemClock) {
    this.parent = parent as Client
    this.#clock = clock
  }

  /** The client that the commands are issued on: opened with the first one, ended with its parent. */
  get client(): Client {
    if (!this.#client && this.parent.status === 'end') throw connectionClosed()
    this.#client ??= this.#open()
    const db = selectedDb(this.parent)
    if (db !== this.#db) {
      this.#db = db
      this.#client.select(db).catch(() => {})
    }
    return this.#client
  }

  /** Resolves with the reply to `write` once enough replicas hold it. */
  async confirm<T>(write: Promise<T>, demand: Demand): Promise<T> {
    const client = this.#client
    this.#pending++
    try {
      const executed = write.then((reply) => ({ reply, ...this.#arrival(client) }))
      let { held } = this.#join(demand)
      const { reply, ...arrival } = await executed
      for (let waits = 1; ; waits++) {
        const answer = await held
        const verdict = judge(arrival, answer, demand.replicas, client?.stream)
        switch (verdict.type) {
          case 'reached':
            return reply
          case 'missed':
            throw notReached(demand.replicas, demand.timeoutMs, verdict.replicas)
          case 'unknown':
            throw notReached(demand.replicas, demand.timeoutMs, undefined, verdict.cause)
          case 'ask-again':
            if (waits === MOST_WAITS) {
              const cause = answer.type === 'failed' ? answer.cause : new Error('WAIT was overtaken')
              throw notReached(demand.replicas, demand.timeoutMs, undefined, cause)
            }
            held = this.#join(demand).held
            break
          default:
            verdict satisfies never
        }
      }
    } finally {
      this.#pending--
    }
  }

  /** Ends the connection; what is under way has `drainMs` to be answered. */
  async close(drainMs: number): Promise<void> {
    const deadline = this.#clock.now() + drainMs
    while (this.#pending > 0 && this.#clock.now() < deadline) await sleep(this.#clock, 2)
    const client = this.#client
    this.#client = undefined
    await client?.close({ drainMs: 0 })
  }

  #open(): Client {
    this.#db = selectedDb(this.parent)
    // Autopipelining would send a write after the WAIT that is to speak for it.
    const client = this.parent.duplicate({
      lazyConnect: false,
      enableAutoPipelining: false,
      readFrom: 'master',
      db: this.#db,
    })
    client.on('error', (error) => this.parent.silentEmit('error', error))
    const parentEnded = () => {
      if (this.#client === client) this.#client = undefined
      void client.close({ drainMs: 0 })
    }
    this.parent.once('end', parentEnded)
    client.once('end', () => {
      this.parent.off('end', parentEnded)
      if (this.#client === client) this.#client = undefined
    })
    return client
  }

  #arrival(client: Client | undefined): Arrival {
    return { connection: client?.stream, order: this.#order++ }
  }

  /** The next WAIT of this kind; sent once the present one has been answered, and after what is sent in this tick. */
  #join(demand: Demand): Wait {
    const key = `${demand.replicas} ${demand.timeoutMs}`
    const known = this.#next.get(key)
    if (known) return known
    const { promise, resolve } = Promise.withResolvers<WaitAnswer>()
    const wait: Wait = { demand, held: promise, settle: resolve }
    if (this.#next.size === 0 && !this.#waiting) process.nextTick(() => void this.#send())
    this.#next.set(key, wait)
    return wait
  }

  async #send(): Promise<void> {
    this.#waiting = true
    while (this.#next.size > 0) {
      const group = [...this.#next.values()]
      this.#next = new Map()
      await Promise.all(group.map(async (wait) => wait.settle(await this.#wait(wait.demand))))
    }
    this.#waiting = false
  }

  async #wait({ replicas, timeoutMs }: Demand): Promise<WaitAnswer> {
    const client = this.#client
    if (!client) return { type: 'failed', cause: new Error('the client was closed') }
    // It has a limit of its own.
    const answered = withoutCommandTimeout(client, () => client.wait(replicas, timeoutMs)).then(
      (count): WaitAnswer =>
        isReplaced(client) ? { type: 'replaced' } : { type: 'counted', replicas: count, ...this.#arrival(client) },
      (cause: unknown): WaitAnswer => ({ type: 'failed', cause }),
    )
    const over = new AbortController()
    const ms = timeoutMs + GRACE_MS
    const late = sleep(this.#clock, ms, over.signal).then(
      (): WaitAnswer => ({ type: 'failed', cause: new Error(`no answer to WAIT within ${ms} ms`) }),
      (): WaitAnswer => ({ type: 'failed', cause: undefined }),
    )
    const first = await Promise.race([answered, late])
    over.abort()
    return first
  }
}

/** A connection to the master before stays until it has answered what it was sent. */
const isReplaced = (client: Client): boolean => {
  const { connector } = internals(client)
  return connector instanceof TopologyConnector && connector.leadsTo === 'wrong'
}
