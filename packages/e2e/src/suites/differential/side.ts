import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import type { FromOptions, Options, Pool, ReadFrom, Redis } from '@switchmaster/client'
import { Redis as IORedis } from 'ioredis'
import { clientLibrary } from '../../base/client-library.js'
import { HarnessError } from '../../base/errors.js'
import { until } from '../../base/wait.js'
import { isReplyTimeout } from '../../clusters/link.js'
import type { LocalCluster } from '../../clusters/local/cluster.js'
import type { ClientPlace } from '../../clusters/network.js'
import { definedScripts } from './actions/calls.js'
import type { Drop, Moment, Progress } from './moments.js'

/** The client options of a program. */
export interface ProgramOptions {
  readonly protocol: 2 | 3
  readonly db: number
  readonly keyPrefix: string
  readonly enableAutoPipelining: boolean
  readonly lazyConnect: boolean
  readonly enableOfflineQueue: boolean
  readonly readFrom: ReadFrom
  readonly resend?: 'safe' | 'all' | 'none' | 'once'
  /** Except in the mode `relay`, it is so long that it never fires. */
  readonly commandTimeout?: number
  readonly stringNumbers?: boolean
  readonly replyMapping?: 'legacy' | 'resp3'
  readonly durable?: NonNullable<Options['durable']>
  readonly cache?: NonNullable<Options['cache']>
  readonly username?: string
  readonly password?: string
  /** The client ignores the sentinels' early news, and learns of a switchover from its announcement or a refusal. */
  readonly unaware: boolean
}

/** How a further connection differs from the program's client. */
export interface Opening {
  readonly db?: number
  readonly connectionName?: string
  /** The reference has no timeout: it follows the client under test. */
  readonly commandTimeout?: number
  /** It is plain ioredis on both sides, and no cut reaches it. */
  readonly isBystander?: boolean
}

/** How often a program's connections have been closed, and how many of its client's commands were refused. */
export interface Mishaps {
  readonly closes: number
  readonly refusals: number
}

/** What the runner and the steps see of the relay between the client and its master. */
export interface Relay {
  readonly clientOptions: Pick<Options, 'natMap' | 'retryStrategy'>
  /** The tags of the writes that the replica has, in their order. */
  readonly executed: readonly number[]
  /** What the client has done wrong, although its replies may not show it. */
  readonly violations: string[]
  /** Ends the faults, and resolves with what they have caught. */
  stop(): Promise<{ readonly inFlight: number; readonly refused: number }>
  /** Resolves when `executed` is complete, and checks its order. */
  finish(): Promise<void>
  /** Checks that the entries which the client has delivered by now are unreachable after `meanwhile`. */
  expectFreed(meanwhile: Promise<void>): Promise<void>
}

/** The servers of one side, and the progress of what happens to them. */
export interface SideContext {
  /** A program in a process of its own has no access to the servers. */
  readonly cluster?: LocalCluster
  readonly progress: Progress
  /** Whether connections fail here. */
  readonly isFaulty?: boolean
  /** Where the clients connect from that faults must not reach. */
  readonly aside?: ClientPlace | undefined
  readonly relay?: Relay | undefined
}

/** The codes of the `error` events by which a client reports that a connection has failed. */
const CONNECTION_FAILURES = [
  'ECONNRESET',
  'ECONNREFUSED',
  'EPIPE',
  'MASTER_UNREACHABLE',
  'NOT_A_MASTER',
  'SENTINEL_UNREACHABLE',
]

type Policy = 'safe' | 'all' | 'none'

/** How long a wait that must not time out may take. */
export const PATIENCE_MS = 20_000

export const patience = (): Promise<void> => sleep(PATIENCE_MS, undefined, { ref: false })

