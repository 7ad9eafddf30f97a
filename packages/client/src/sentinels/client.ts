import type { Socket } from 'node:net'
import { AbstractConnector } from 'ioredis'
import type { Clock } from '../base/clock.js'
import { Authentication } from '../credentials/authentication.js'
import { SecretsKeeper } from '../credentials/secrets-keeper.js'
import { SideClient } from '../ioredis/side-client.js'
import type { Secrets } from '../options/resolved.js'
import type { CredentialsProvider, Timing } from '../options/types.js'
import { openSocket } from '../server/dial.js'
import { isLogOnRefusal } from './errors.js'
import type { Endpoint } from './members.js'

/** What came of opening a connection. */
export interface Opened {
  /** Where the sentinel tells it: Redis 6.2 and later. */
  readonly runId: string | undefined
  /** Whether it tells what happens. The user that Redis' documentation prescribes for clients may only ask. */
  readonly isSubscribed: boolean
}

/** A connection to one sentinel, for one attempt: it is opened once and never revived. */
export interface SentinelClient {
  onFailure(listener: (error: unknown) => void): void
  onMessage(listener: (channel: string, payload: string) => void): void
  /** Connects and subscribes. `progressed` is called after each step of the handshake. */
  open(channels: readonly string[], progressed: () => void): Promise<Opened>
  ping(): Promise<unknown>
  /** One request, one round trip. */
  ask(commands: ReadonlyArray<readonly string[]>): Promise<Array<[error: Error | null, reply: unknown]>>
  /** Frees the socket at once, without a goodbye that a frozen peer would never answer. */
  destroy(): void
}

/** How a sentinel is connected to, whichever it is. */
export interface SentinelSettings {
  /** Throws where a file cannot be read. */
  readonly readSecrets: () => Secrets
  readonly sentinelCredentials: CredentialsProvider | undefined
  readonly family: number
  readonly timing: Pick<Timing, 'secretsIntervalMs'>
}

/** What a sentinel is shown, under the names that a connection to it has for it. */
const shown = ({ sentinelUsername, sentinelPassword, sentinelTLS }: Secrets, servername?: string): Secrets => ({
  ...(sentinelUsername ? { username: sentinelUsername } : {}),
  ...(sentinelPassword ? { password: sentinelPassword } : {}),
  ...(sentinelTLS ? { tls: { ...(servername ? { servername } : {}), ...sentinelTLS } } : {}),
})

/**
 * RESP3, so that events and answers share one connection: under RESP2 a subscribed connection answers nothing else.
 * Sentinel speaks RESP3 since Redis 6.
 */
export const createSentinelClient = (
  { host, port, servername }: Endpoint,
  { readSecrets, sentinelCredentials, family, timing }: SentinelSettings,
  clock: Clock,
): SentinelClient => {
  const secrets = new SecretsKeeper(() => shown(readSecrets(), servername), sentinelCredentials)
  let onProgress = (): void => {}
  // ioredis calls it with `new`.
  function Connector(): SentinelConnector {
    return new SentinelConnector(() =>
      openSocket({ host, port }, { tls: secrets.latest.tls, family })
        .once('connect', onProgress)
        .once('secureConnect', onProgress),
    )
  }
  const options = {
    host,
    port,
    Connector: Connector as never,
    ...secrets.latest,
    protocol: 3,
    retryStrategy: () => null,
    enableReadyCheck: false,
    enableOfflineQueue: false,
    maxRetriesPerRequest: null,
    disableClientInfo: true,
    maintNotifications: 'disabled',
    // The link limits the whole handshake.
    connectTimeout: 0,
  } as const
  // A failed renewal is retried, and the next connection reports what is wrong.
  const renewal = {
    secrets,
    clock,
    intervalMs: timing.secretsIntervalMs,
    report: () => {},
    isInTransaction: () => false,
  }
  const client = new SideClient(options)
  client.adapter.use([new Authentication(client.adapter, client.options, renewal)])
  const ended = new AbortController()
  let failure: unknown
  client.on('error', (error) => {
    failure ??= error
  })
  return {
    onFailure(listener) {
      client.on('end', () => listener(failure ?? new Error('the connection was closed')))
    },
    onMessage(listener) {
      client.on('message', listener)
    },
    async open(channels, progressed) {
      onProgress = progressed
      try {
        if (secrets.provided) {
          await secrets.provided.known(ended.signal)
          secrets.refresh(client.options)
          ended.signal.throwIfAborted()
        }
        await client.connect()
        progressed()
        const [runId, isSubscribed = false] = await Promise.all([
          optional(client.call('SENTINEL', 'MYID').then(String), /^NOPERM|unknown.*subcommand/i),
          optional(client.subscribe(...channels).then(() => true)),
        ])
        return { runId, isSubscribed }
      } catch (error) {
        const reason = failure ?? error
        if (isLogOnRefusal(reason)) secrets.provided?.refused()
        throw reason
      }
    },
    // A sentinel that refuses PING has still replied, so it is not silent.
    ping: () => optional(client.ping()),
    async ask(commands) {
      const pipeline = client.pipeline()
      for (const [command, ...args] of commands) pipeline.call(command as string, ...args)
      return (await pipeline.exec()) ?? []
    },
    destroy() {
      ended.abort()
      client.destroy()
    },
  }
}

/** ioredis' own connector would look the host name up again for every attempt. */
class SentinelConnector extends AbstractConnector {
  readonly #open: () => Socket

  constructor(open: () => Socket) {
    super(0)
    this.#open = open
  }

  override async connect(): Promise<Socket> {
    this.stream = this.#open().once('error', (error) => {
      this.firstError = error
    })
    return this.stream
  }
}

/** Resolves with `undefined` if the sentinel replies with an error that `tolerated` matches. */
const optional = <T>(reply: Promise<T>, tolerated = /^NOPERM/): Promise<T | undefined> =>
  reply.catch((error: unknown) => {
    if (error instanceof Error && tolerated.test(error.message)) return undefined
    throw error
  })
