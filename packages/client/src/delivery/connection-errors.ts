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
  /** The listeners that have heard each message. */
  readonly #reported = new Map<string, WeakSet<object>>()

  constructor(client: ClientEventBase) {
    this.#client = client
  }

  /** Returns whether ioredis should emit the error, or print it for lack of a listener. */
  passes(error: Error, listeners: readonly object[]): boolean {
    const heard = this.#reported.get(error.message)
    // A listener that is added during an outage, as by `once()`, would otherwise wait for ever.
    if (heard && listeners.every((listener) => heard.has(listener))) return false
    if (heard || this.#reported.size < MAX_REMEMBERED) this.#reported.set(error.message, new WeakSet(listeners))
    if (listeners.length > 0 || !unheard.hasSubscribers) return true
    unheard.publish({ ...this.#client, error } satisfies ConnectionErrorMessage)
    return false
  }

  /** The outage has ended. */
  forget(): void {
    this.#reported.clear()
  }
}
