import { hook, type Internals, type Sendable } from './internals.js'

/**
 * Tells the commands that ioredis issues on a new connection from those of the program. Its ready handler runs without
 * a pause: it sets the status, resends, flushes the offline queue, and selects the database that it began with. Each
 * SELECT in between only restores the database of a resent command.
 */
export class ReadyHandler {
  #phase: 'idle' | 'resending' | 'last-select' = 'idle'

  constructor(redis: Internals) {
    let selected: number | undefined
    hook(redis, 'setStatus', (base, status, argument) => {
      this.#phase = status === 'ready' && !redis.options.monitor ? 'resending' : 'idle'
      base(status, argument)
      selected = redis.condition?.select
    })
    hook(redis, 'flushOfflineQueue', (base) => {
      base()
      this.#phase = this.#phase === 'resending' && redis.condition?.select !== selected ? 'last-select' : 'idle'
    })
  }

  /** To be asked once for each command, when it first passes `sendCommand()`. */
  hasIssued({ name }: Sendable): boolean {
    if (this.#phase === 'idle') return false
    if (this.#phase === 'last-select' && name === 'select') this.#phase = 'idle'
    return true
  }
}