/** What a program runs on: the client under test, or the reference. */
export abstract class Side {
  /** The messages that the subscriber has received. */
  readonly messages: string[] = []
  /** The `error` events of all connections. */
  readonly errors: string[] = []
  /** Resolves when the program has done all that comes before the switch. */
  readonly waiting: PromiseWithResolvers<void> = Promise.withResolvers()
  readonly progress: Progress
  protected readonly connections: Map<string, IORedis> = new Map()
  protected readonly options: ProgramOptions
  protected readonly context: SideContext
  protected closes = 0
  readonly #closesByName = new Map<string, number>()
  readonly #namespace: string
  readonly #released = new Set<string>()

  constructor(options: ProgramOptions, namespace: string, context: SideContext) {
    this.options = options
    this.#namespace = namespace
    this.context = context
    this.progress = context.progress
  }

  get mishaps(): Mishaps {
    return { closes: this.closes, refusals: 0 }
  }

  closesOf(name: string): number {
    return this.#closesByName.get(name) ?? 0
  }

  /** The program's client. */
  get redis(): IORedis {
    return this.connection('redis')
  }

  /** The client, or a duplicate of it, by its name in the program. It is created on first use. */
  connection(name: string, opening: Opening = {}): IORedis {
    const known = this.connections.get(name)
    if (known) return known
    const redis = name === 'redis' ? this.create() : this.duplicate(opening)
    redis.on('close', () => {
      if (!this.#released.has(name)) this.closes++
      this.#closesByName.set(name, this.closesOf(name) + 1)
    })
    this.opened(name, redis)
    redis.on('error', (error: NodeJS.ErrnoException) => {
      // A `commandTimeout` also applies to the handshake of a new connection.
      const isHasty = (opening.commandTimeout !== undefined || this.context.relay) && isReplyTimeout(error)
      // As in ioredis, a master that refuses the SELECT of a handshake causes an event.
      const isRefused = this.context.relay && error.message.startsWith('BUSY ')
      const isFailure =
        this.context.isFaulty && (isHasty || isRefused || CONNECTION_FAILURES.includes(error.code ?? ''))
      if (!isFailure) this.errors.push(`${name}: ${error.message}`)
    })
    redis.on('message', (_: string, message: string) => this.messages.push(message))
    redis.on('pmessage', (_: string, __: string, message: string) => this.messages.push(message))
    for (const [script, lua] of definedScripts(`${this.#namespace}${name}:`)) {
      redis.defineCommand(script, { numberOfKeys: 1, lua })
    }
    this.connections.set(name, redis)
    return redis
  }

  /** Without an offline queue, a program has to wait until a connection is ready. */
  protected get awaitsReady(): boolean {
    return !this.options.enableOfflineQueue
  }

  async open(name: string, opening?: Opening): Promise<void> {
    const redis = this.connection(name, opening)
    if (!this.awaitsReady) return
    const ready = redis.options.lazyConnect ? redis.connect() : once(redis, 'ready')
    // The relay can refuse the first handshake. The client reports that, and connects again.
    await (this.context.relay ? ready.catch(() => this.roundTrip(name)) : ready)
  }

  /** Ends a connection that has done its work, so that it does not have to come back after every cut. */
  release(name: string): void {
    this.#released.add(name)
    this.connection(name).disconnect()
  }

  until(moment: Moment): Promise<void> {
    this.waiting.resolve()
    return this.progress.until(moment)
  }

  /** Waits until the master lists the connection with this name as blocked on a key. */
  async blocked(connectionName: string): Promise<void> {
    const cluster = this.#cluster
    const line = new RegExp(` name=${connectionName} .* flags=\\w*b.* cmd=(b|xread)`)
    const isBlocked = async (): Promise<true | undefined> =>
      line.test(String(await cluster.command(cluster.master, 'CLIENT', 'LIST'))) || undefined
    await until(isBlocked, { timeoutMs: PATIENCE_MS, everyMs: 20, what: 'the consumer to block' })
  }

  /** Runs a command on the master as another client, as soon as the master accepts it. */
  async onMaster(...command: [string, ...(string | number)[]]): Promise<void> {
    const cluster = this.#cluster
    await until(() => cluster.command(cluster.master, ...command), { timeoutMs: PATIENCE_MS, what: command[0] })
  }

  /** Waits for a reply to PING, which a connection with a `commandTimeout` may have to ask for again. */
  async roundTrip(name: string): Promise<void> {
    await until(() => this.connection(name).ping(), { timeoutMs: PATIENCE_MS, what: 'a reply to PING' })
  }

  /** Blocks the event loop, if the program has a process of its own. */
  stall(_ms: number): void {}

  /** A program with a process of its own exits in the tick of this write. Any other waits for it. */
  async exitAfter(write: () => Promise<unknown>): Promise<void> {
    await write()
  }

  async dispose(): Promise<void> {
    for (const redis of this.connections.values()) redis.disconnect()
  }

  /** Plain ioredis on the current master. Its auto-pipelining lets SELECT, MULTI and pipelines overtake earlier commands, so it stays off. */
  protected plain({ commandTimeout: _, isBystander, ...own }: Opening = {}): IORedis {
    const { protocol, db, keyPrefix, lazyConnect, enableOfflineQueue, stringNumbers = false } = this.options
    const { host, port } = this.#cluster.master
    const replyMapping = (this.options.replyMapping ?? 'legacy') as 'legacy'
    const shared = { protocol, db, keyPrefix, lazyConnect, enableOfflineQueue, stringNumbers, replyMapping }
    const { username, password } = this.options
    // The ready check prints a warning for each connection of a user without INFO.
    const user = username && password ? { username, password, enableReadyCheck: false } : {}
    // A bystander connects at once, while it is at its own place.
    return new IORedis({ host, port, ...shared, ...user, ...own, ...(isBystander && { lazyConnect: false }) })
  }

  get #cluster(): LocalCluster {
    if (this.context.cluster) return this.context.cluster
    throw new HarnessError('OPTIONS_INVALID', 'This step must run in the process that has started the servers.')
  }

