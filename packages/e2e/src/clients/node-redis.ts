import { createRequire } from 'node:module'
import { setTimeout as sleep } from 'node:timers/promises'
import { type ClientAdapter, observed } from './adapter.js'
import { settingsFrom, userOf } from './settings.js'

const require = createRequire(import.meta.url)

/** `destroy()` does not come to an end while the client is connecting to a sentinel that does not answer. */
const DESTROY_TIMEOUT_MS = 1_000

const atMost = async (ms: number, promise: Promise<unknown>): Promise<void> => {
  const patience = new AbortController()
  await Promise.race([promise, sleep(ms, undefined, { signal: patience.signal }).catch(() => {})])
  patience.abort()
}

interface NodeRedisOptions {
  readonly scanInterval?: number
  readonly sentinelClientOptions?: {
    readonly pingInterval: number
    readonly socket: { readonly socketTimeout: number }
  }
}

/** The Sentinel client of node-redis with these options. */
export const nodeRedisWith = (label: string, extra: NodeRedisOptions): ClientAdapter => ({
  name: label,
  open: ({ env, key }) => {
    // Not before: it takes longer to load than all the rest, and most who use the harness bring a client of their own.
    const { createSentinel } = require('redis') as typeof import('redis')
    const settings = settingsFrom(env)
    const { sentinels, name, sentinelPassword, tls } = settings
    const socket = tls ? { tls: true as const, ...tls } : {}
    const sentinel = createSentinel({
      ...extra,
      name,
      sentinelRootNodes: [...sentinels],
      nodeClientOptions: { socket, ...userOf(settings) },
      sentinelClientOptions: {
        ...extra.sentinelClientOptions,
        socket: { ...socket, ...extra.sentinelClientOptions?.socket },
        ...(sentinelPassword === undefined ? {} : { password: sentinelPassword }),
      },
    })
    sentinel.on('error', () => {})
    const ready = observed(sentinel.connect().then(() => {}))
    return {
      ready: () => ready,
      write: async (id) => {
        await sentinel.rPush(key, id)
        return undefined
      },
      read: () => sentinel.lLen(key),
      subscribe: (channel, listener) => sentinel.subscribe(channel, listener),
      close: () =>
        atMost(
          DESTROY_TIMEOUT_MS,
          sentinel.destroy().catch(() => {}),
        ),
    }
  },
})

/** The Sentinel client of node-redis with default options. It does not report which server replied. */
export const nodeRedis: ClientAdapter = nodeRedisWith('node-redis', {})
