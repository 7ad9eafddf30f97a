import { channel } from 'node:diagnostics_channel'
import type { ClientEventBase } from '../base/client-name.js'

/** What is published of an `error` event that has no listener. */
export interface ConnectionErrorMessage extends ClientEventBase {
  readonly error: Error
}

const unheard = channel('switchmaster:connection-error')

/** An outage has a few different errors. This bounds the memory if their messages keep changing. */
const MAX_REMEMBERED = 100

/** Every attempt to reconnect fails with an error, which is worth reporting once in each outage. */
export class ConnectionErrors {
  readonly #client: ClientEventBase
  readonly #reported = new Set<string>()

  constructor(client: ClientEventBase) {
    this.#client = client
  }

  /** Returns whether ioredis should emit the error, or print it for lack of a listener. */
  passes(error: Error, hasListener: boolean): boolean {
    if (this.#reported.has(error.message)) return false
    if (this.#reported.size < MAX_REMEMBERED) this.#reported.add(error.message)
    if (hasListener || !unheard.hasSubscribers) return true
    unheard.publish({ ...this.#client, error } satisfies ConnectionErrorMessage)
    return false
  }

  /** The outage has ended. */
  forget(): void {
    this.#reported.clear()
  }
}
