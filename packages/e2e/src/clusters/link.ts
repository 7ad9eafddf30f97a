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

interface Connection {
  readonly redis: Promise<Redis>
  /** The commands that await a reply. */
  pending: number
}

/**
 * The harness' connection to one server, opened when it is needed and again after it was lost. A timeout counts as a loss:
 * before Redis 7.2, a connection that the server closes stays open and silent for as long as a child process has it too.
 */
export class Link {
  readonly #options: LinkOptions
  readonly #closesWhenIdle: boolean
  #current: Connection | undefined

  /** With `closesWhenIdle`, only commands that follow each other at once share a connection, so a child hardly ever has it. */
  constructor(options: LinkOptions, { closesWhenIdle = false }: { readonly closesWhenIdle?: boolean } = {}) {
    this.#options = options
    this.#closesWhenIdle = closesWhenIdle
  }

  async ask(command: string, ...args: (string | number)[]): Promise<unknown> {
    this.#current ??= this.#open()
    const connection = this.#current
    connection.pending++
    try {
      return await (await connection.redis).call(command, ...args)
    } catch (error) {
      if (isReplyTimeout(error)) this.#forget(connection)
      throw error
    } finally {
      connection.pending--
      if (this.#closesWhenIdle || connection !== this.#current)
        setImmediate(() => connection.pending === 0 && this.#close(connection))
    }
  }

  /** Drops the connection; the next command opens another. */
  drop(): void {
    if (this.#current) this.#close(this.#current)
  }

  #open(): Connection {
    const connection = { redis: openLink(this.#options), pending: 0 }
    const forget = () => this.#forget(connection)
    connection.redis.then((redis) => redis.once('end', forget), forget)
    return connection
  }

  #forget(connection: Connection): void {
    if (this.#current === connection) this.#current = undefined
  }

  #close(connection: Connection): void {
    this.#forget(connection)
    // On a closed socket, ioredis would leave a timer running.
    connection.redis.then((redis) => redis.stream.writable && redis.disconnect()).catch(() => {})
  }
}
