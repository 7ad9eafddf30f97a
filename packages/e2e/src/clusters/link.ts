import { Redis, type RedisOptions } from 'ioredis'

/** How the harness itself connects to a server. */
export type LinkOptions = Pick<RedisOptions, 'host' | 'port' | 'password' | 'tls'> & {
  /** The limit for connecting and for each reply. Default: one second. */
  readonly timeoutMs?: number
}

/** Milliseconds the harness waits for any one reply: a frozen server must not freeze the harness. */
const REPLY_TIMEOUT_MS = 1_000

/** Whether a command failed only because its reply took too long. ioredis gives that error no code. */
export const isReplyTimeout = (error: unknown): boolean =>
  error instanceof Error && error.message === 'Command timed out'

/** Whether the server closed a connection that it had accepted. On kind, only an error's message reaches the harness. */
export const isDisconnect = (error: unknown): boolean =>
  error instanceof Error && /^Connection is closed\.$|\b(?:ECONNRESET|EPIPE)\b/.test(error.message)

/**
 * Switchmaster watches the tracing of `connect()` for plain ioredis clients of its sentinels. It would blame an application
 * in the test's process for the harness's connections.
 */
const connectUntraced = (redis: Redis): Promise<void> => (Reflect.get(redis, '_connect') ?? redis.connect).call(redis)

/** A plain connection that neither reconnects nor retries, because whoever looks at a cluster wants to see it as it is. */
export const openLink = async ({ timeoutMs = REPLY_TIMEOUT_MS, ...options }: LinkOptions): Promise<Redis> => {
  const redis = new Redis({
    ...options,
    lazyConnect: true,
    protocol: 2,
    disableClientInfo: true,
    enableReadyCheck: false,
    retryStrategy: () => null,
    maxRetriesPerRequest: 0,
    autoResendUnfulfilledCommands: false,
    connectTimeout: timeoutMs,
    commandTimeout: timeoutMs,
  })
  let reason: unknown
  redis.on('error', (error) => {
    reason ??= error
  })
  try {
    await connectUntraced(redis)
    return redis
  } catch (error) {
    redis.disconnect()
    // The promise says "Connection is closed."; the event said why.
    throw reason ?? error
  }
}

/** The harness' connection to one server, opened when it is needed and again after it was lost. */
export class Link {
  readonly #options: LinkOptions
  #open: Promise<Redis> | undefined

  constructor(options: LinkOptions) {
    this.#options = options
  }

  async ask(command: string, ...args: (string | number)[]): Promise<unknown> {
    const redis = await this.#connection()
    return redis.call(command, ...args)
  }

  /** Drops the connection; the next command opens another. */
  drop(): void {
    const open = this.#open
    this.#open = undefined
    open?.then((redis) => redis.disconnect()).catch(() => {})
  }

  #connection(): Promise<Redis> {
    if (this.#open) return this.#open
    const open = openLink(this.#options)
    this.#open = open
    const forget = () => {
      if (this.#open === open) this.#open = undefined
    }
    open.then((redis) => redis.once('end', forget), forget)
    return open
  }
}
