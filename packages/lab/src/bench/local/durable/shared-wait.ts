import type { Redis as IORedis } from 'ioredis'

/** Resolves when a replica has the writes that the caller issues in this tick. */
export type Wait = () => Promise<unknown>

type Waiter = Pick<IORedis, 'wait'>

/** Sends one `WAIT` behind all the writes of a tick. It blocks the connection for a round trip to the replica. */
export const waitPerTick = (redis: Waiter): Wait => {
  let pending: Promise<unknown> | undefined
  return () =>
    (pending ??= new Promise((resolve) => process.nextTick(resolve)).then(() => {
      pending = undefined
      return redis.wait(1, 1_000)
    }))
}

/** Keeps one `WAIT` outstanding. It does not cover the writes that follow it, so these share the next one. */
export const waitOneAtATime = (redis: Waiter): Wait => {
  const wait = waitPerTick(redis)
  let outstanding: Promise<unknown> = Promise.resolve()
  let next: Promise<unknown> | undefined
  const send = (): Promise<unknown> => {
    next = undefined
    outstanding = wait()
    return outstanding
  }
  return () => (next ??= outstanding.then(send, send))
}
