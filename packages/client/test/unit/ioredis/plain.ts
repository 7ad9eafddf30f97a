import { Redis as IORedis, type RedisOptions } from 'ioredis'
import type { Internals as Private } from '../../../src/ioredis/internals.js'
import type { Send } from '../../../src/ioredis/stage.js'
import type { SilentServer } from './silent-server.js'

/** ioredis has another class for another mapping of replies. */
export type Options = RedisOptions & { readonly replyMapping?: 'legacy' }

type Internals = Private & { sendCommand: Send }

interface Plain {
  readonly redis: IORedis
  readonly inside: Internals
}

/** A plain ioredis that has not connected yet. */
export const plain = ({ port }: SilentServer, options: Options = {}): Plain => {
  const redis = new IORedis({
    port,
    host: '127.0.0.1',
    lazyConnect: true,
    protocol: 2,
    disableClientInfo: true,
    enableReadyCheck: false,
    retryStrategy: () => 1,
    ...options,
  })
  redis.on('error', () => {})
  return { redis, inside: redis as unknown as Internals }
}

/** One that is ready. */
export const connect = async (server: SilentServer, options: Options = {}): Promise<Plain> => {
  const client = plain(server, options)
  await client.redis.connect()
  return client
}

/** Calls `look` when ioredis has entered a state, before it goes on. */
export const at = (inside: Internals, state: string, look: () => void): void => {
  const setStatus = inside.setStatus.bind(inside)
  inside.setStatus = (status, argument) => {
    setStatus(status, argument)
    if (status === state) look()
  }
}
