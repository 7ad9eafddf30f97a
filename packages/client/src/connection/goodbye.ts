import type { Redis } from 'ioredis'
import type { Clock } from '../base/clock.js'
import type { Adapter } from '../ioredis/adapter.js'

/** Options of {@link Redis.close}. */
export interface CloseOptions {
  /**
   * How long to wait for outstanding replies, in milliseconds. 0 does not wait.
   * @default 1000
   */
  readonly drainMs?: number | undefined
}

type Closing = Pick<Redis, 'status' | 'quit' | 'disconnect'> & { once(event: 'end', listener: () => void): unknown }

/** Waits for the answers to all that was sent, for so many milliseconds at most: QUIT is answered after them. */
const goodbye = (redis: Closing, drainMs: number, clock: Clock): Promise<void> =>
  new Promise((resolve) => {
    const cancel = clock.after(drainMs, resolve)
    const over = () => {
      cancel()
      resolve()
    }
    redis.quit().then(over, over)
  })

/** Ends a client, and resolves when its socket is free. */
export const closeClient = async (
  redis: Closing,
  adapter: Pick<Adapter, 'destroySocket'>,
  drainMs: number,
  clock: Clock,
): Promise<void> => {
  if (redis.status === 'end') return
  const ended = new Promise<void>((resolve) => redis.once('end', () => resolve()))
  // Without a connection, QUIT waits behind the commands that wait for one; if there are none, it resolves at once.
  if (redis.status !== 'wait' && drainMs > 0) await goodbye(redis, drainMs, clock)
  redis.disconnect()
  adapter.destroySocket()
  await ended
}
