import type { Clock } from '../base/clock.js'
import type { Access } from '../connection/access.js'
import type { Commands } from '../server/exchange.js'
import { AdminConnection } from './admin.js'
import { commandRefused } from './errors.js'

/**
 * How long the master holds writes back after it was last told to, once a sentinel replaces it: what it takes from then on
 * is lost, and this process may stand still for a while.
 */
const REPLACED_LEASE_MS = 3000

/**
 * The same before that, when all is as it was if this process dies: the sentinels' greetings are held back as well, and
 * they take a master for down that is silent for `downAfterMs`.
 */
const leaseFor = (downAfterMs: number): number => Math.min(REPLACED_LEASE_MS, (downAfterMs * 3) / 4)

/** How often it is renewed while it lasts once. */
const RENEWALS = 6

/**
 * Writes held back by a master (CLIENT PAUSE WRITE, Redis 6.2), for as long as this process lives and wants it. Reads go
 * on, replication goes on.
 */
export class WritePause implements Disposable {
  #connection: AdminConnection
  #turn: Promise<unknown> = Promise.resolve()
  readonly #access: Access
  #leaseMs: number
  readonly #startedAt: number
  #sealed = true
  #heldUntil: number
  #renewal: Promise<void> | undefined
  #stopRenewing: () => void = () => {}

  private constructor(connection: AdminConnection, access: Access, downAfterMs: number) {
    this.#connection = connection
    this.#access = access
    this.#leaseMs = leaseFor(downAfterMs)
    this.#startedAt = this.#clock.now()
    this.#heldUntil = this.#startedAt + this.#leaseMs
  }

  static async begin(connection: AdminConnection, access: Access, downAfterMs: number): Promise<WritePause> {
    const pause = new WritePause(connection, access, downAfterMs)
    const [reply] = await connection.tell([pause.#command]).catch(async (error: unknown) => {
      // It may be the answer that was lost.
      await pause.end()
      pause[Symbol.dispose]()
      throw error
    })
    if (reply instanceof Error) throw commandRefused('CLIENT PAUSE WRITE', reply)
    pause.#schedule()
    return pause
  }

  /** Whether it holds now. */
  get isHeld(): boolean {
    return this.#clock.now() < this.#heldUntil
  }

  /** Whether it has held without a break until now. */
  get isSealed(): boolean {
    return this.#sealed && this.isHeld
  }

  get elapsedMs(): number {
    return Math.round(this.#clock.now() - this.#startedAt)
  }

  /** To be called before a sentinel replaces the master. Rejects where the master gives no answer. */
  async prolong(): Promise<void> {
    this.#leaseMs = REPLACED_LEASE_MS
    await this.#renew()
  }

  /** Stops renewing it and leaves it to run out: somebody else may have paused the same master. */
  abandon(): void {
    this.#stopRenewing()
  }

  /** Lets writes go on. Where the master cannot be told, the pause runs out by itself. */
  async end(): Promise<void> {
    this.abandon()
    const unpause = () => this.tell([['CLIENT', 'UNPAUSE']])
    await unpause()
      .catch(unpause)
      .catch(() => {})
  }

  /**
   * Sends commands to the master in order with the renewals, so that none of those can overtake the end of the pause. It
   * reconnects first where the connection was lost.
   */
  tell(commands: Commands): Promise<unknown[]> {
    const replies = this.#turn.then(async () => {
      if (this.#connection.isClosed) {
        this.#connection = await AdminConnection.open(this.#connection.address, this.#access)
      }
      return this.#connection.tell(commands)
    })
    this.#turn = replies.catch(() => {})
    return replies
  }

  [Symbol.dispose](): void {
    this.abandon()
    void this.#turn.then(() => this.#connection[Symbol.dispose]())
  }

  get #clock(): Clock {
    return this.#access.settings.clock
  }

  get #command(): readonly string[] {
    return ['CLIENT', 'PAUSE', String(Math.round(this.#leaseMs)), 'WRITE']
  }

  #schedule(): void {
    this.#stopRenewing = this.#clock.after(this.#leaseMs / RENEWALS, () => {
      // A renewal that fails shows in `isHeld`. Renewals do not pile up behind a master that does not answer.
      this.#renewal ??= this.#renew()
        .catch(() => {})
        .finally(() => {
          this.#renewal = undefined
        })
      this.#schedule()
    })
  }

  async #renew(): Promise<void> {
    const askedAt = this.#clock.now()
    this.#sealed &&= askedAt < this.#heldUntil
    const [reply] = await this.tell([this.#command])
    if (reply instanceof Error) throw commandRefused('CLIENT PAUSE WRITE', reply)
    this.#heldUntil = askedAt + this.#leaseMs
  }
}
