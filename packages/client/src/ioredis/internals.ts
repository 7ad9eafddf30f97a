import type { Socket } from 'node:net'
import type { RedisOptions } from 'ioredis'
import type { Resend } from '../options/types.js'

/** A command that was written, or waits to be, with what it takes to reject it or to send it again. */
export interface Item {
  readonly command: Sendable
  /** The pipeline that it belongs to. */
  readonly stream?: unknown
  /** The database it is meant for. */
  readonly select?: number
}

/** What is used of ioredis' Command. */
export interface Sendable {
  readonly name: string
  readonly args: readonly unknown[]
  readonly promise: Promise<unknown>
  readonly inTransaction?: boolean
  pipelineIndex?: number | undefined
  /** Ours: what was said of this one command. */
  readonly resend?: Resend
  /** Ours: the session has seen it, and ignores it when it passes again. Set it on a copy of a command, too. */
  isInSession?: boolean
  /** Ours: its node has been chosen, and `readFrom` leaves it alone when it passes again. */
  isRouted?: boolean
  readonly isSettled?: boolean
  /** Told of on the tracing channel already. */
  readonly isTraced?: boolean
  /** Settled with an answer. */
  readonly isResolved?: boolean
  getKeys(): Array<string | Buffer>
  setTimeout(ms: number): void
  /** With a reply as it comes from the server. */
  resolve(reply: unknown): void
  reject(error: Error): void
}

/** What `multi()` returns, and what it has collected: MULTI and EXEC among it once `exec()` was called. */
export interface MultiPipeline {
  readonly _queue: readonly Sendable[]
  exec(callback?: (error: null, result: null) => void): Promise<unknown>
}

export interface Queue {
  readonly length: number
  peekFront(): Item | undefined
  peekBack(): Item | undefined
  peekAt(index: number): Item | undefined
  shift(): Item | undefined
  pop(): Item | undefined
  push(item: Item): void
  toArray(): Item[]
}

export interface Condition {
  select: number
  readonly handshake: boolean
  readonly protocol?: number
  subscriber?: unknown
  /** Whether a WATCH has been written, and nothing that ends it. */
  readonly watching?: boolean
  /** What the connection logs on with, or has: a password, or a user name and a password. */
  auth?: string | readonly [username: string, password: string | undefined] | undefined
}

export interface ReplyHandler {
  returnReply(reply: unknown): void
  returnError(error: Error): void
  returnPush(push: unknown): void
}

export interface FlushOptions {
  readonly offlineQueue?: boolean
  readonly commandQueue?: boolean
}

/**
 * What of ioredis 6.2 is used beyond its public types: the whole of it, so that an upgrade has one place to look at.
 * A unit test holds it against the installed version.
 */
export interface Internals {
  readonly status: string
  readonly options: RedisOptions
  readonly connector: unknown
  readonly stream: (Pick<Socket, 'bytesRead' | 'writable'> & { readonly readableEnded?: boolean }) | undefined
  /** Written and not answered yet. */
  readonly commandQueue: Queue
  /** Hands the replies of the current connection to their commands. */
  readonly dataHandler?: ReplyHandler
  /** Waiting for the connection to be ready. */
  readonly offlineQueue: Queue
  /** What HELLO, AUTH and SELECT have settled; `handshake` until they and the ready check are through. */
  readonly condition: Condition | null
  /** The same of an earlier connection, until the next one is ready: what is to be subscribed to again. */
  prevCondition?: Condition | null
  /** What was in flight on an earlier connection, until the next one is ready. */
  readonly prevCommandQueue?: Queue | null
  /** Set while `reconnecting`, a tick after `setStatus('reconnecting')`. */
  reconnectTimeout: NodeJS.Timeout | null
  /** Failed attempts since the client was ready last. */
  retryAttempts: number
  /** Set by `disconnect()`: the next `close` is the end. Left behind where no `close` follows. */
  manuallyClosing: boolean
  connect(): Promise<void>
  disconnect(): void
  /** What `connect()` does, without a word on a tracing channel. */
  _connect(): Promise<void>
  sendCommand(command: Sendable): unknown
  setStatus(status: string, argument?: unknown): void
  silentEmit(event: 'error', error: Error): void
  flushQueue(error: Error, options?: FlushOptions): void
  /** The last step of a connection that has become ready, but for one SELECT. */
  flushOfflineQueue?(): void
  /** Asks for INFO until the server has loaded its data. */
  _readyCheck(callback: (error: Error | null, info?: object) => void): void
}

export const internals = (redis: object): Internals => redis as Internals

/** Frees a client's socket at once. Its connector has one a moment before the client itself does. */
export const destroySocket = (redis: object): void => {
  const { stream, connector } = redis as { stream?: Socket; connector: { stream?: Socket } }
  stream?.destroy()
  connector.stream?.destroy()
}

/** To be done before any attempt that comes sooner: ioredis forgets this timer then, and it fires even after the end. */
export const cancelReconnect = (redis: Internals): void => {
  if (redis.reconnectTimeout !== null) clearTimeout(redis.reconnectTimeout)
  redis.reconnectTimeout = null
}

/** Ends the waiting for the next attempt, where there is one. */
export const tryNow = (redis: Internals): void => {
  if (redis.status === 'reconnecting' && redis.reconnectTimeout !== null) redis.connect().catch(() => {})
}

/** To be done when a connection closes: ioredis asks `retryStrategy` next, and gets the answer of `strategy` this once. */
export const retryOnceBy = (redis: Internals, strategy: NonNullable<RedisOptions['retryStrategy']>): void => {
  const { options } = redis
  const { retryStrategy } = options
  options.retryStrategy = (times) => {
    Object.assign(options, { retryStrategy })
    // Not 0 yet: ioredis would conclude from it that `maxRetriesPerRequest` is reached.
    redis.retryAttempts = 1
    return strategy(times)
  }
}

type Hookable = 'setStatus' | 'flushQueue' | 'flushOfflineQueue' | '_readyCheck'
type Method<Name extends Hookable> = NonNullable<Internals[Name]>

/** Puts `around` in the place of a method of this one client; it gets the original and its arguments. */
export const hook = <Name extends Hookable>(
  redis: Internals,
  name: Name,
  around: (base: Method<Name>, ...args: Parameters<Method<Name>>) => void,
): void => {
  const base = redis[name]?.bind(redis) as Method<Name>
  const value = (...args: Parameters<Method<Name>>) => around(base, ...args)
  Object.defineProperty(redis, name, { value, configurable: true, writable: true })
}
