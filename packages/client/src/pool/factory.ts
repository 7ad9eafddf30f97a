import type { Factory } from 'generic-pool'
import type { Pace } from '../base/clock.js'
import type { Random } from '../base/random.js'
import { reconnectDelay } from '../base/reconnect-delay.js'
import { sleep } from '../base/sleep.js'
import { within } from '../base/within.js'
import type { WaitMonitor } from '../delivery/wait-monitor.js'
import type { PooledRedis } from './connection.js'

/** All that a pool has from outside. The topology model has its own. */
export interface PoolSurroundings extends Pace {
  readonly random: Random
  /** Never connected: holds the options, and the topology. A pool that closes gets it where no other can be made. */
  readonly template: PooledRedis
  /** Makes a client that connects when it is told to. Throws where there can be none now. */
  readonly make: () => PooledRedis
  /** A caller who gets no connection issues no write, so no connection can report that outage. */
  readonly waits?: Pick<WaitMonitor, 'borrowFailed' | 'borrowed'> | undefined
}

/** How long an idle connection that is on its way to a new master is waited for before another one is opened. */
const REVIVE_MS = 1000

/** What generic-pool makes connections with. Nothing in here rejects: a pool would try again at once, and for ever. */
export class ConnectionFactory implements Factory<PooledRedis> {
  created = 0
  destroyed = 0
  /** Why a connection could not be opened, or was lost, last. */
  problem: unknown
  readonly #surroundings: PoolSurroundings
  readonly #closing: AbortSignal
  readonly #onError: (error: unknown) => void

  constructor(surroundings: PoolSurroundings, closing: AbortSignal, onError: (error: unknown) => void) {
    this.#surroundings = surroundings
    this.#closing = closing
    this.#onError = onError
  }

  /** Resolves with a connection that is ready, however long that takes: whoever waits has a limit of their own. */
  async create(): Promise<PooledRedis> {
    const { clock, random, template } = this.#surroundings
    for (let attempt = 0; ; attempt++) {
      const client = this.#open()
      if (client && (await this.#isReady(client))) return client
      // A pool that closes is waiting for this one, and will throw it away.
      if (this.#closing.aborted) return client ?? template
      if (client) this.destroyed++
      await sleep(clock, reconnectDelay('pooled', attempt, random()), this.#closing).catch(() => {})
    }
  }

  /** Before it is handed out. One that is on its way to another node is given a moment. */
  async validate(client: PooledRedis): Promise<boolean> {
    if (client.isFit || this.#closing.aborted) return true
    if (client.status === 'end') return false
    const { clock, withLatency } = this.#surroundings
    const limit = { clock, ms: withLatency(REVIVE_MS), signal: this.#closing }
    return (await within(limit, (signal) => becomesReady(client, signal))) && client.isFit
  }

  async destroy(client: PooledRedis): Promise<void> {
    this.destroyed++
    await client.close({ drainMs: 0 })
  }

  /** `undefined` where there can be none now: a file with a secret is read for each, and may be gone for a moment. */
  #open(): PooledRedis | undefined {
    const failed = (error: unknown) => {
      this.problem = error
      this.#onError(error)
    }
    try {
      const client = this.#surroundings.make()
      client.on('error', failed)
      client.keepListeners()
      this.created++
      return client
    } catch (error) {
      failed(error)
      return undefined
    }
  }

  async #isReady(client: PooledRedis): Promise<boolean> {
    // It rejects with no more than that the connection is closed; the event has said why.
    client.connect().catch(() => {})
    const ready = await becomesReady(client, this.#closing)
    if (!ready) client.cut()
    return ready
  }
}

/** Resolves with false where it ends before that, or nobody wants to wait any longer. */
const becomesReady = (client: PooledRedis, signal: AbortSignal): Promise<boolean> =>
  new Promise((resolve) => {
    const settle = (value: boolean) => () => {
      client.off('ready', ready)
      client.off('end', ended)
      signal.removeEventListener('abort', ended)
      resolve(value)
    }
    const ready = settle(true)
    const ended = settle(false)
    client.on('ready', ready)
    client.on('end', ended)
    signal.addEventListener('abort', ended)
    if (client.status === 'ready') ready()
    else if (client.status === 'end' || signal.aborted) ended()
  })
