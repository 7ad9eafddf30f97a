import type { Options } from '@switchmaster/client'
import type { Redis as IORedis } from 'ioredis'
import type { CommandParser } from 'redis'
import { FAST_NODE_REDIS, LARGE_WRITE_BUFFER } from '../setup/peer-options.js'
import type { Contestant } from './contestants.js'
import { type Driver, RATE_LIMITER } from './workloads.js'

export interface DriverOptions {
  readonly host: string
  readonly port: number
  readonly sentinels: { host: string; port: number }[]
  readonly name: string
  /** Switchmaster's options. A peer gets its equivalents of `commandTimeout` and `keyPrefix`. */
  readonly options?: Options
}

/** The client as it is published, because the repository's build has hundreds of modules and takes more memory. */
const PUBLISHED = '../../../../../client/lib/import.mjs'
const TTL_SECONDS = 600
/** GLIDE's timeout cannot be turned off, and its default of 250 ms is too short for a busy machine. */
const GLIDE_TIMEOUT_MS = 30_000
/** With its default of 1000, GLIDE rejects some commands of 512 callers. */
const GLIDE_MAX_IN_FLIGHT = 100_000

export const ioredisDriver = (client: unknown): Driver => {
  const redis = client as IORedis & { limit(key: string): Promise<unknown> }
  redis.defineCommand('limit', { numberOfKeys: 1, lua: RATE_LIMITER })
  return {
    get: (key) => redis.get(key),
    set: (key, value) => redis.set(key, value),
    incr: (key) => redis.incr(key),
    hgetall: (key) => redis.hgetall(key),
    script: (key) => redis.limit(key),
    pipeline(keys) {
      const pipeline = redis.pipeline()
      for (const key of keys) pipeline.get(key)
      return pipeline.exec()
    },
    multi: (counter, key) => redis.multi().incr(counter).expire(counter, TTL_SECONDS).get(key).exec(),
  }
}

const nodeRedisDriver = async ({ host, port, options = {} }: DriverOptions, RESP: 2 | 3): Promise<Driver> => {
  const { createClient, defineScript } = await import('redis')
  const limit = defineScript({
    SCRIPT: RATE_LIMITER,
    NUMBER_OF_KEYS: 1,
    parseCommand: (parser: CommandParser, key: string) => parser.pushKey(key),
    transformReply: undefined as unknown as () => number,
  })
  const redis = await createClient({
    RESP,
    socket: { host, port, ...(RESP === 2 && LARGE_WRITE_BUFFER) },
    scripts: { limit },
    ...(options.commandTimeout ? { commandOptions: { timeout: options.commandTimeout } } : FAST_NODE_REDIS),
    ...(options.keyPrefix && { keyPrefix: options.keyPrefix }),
  }).connect()
  return {
    get: (key) => redis.get(key),
    set: (key, value) => redis.set(key, value),
    incr: (key) => redis.incr(key),
    hgetall: (key) => redis.hGetAll(key),
    script: (key) => redis.limit(key),
    pipeline(keys) {
      const pipeline = redis.multi()
      for (const key of keys) pipeline.get(key)
      return pipeline.execAsPipeline()
    },
    multi: (counter, key) => redis.multi().incr(counter).expire(counter, TTL_SECONDS).get(key).exec(),
  }
}

/** GLIDE has no option for a key prefix, so its caller adds the prefix. */
const glideDriver = async ({ host, port, options = {} }: DriverOptions): Promise<Driver> => {
  const { Batch, GlideClient, Script } = await import('@valkey/valkey-glide')
  const { commandTimeout: requestTimeout = GLIDE_TIMEOUT_MS, keyPrefix: prefix = '' } = options
  const glide = await GlideClient.createClient({
    addresses: [{ host, port }],
    requestTimeout,
    inflightRequestsLimit: GLIDE_MAX_IN_FLIGHT,
  })
  const limit = new Script(RATE_LIMITER)
  return {
    get: (key) => glide.get(prefix + key),
    set: (key, value) => glide.set(prefix + key, value),
    incr: (key) => glide.incr(prefix + key),
    hgetall: (key) => glide.hgetall(prefix + key),
    script: (key) => glide.invokeScript(limit, { keys: [prefix + key] }),
    pipeline(keys) {
      const batch = new Batch(false)
      for (const key of keys) batch.get(prefix + key)
      return glide.exec(batch, true)
    },
    multi(counter, key) {
      const batch = new Batch(true).incr(prefix + counter).expire(prefix + counter, TTL_SECONDS)
      return glide.exec(batch.get(prefix + key), true)
    },
  }
}

/** Each library is imported on demand, so that the process holds no other. */
export const openDriver = async (
  contestant: Exclude<Contestant, 'raw-socket'>,
  target: DriverOptions,
): Promise<Driver> => {
  const { host, port, sentinels, name, options } = target
  const { commandTimeout, keyPrefix } = options ?? {}
  const direct = { host, port, ...(commandTimeout && { commandTimeout }), ...(keyPrefix && { keyPrefix }) }
  switch (contestant) {
    case 'switchmaster':
      return ioredisDriver(new (await import(PUBLISHED)).Redis({ sentinels, name, durable: false, ...options }))
    case 'ioredis':
      return ioredisDriver(new (await import('ioredis')).Redis(direct))
    case 'ioredis-pipelining':
      return ioredisDriver(new (await import('ioredis')).Redis({ ...direct, enableAutoPipelining: true }))
    case 'iovalkey-pipelining':
      return ioredisDriver(new (await import('iovalkey')).Redis({ ...direct, enableAutoPipelining: true }))
    case 'node-redis':
      return nodeRedisDriver(target, 3)
    case 'node-redis-resp2':
      return nodeRedisDriver(target, 2)
    case 'glide':
      return glideDriver(target)
    default:
      return contestant satisfies never
  }
}
