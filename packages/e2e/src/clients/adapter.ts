/** The cluster and key that a client writes to. */
export interface ClientTarget {
  /** The cluster's environment variables: `cluster.env`, optionally with `REDIS_SENTINELS`. */
  readonly env: Readonly<Record<string, string>>
  /** The list that receives the ids. */
  readonly key: string
}

/** An open client under test. */
export interface TrafficClient {
  /** Resolves when the client can write. It has no timeout. */
  ready(): Promise<void>
  /** Appends an id to the list. Resolves on acknowledgement, with the server's `host:port` if known. */
  write(id: string): Promise<string | undefined>
  /** Like {@link write}, but resolves only after a replica has acknowledged the write. */
  durable?(id: string): Promise<unknown>
  /** Returns the length of the list. */
  read?(): Promise<number>
  /** Calls `listener` for each message on a channel. Resolves once subscribed. */
  subscribe?(channel: string, listener: (message: string) => void): Promise<void>
  /** Blocks until the queue has a job, and returns it. */
  take?(queue: string): Promise<number>
  /** Calls `listener` whenever the client reports a state change. */
  watchState?(listener: (state: string) => void): void
  /** Closes the client immediately, in any state. Nothing is written afterwards. */
  close(): Promise<void>
}

/**
 * Adapts a Redis client to the harness.
 *
 * @example
 * ```ts
 * const client = ioredis.open({ env: cluster.env, key: 'ids' })
 * await client.ready()
 * const writers = startWriters({ write: (id) => client.write(id) })
 * ```
 */
export interface ClientAdapter {
  readonly name: string
  /** Creates a client with its default settings. Returns immediately and connects in the background. */
  open(target: ClientTarget): TrafficClient
}

/** Keeps a rejection that nobody has asked for yet from ending the process. */
export const observed = <T>(promise: Promise<T>): Promise<T> => {
  promise.catch(() => {})
  return promise
}
