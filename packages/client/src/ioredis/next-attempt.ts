import type { EventEmitter } from 'node:events'

/** Resolves when a reconnecting client is ready, and rejects with `error` if its next connection closes or it ends first. */
export const nextAttempt = (client: Pick<EventEmitter, 'once' | 'off'>, error: unknown): Promise<void> =>
  new Promise((resolve, reject) => {
    const finish = (settle: () => void) => (): void => {
      client.off('ready', ready).off('close', failed).off('end', failed)
      settle()
    }
    const ready = finish(resolve)
    const failed = finish(() => reject(error))
    client.once('ready', ready).once('close', failed).once('end', failed)
  })