  protected opened(_name: string, _redis: IORedis): void {}

  protected abstract create(): IORedis
  protected abstract duplicate(opening: Opening): IORedis
  abstract abortable<T>(reply: Promise<T>, afterMs: number): Promise<T>
  abstract from(name: string, nodes: ReadFrom, options?: FromOptions): object
  abstract with(resend: Policy): object
  abstract durable(): object
  abstract borrow<T>(use: (redis: IORedis) => Promise<T>): Promise<T>
  abstract close(): Promise<void>
  abstract sleep(ms: number): Promise<void>
}

/** Plain ioredis on a master that never changes. What ioredis lacks is the same command on the same connection. */
export class Reference extends Side {
  /** During its handshake, ioredis lets SELECT overtake the offline queue, whose writes then reach the wrong database. */
  protected override get awaitsReady(): boolean {
    return true
  }

  protected create(): IORedis {
    return this.plain()
  }

  protected duplicate(opening: Opening): IORedis {
    return this.plain(opening)
  }

  abortable<T>(reply: Promise<T>): Promise<T> {
    return reply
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
  readonly drops: Drop[] = []
  /** Whether the program has called {@link end}. */
  isEnding = false
  readonly #settings: Options
  readonly #pooled = new Set<IORedis>()
  #pool: Pool | undefined

  constructor(options: ProgramOptions, namespace: string, context: SideContext, address: Options) {
    super(options, namespace, context)
    const { unaware, ...own } = options
    this.#settings = {
      ...address,
      durable: false,
      ...own,
      ...(unaware && { failover: { fence: 'off', promote: 'confirmed' } }),
    }
  }

  get relay(): Relay | undefined {
    return this.context.relay
  }

  get encounters(): Encounters {
    return sumOf(this.clients.map((redis) => redis.stats()))
  }

