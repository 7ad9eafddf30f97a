import type { Socket } from 'node:net'
import type { Internals, Sendable } from './internals.js'

interface SocketTimer {
  socketTimeoutTimer: NodeJS.Timeout | undefined
  setSocketTimeout?(): void
  armSocketTimeout(): void
}

export interface SocketTimeout {
  /** Starts the timer, unless it is running. Data from the server stops it. */
  arm(): void
  /** Gives the timer back to ioredis. */
  release(): void
}

/**
 * Takes over `socketTimeout` for the current connection. ioredis runs it while its queue has commands, and would end a
 * healthy connection whose replies have arrived but are withheld.
 */
export const takeSocketTimeout = (redis: Internals): SocketTimeout | undefined => {
  if (redis.options.socketTimeout === undefined) return undefined
  const timer = redis as Internals & SocketTimer
  timer.setSocketTimeout = () => {}
  ;(redis.stream as Socket).prependListener('data', () => {
    clearTimeout(timer.socketTimeoutTimer)
    timer.socketTimeoutTimer = undefined
  })
  return {
    arm: () => timer.socketTimeoutTimer ?? timer.armSocketTimeout(),
    release: () => delete timer.setSocketTimeout,
  }
}

/** Keeps `blockingTimeout` from resolving a command with `null` after the server has served it. */
export const stopBlockingTimeout = (command: Sendable & { _blockingTimeoutTimer?: NodeJS.Timeout }): void => {
  clearTimeout(command._blockingTimeoutTimer)
  Object.assign(command, { setBlockingTimeout: () => {} })
}
