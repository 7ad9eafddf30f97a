import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { createPool, type FromOptions, type Options, type Pool, type ReadFrom, Redis } from '@switchmaster/client'
import { Redis as IORedis } from 'ioredis'
import { definedScripts } from './calls.js'
import type { Moment, Progress } from './moments.js'

/** The client options of a program. */
export interface ProgramOptions {
  readonly protocol: 2 | 3
  readonly db: number
  readonly keyPrefix: string
  readonly enableAutoPipelining: boolean
  readonly lazyConnect: boolean
  readonly enableOfflineQueue: boolean
  readonly readFrom: ReadFrom
  readonly resend: 'safe' | 'all' | 'none' | 'once'
  readonly durable?: NonNullable<Options['durable']>
  readonly cache?: NonNullable<Options['cache']>
  /** The client ignores the sentinels' early news, and learns of a switchover when the old master refuses a write. */
  readonly unaware: boolean
}

/** How long a wait that must not time out may take. */
export const PATIENCE_MS = 20_000

/** What a program runs on: the client under test, or the reference. */
export abstract class Side {
  /** The messages that the subscriber has received. */
  readonly messages: string[] = []
  /** The `error` events of all connections. */
  readonly errors: string[] = []
  protected readonly connections: Map<string, IORedis> = new Map()
  protected readonly options: ProgramOptions
  readonly #namespace: string

  constructor(options: ProgramOptions, namespace: string) {
    this.options = options
    this.#namespace = namespace
  }

  /** The program's client. */
  get redis(): IORedis {
    return this.connection('redis')
  }

  /** The client, or a duplicate of it, by its name in the program. It is created on first use. */
  connection(name: string): IORedis {
    const known = this.connections.get(name)
    if (known) return known
    const redis = name === 'redis' ? this.create() : this.redis.duplicate()
    redis.on('error', (error: Error) => this.errors.push(`${name}: ${error.message}`))
    redis.on('message', (_: string, message: string) => this.messages.push(message))
    redis.on('pmessage', (_: string, __: string, message: string) => this.messages.push(message))
    for (const [script, lua] of definedScripts(`${this.#namespace}${name}:`)) {
      redis.defineCommand(script, { numberOfKeys: 1, lua })
    }
    this.connections.set(name, redis)
    return redis
  }

  /** Creates a connection. Without an offline queue a program has to wait for it to be ready. */
  async open(name: string): Promise<void> {
    const redis = this.connection(name)
    if (this.options.enableOfflineQueue) return
    await (this.options.lazyConnect ? redis.connect() : once(redis, 'ready'))
  }

  async dispose(): Promise<void> {
    for (const redis of this.connections.values()) redis.disconnect()
  }

  protected abstract create(): IORedis
  abstract from(name: string, nodes: ReadFrom, options?: FromOptions): object
  abstract with(resend: Exclude<ProgramOptions['resend'], 'once'>): object
  abstract durable(): object
  abstract borrow<T>(use: (redis: IORedis) => Promise<T>): Promise<T>
  abstract close(): Promise<void>
  abstract until(moment: Moment): Promise<void>
  abstract sleep(ms: number): Promise<void>
}

/** Plain ioredis on a master that never changes. What ioredis lacks is the same command on the same connection. */
export class Reference extends Side {
  readonly #port: number

  constructor(options: ProgramOptions, namespace: string, port: number) {
    super(options, namespace)
    this.#port = port
  }

  // The auto-pipelining of ioredis lets SELECT, MULTI and pipelines overtake earlier commands, so it stays off.
  protected create(): IORedis {
    const { protocol, db, keyPrefix, lazyConnect, enableOfflineQueue } = this.options
    return new IORedis({
      host: '127.0.0.1',
      port: this.#port,
      protocol,
      db,
      keyPrefix,
      lazyConnect,
      enableOfflineQueue,
    })
  }

  from(name: string): object {
    return this.connection(name)
  }

  with(): object {
    return this.redis
  }

  durable(): object {
    return this.redis
  }

  async borrow<T>(use: (redis: IORedis) => Promise<T>): Promise<T> {
    const redis = this.redis.duplicate({ enableOfflineQueue: true })
    try {
      return await use(redis)
    } finally {
      redis.disconnect()
    }
  }

  async close(): Promise<void> {
    await this.redis.quit()
  }

  async until(): Promise<void> {}

  async sleep(): Promise<void> {}
}

/** How many commands met the switch. */
export interface Encounters {
  readonly held: number
  readonly refused: number
  readonly resent: number
}

/** The client under test, on the cluster whose master is replaced. */
export class Subject extends Side {
  readonly progress: Progress
  /** Resolves when the program has done all that comes before the switch. */
  readonly waiting: PromiseWithResolvers<void> = Promise.withResolvers()
  readonly #settings: Options
  #pool: Pool | undefined

  constructor(options: ProgramOptions, namespace: string, address: Options, progress: Progress) {
    super(options, namespace)
    const { unaware, ...own } = options
    this.#settings = { ...address, ...own, ...(unaware && { failover: { fence: 'off', promote: 'confirmed' } }) }
    this.progress = progress
  }

  get encounters(): Encounters {
    return sumOf([...this.connections.keys()].map((name) => this.#client(name).stats()))
  }

  get cacheHits(): number {
    return this.connections.has('redis') ? (this.#client('redis').stats().cache?.hits ?? 0) : 0
  }

  /** Whether a connection has been replaced by a new one. */
  hasMoved(name: string): boolean {
    return this.connections.has(name) && this.#client(name).stats().reconnects > 0
  }

  protected create(): IORedis {
    return new Redis(this.#settings)
  }

  from(name: string, nodes: ReadFrom, options?: FromOptions): object {
    return this.#client(name).from(nodes, options)
  }

  with(resend: Exclude<ProgramOptions['resend'], 'once'>): object {
    return this.#client('redis').with({ resend })
  }

  durable(): object {
    return this.#client('redis').durable({ replicas: 1, timeoutMs: PATIENCE_MS })
  }

  borrow<T>(use: (redis: IORedis) => Promise<T>): Promise<T> {
    this.#pool ??= createPool({
      ...this.#settings,
      readFrom: 'master',
      cache: false,
      pool: { max: 2, acquireTimeoutMs: PATIENCE_MS },
    })
    return this.#pool.use(use)
  }

  close(): Promise<void> {
    return this.#client('redis').close({ drainMs: PATIENCE_MS })
  }

  until(moment: Moment): Promise<void> {
    this.waiting.resolve()
    return this.progress.until(moment)
  }

  sleep(ms: number): Promise<void> {
    return sleep(ms)
  }

  override async dispose(): Promise<void> {
    await super.dispose()
    // A pool with a connection that hangs never closes, and the hang is already reported as a missing reply.
    void this.#pool?.close()
  }

  #client(name: string): Redis {
    return this.connection(name) as Redis
  }
}

/** Adds up the counts of several clients or programs. */
export const sumOf = (all: readonly Encounters[]): Encounters => ({
  held: all.reduce((sum, { held }) => sum + held, 0),
  refused: all.reduce((sum, { refused }) => sum + refused, 0),
  resent: all.reduce((sum, { resent }) => sum + resent, 0),
})
