import { Socket } from 'node:net'
import type { AbstractConnector } from 'ioredis'
import type { Clock } from '../base/clock.js'
import { configError } from '../base/errors.js'
import { within } from '../base/within.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { Item } from '../ioredis/command.js'
import type { Deliver, Stage } from '../ioredis/stage.js'
import { CONNECT_TIMEOUT_MS } from '../options/defaults.js'
import type { SecretsKeeper } from './secrets-keeper.js'

const REFUSED = /^(WRONGPASS|NOAUTH)\b/

/** Makes each connection of a standalone client wait for the function `credentials`, which ioredis does not know. */
export class DirectLogin implements Stage {
  readonly #redis: Adapter
  readonly #secrets: SecretsKeeper
  readonly #clock: Clock
  #attempt: AbortController | undefined

  constructor(redis: Adapter, secrets: SecretsKeeper, clock: Clock) {
    this.#redis = redis
    this.#secrets = secrets
    this.#clock = clock
    const connector = redis.connector as AbstractConnector
    const connect = connector.connect.bind(connector)
    const disconnect = connector.disconnect.bind(connector)
    connector.connect = async (emit) => {
      this.#attempt = new AbortController()
      const { signal } = this.#attempt
      delete connector.firstError
      try {
        await this.#loadCredentials(signal)
        signal.throwIfAborted()
      } catch (error) {
        if (!signal.aborted) connector.firstError = error as Error
        // ioredis would end the client after a rejection, but it reports a destroyed socket and tries again.
        return new Socket().destroy()
      }
      return connect(emit)
    }
    connector.disconnect = () => {
      this.#attempt?.abort()
      disconnect()
    }
  }

  reply(item: Item, reply: unknown, next: Deliver): void {
    if (this.#redis.status === 'connect' && reply instanceof Error && REFUSED.test(reply.message))
      this.#secrets.provided?.refused()
    next(item, reply)
  }

  async #loadCredentials(signal: AbortSignal): Promise<void> {
    const { options } = this.#redis
    const ms = options.connectTimeout || CONNECT_TIMEOUT_MS
    const late = configError(`The function credentials did not return within ${ms} ms (connectTimeout).`)
    await within({ clock: this.#clock, ms, late, signal }, async (limit) => this.#secrets.provided?.known(limit))
    this.#secrets.tryRefresh(options)
  }
}
