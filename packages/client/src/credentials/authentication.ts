import { isDeepStrictEqual } from 'node:util'
import type { RedisOptions } from 'ioredis'
import type { Clock } from '../base/clock.js'
import type { Adapter } from '../ioredis/adapter.js'
import { ownCommand, type Sendable } from '../ioredis/command.js'
import type { Auth } from '../ioredis/internals.js'
import type { Stage, Status } from '../ioredis/stage.js'
import type { SecretsKeeper } from './secrets-keeper.js'

/** What ioredis authenticates with. A user may have no password. */
export const authOf = ({ username, password }: RedisOptions): Auth => (username ? [username, password] : password)

/** When the secrets of a connection are read again. */
export interface Renewal {
  readonly secrets: SecretsKeeper
  readonly clock: Clock
  readonly intervalMs: number
  /** Gets the error of a renewal, which is retried. */
  readonly report: (error: Error) => void
  /** Whether AUTH would become a part of the application's transaction. */
  readonly isInTransaction: () => boolean
}

/** A transaction ends soon. */
const AFTER_TRANSACTION_MS = 1000

/**
 * Keeps a connection authenticated with the current credentials in `options`, because a server ends the connections of a
 * user that is deleted or whose token has expired.
 */
export class Authentication implements Stage {
  readonly #redis: Adapter
  readonly #options: RedisOptions
  readonly #renewal: Renewal | undefined
  readonly #unanswered = new Set<Sendable>()
  #cancel: () => void = () => {}

  constructor(redis: Adapter, options: RedisOptions, renewal?: Renewal) {
    this.#redis = redis
    this.#options = options
    this.#renewal = renewal
  }

  status(status: Status): void {
    // ioredis read the credentials before the node was known, and before a provider could answer.
    if (status === 'connect') this.#redis.auth = authOf(this.#options)
    // The next connection authenticates with what is current then. A resent AUTH could undo that.
    if (status === 'closing') for (const command of this.#unanswered) command.resolve('OK')
    if (status === 'closing' || status === 'end') this.#cancel()
    if (status === 'ready' && this.#renewal) this.#schedule(this.#renewal, this.#renewal.intervalMs)
  }

  /** Sends AUTH if the credentials have changed since the connection has authenticated. */
  async update(): Promise<void> {
    const redis = this.#redis
    const [before, auth] = [redis.auth, authOf(this.#options)]
    if (!auth || isDeepStrictEqual(before, auth)) return
    const command = ownCommand('auth', [auth].flat())
    redis.auth = auth
    this.#unanswered.add(command)
    try {
      await redis.send(command)
    } catch (error) {
      // The server may learn the new credentials later than this process, so the next update retries them.
      redis.auth = before
      throw error
    } finally {
      this.#unanswered.delete(command)
    }
  }

  #schedule(renewal: Renewal, ms: number): void {
    this.#cancel()
    this.#cancel = renewal.clock.after(ms, () => void this.#renew(renewal).catch(renewal.report))
  }

  async #renew(renewal: Renewal): Promise<void> {
    // The next renewal is scheduled first, because AUTH can wait indefinitely behind a blocking command.
    this.#schedule(renewal, renewal.intervalMs)
    await renewal.secrets.renew(this.#options)
    if (this.#redis.status !== 'ready' || this.#redis.isResp2Subscriber) return
    if (renewal.isInTransaction()) this.#schedule(renewal, AFTER_TRANSACTION_MS)
    else await this.update()
  }
}
