import type { ClientAdapter } from './adapter.js'
import { ioredis, ioredisFailoverDetector } from './ioredis.js'
import { iovalkey, iovalkeyFailoverDetector } from './iovalkey.js'
import { nodeRedis } from './node-redis.js'
import { pinned } from './pinned.js'
import { switchmaster, switchmasterDurable, switchmasterIsolationFence } from './switchmaster.js'

/** The clients that come with the harness. */
export const ADAPTERS: readonly ClientAdapter[] = [
  switchmaster,
  switchmasterDurable,
  switchmasterIsolationFence,
  ioredis,
  ioredisFailoverDetector,
  iovalkey,
  iovalkeyFailoverDetector,
  nodeRedis,
  pinned,
]

/** The client of this name. */
export const adapterNamed = (name: string): ClientAdapter => {
  const adapter = ADAPTERS.find((candidate) => candidate.name === name)
  if (adapter) return adapter
  throw new Error(`Unknown client ${name}. Available clients: ${ADAPTERS.map((known) => known.name).join(', ')}.`)
}