  override get mishaps(): Mishaps {
    return { closes: this.closes, refusals: this.connections.has('redis') ? this.#client('redis').stats().refused : 0 }
  }

  /** The commands that the program's client has accepted on its connection, and not answered. */
  get inFlight(): number {
    return this.redis.commandQueue.length
  }

  get cacheHits(): number {
    return this.connections.has('redis') ? (this.#client('redis').stats().cache?.hits ?? 0) : 0
  }

  /** Whether a connection has been replaced by a new one. */
  hasMoved(name: string): boolean {
    return this.connections.has(name) && this.#client(name).stats().reconnects > 0
  }

  protected create(): IORedis {
    return new (clientLibrary().Redis)(this.#settings)
  }

  protected duplicate(opening: Opening): IORedis {
    const { isBystander, ...own } = opening
    const { aside } = this.context
    if (!isBystander) return this.redis.duplicate(own)
    return aside ? aside.run(() => this.plain(opening)) : this.plain(opening)
  }

  /** Records the drops of a connection. One that the program has ended does not reconnect. */
  protected override opened(connection: string, redis: IORedis): void {
    if (!(redis instanceof clientLibrary().Redis)) return
    let port = redis.status === 'ready' ? redis.stream.remotePort : undefined
    redis.on('ready', () => {
      port = redis.stream.remotePort
    })
    redis.on('reconnecting', () => {
      const { hasBegun, isOver } = this.progress
      if (port !== undefined)
        this.drops.push({ connection, port, when: isOver ? 'after' : hasBegun ? 'during' : 'before' })
      port = undefined
    })
  }

  /**
   * Ends the connections at the client's end, while the server's end stays open. The subscriber keeps its connection,
   * because PUBLISH would count both the old and the new one.
   */
  dropConnections(): void {
    const subscriber = this.connections.get('subscriber')
    for (const redis of this.clients) if (redis !== subscriber && redis.status === 'ready') redis.stream.destroy()
  }

  /** Waits until no connection is being opened. A client that stays away shows as a missing reply. */
  async reconnected(only?: readonly IORedis[]): Promise<void> {
    const isDone = (): true | undefined =>
      (only ?? this.clients).every(({ status }) => status === 'ready' || status === 'wait' || status === 'end') ||
      undefined
    await until(isDone, { timeoutMs: PATIENCE_MS, everyMs: 5, what: 'the clients to reconnect' }).catch(() => {})
  }

  /** Waits until the subscriber, if there is one, has its subscriptions back. */
  async resubscribed(): Promise<void> {
    const answered = this.connections.get('subscriber')?.ping()
    await Promise.race([answered?.catch(() => {}), sleep(PATIENCE_MS, undefined, { ref: false })])
  }

  abortable<T>(reply: Promise<T>, afterMs: number): Promise<T> {
    return this.#client('redis').abortable(reply, afterMs === 0 ? AbortSignal.abort() : AbortSignal.timeout(afterMs))
  }

  from(name: string, nodes: ReadFrom, options?: FromOptions): object {
    return this.#client(name).from(nodes, options)
  }

  with(resend: Policy): object {
    return this.#client('redis').with({ resend })
  }

  durable(): object {
    return this.#client('redis').durable({ replicas: 1, timeoutMs: PATIENCE_MS })
  }

  borrow<T>(use: (redis: IORedis) => Promise<T>): Promise<T> {
    this.#pool ??= clientLibrary().createPool({
      ...this.#settings,
      readFrom: 'master',
      cache: false,
      pool: { max: 2, acquireTimeoutMs: PATIENCE_MS },
    })
    return this.#pool.use((redis) => {
      if (!this.#pooled.has(redis)) this.opened(`pool connection ${this.#pooled.add(redis).size}`, redis)
      return use(redis)
    })
  }

  close(): Promise<void> {
    return this.#client('redis').close({ drainMs: PATIENCE_MS })
  }

  /** A cut can take the reply to QUIT. */
  async end(how: 'quit' | 'disconnect'): Promise<void> {
    this.isEnding = true
    await this.redis[how]()?.catch(() => {})
  }

  sleep(ms: number): Promise<void> {
    return sleep(ms)
  }

  override async dispose(): Promise<void> {
    await super.dispose()
    // A pool with a connection that hangs never closes, and the hang is already reported as a missing reply.
    void this.#pool?.close()
  }

  get clients(): readonly Redis[] {
    return [...this.connections.values()].filter((redis) => redis instanceof clientLibrary().Redis)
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
