import { Redis, type RedisOptions } from 'ioredis'
import { type ClientAdapter, observed, type TrafficClient } from './adapter.js'
import { type ClientSettings, settingsFrom, userOf } from './settings.js'

/** ioredis' options without the one that its constructor declares in a way that exact optional types refuse. */
export type IoredisOptions = Omit<RedisOptions, 'replyMapping'>

/** A further client of ioredis' family, which does nothing but listen. */
interface Subscriber {
  subscribe(channel: string): Promise<unknown>
  on(event: 'message', listener: (channel: string, message: string) => void): unknown
  on(event: 'error', listener: (error: unknown) => void): unknown
  disconnect(): void
}

/** How long a replica may take to hold a write, in milliseconds. */
export const DURABLE_MS: number = 1_000

/** What such a client says of its connection. */
const CONNECTION_STATES = ['close', 'reconnecting', 'ready', 'end'] as const

type ConnectionState = (typeof CONNECTION_STATES)[number]

/** What the harness needs of a client of ioredis' family. */
export interface IoredisLike {
  rpush(key: string, id: string): Promise<unknown>
  llen(key: string): Promise<number>
  pipeline(commands: unknown[][]): { exec(): Promise<[error: Error | null, reply: unknown][] | null> }
  duplicate(): Subscriber
  ping(): Promise<unknown>
  disconnect(): void
  on(event: 'error', listener: (error: unknown) => void): unknown
  on(event: ConnectionState, listener: () => void): unknown
  readonly stream?: {
    readonly remoteAddress?: string | undefined
    readonly remotePort?: number | undefined
  }
}

/** Traffic over any client that has ioredis' methods. */
export const trafficOf = (redis: IoredisLike, key: string, close?: () => Promise<void>): TrafficClient => {
  // A client without a listener prints each error of its connection.
  redis.on('error', () => {})
  const ready = observed(redis.ping().then(() => {}))
  const subscribers: Subscriber[] = []
  const closeOwn = close ?? (async () => redis.disconnect())
  return {
    ready: () => ready,
    write: async (id) => {
      await redis.rpush(key, id)
      // The reply is handed over in the turn in which it was read, so the socket is still the one it came by.
      const { remoteAddress, remotePort } = redis.stream ?? {}
      return remoteAddress === undefined ? undefined : `${remoteAddress}:${remotePort}`
    },
    durable: async (id) => {
      // One after the other on one connection, as WAIT needs it.
      const [pushed, waited] =
        (await redis
          .pipeline([
            ['rpush', key, id],
            ['wait', 1, DURABLE_MS],
          ])
          .exec()) ?? []
      const error = pushed?.[0] ?? waited?.[0]
      if (error) throw error
      if (!(Number(waited?.[1]) >= 1)) throw new Error('no replica acknowledged the write')
    },
    read: () => redis.llen(key),
    subscribe: async (channel, listener) => {
      const subscriber = redis.duplicate()
      subscribers.push(subscriber)
      subscriber.on('error', () => {})
      subscriber.on('message', (_, message) => listener(message))
      await subscriber.subscribe(channel)
    },
    watchState: (listener) => {
      for (const state of CONNECTION_STATES) redis.on(state, () => listener(state))
    },
    close: async () => {
      for (const subscriber of subscribers) subscriber.disconnect()
      await closeOwn()
    },
  }
}

/** What a client of ioredis' family takes to find the master through the sentinels, and nothing else. */
interface SentinelOptions {
  sentinels: { host: string; port: number }[]
  name: string
  username?: string
  password?: string
  sentinelUsername?: string
  sentinelPassword?: string
  tls?: NonNullable<ClientSettings['tls']>
  sentinelTLS?: NonNullable<ClientSettings['tls']>
  enableTLSForSentinelMode?: boolean
}

/** The same settings as such a client has them. */
export const sentinelOptions = (settings: ClientSettings): SentinelOptions => {
  const { sentinels, name, sentinelUsername, sentinelPassword, tls } = settings
  return {
    sentinels: [...sentinels],
    name,
    ...userOf(settings),
    ...(sentinelUsername === undefined ? {} : { sentinelUsername }),
    ...(sentinelPassword === undefined ? {} : { sentinelPassword }),
    ...(tls ? { tls, sentinelTLS: tls, enableTLSForSentinelMode: true } : {}),
  }
}

/** ioredis with these options. */
const ioredisWith = (name: string, extra: IoredisOptions): ClientAdapter => ({
  name,
  open: ({ env, key }) => trafficOf(new Redis({ ...sentinelOptions(settingsFrom(env)), ...extra }), key),
})

/** ioredis with default options. */
export const ioredis: ClientAdapter = ioredisWith('ioredis', {})

/** ioredis with `failoverDetector`, which subscribes to the sentinels. */
export const ioredisFailoverDetector: ClientAdapter = ioredisWith('ioredis-failover-detector', {
  failoverDetector: true,
})
