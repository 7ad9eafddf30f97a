import type { Clock } from '../base/clock.js'
import { sleep } from '../base/sleep.js'
import type { Commands } from '../server/exchange.js'
import type { AdminConnection } from './admin.js'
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
export class WritePause {
  readonly #node: AdminConnection
  readonly #clock: Clock
  #leaseMs: number
  readonly #startedAt: number
  #sealed = true
  #heldUntil: number
  readonly #abandoned = new AbortController()

  constructor(node: AdminConnection, clock: Clock, downAfterMs: number) {
    this.#node = node
    this.#clock = clock
    this.#leaseMs = leaseFor(downAfterMs)
    this.#startedAt = clock.now()
    this.#heldUntil = this.#startedAt + this.#leaseMs
  }

  /** If it rejects, the master may be paused all the same. */
  async begin(): Promise<void> {
    await this.#renew().finally(() => {
      // From here on, keeping or ending the pause matters more than the lock.
      this.#node.mayConnect = true
    })
    this.#keep().catch(() => {})
  }

  /** How long it holds without another renewal. */
  get remainingMs(): number {
    return this.#heldUntil - this.#clock.now()
  }

  /** Whether it has held without a break until now. */
  get isSealed(): boolean {
    return this.#sealed && this.remainingMs > 0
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
    this.#abandoned.abort()
  }

  /** Lets writes go on. Where the master cannot be told, the pause runs out by itself. */
  async end(): Promise<void> {
    this.abandon()
    await this.#node.insist([['CLIENT', 'UNPAUSE']]).catch(() => {})
  }

  /** Sends commands to the master in order with the renewals, so that none of those can overtake the end of the pause. */
  tell(commands: Commands): Promise<unknown[]> {
    return this.#node.tell(commands)
  }

  /** Whether the node is known to refuse writes without a pause. */
  async refusesWrites(): Promise<boolean> {
    const [info] = await this.#node.insist([['INFO', 'replication']]).catch(() => [])
    return /^(?:slave|replica)_read_only:1/m.test(String(info))
  }

  /** It ends at the demotion, after which the hook may release the node. A renewal that fails shows in `remainingMs`. */
  async #keep(): Promise<void> {
    const { signal } = this.#abandoned
    for (;;) {
      await sleep(this.#clock, this.#leaseMs / RENEWALS, signal)
      if ((await this.refusesWrites()) || signal.aborted) return
      await this.#renew().catch(() => {})
    }
  }

  async #renew(): Promise<void> {
    const [askedAt, leaseMs] = [this.#clock.now(), this.#leaseMs]
    this.#sealed &&= askedAt < this.#heldUntil
    const [reply] = await this.tell([['CLIENT', 'PAUSE', String(Math.round(leaseMs)), 'WRITE']])
    if (reply instanceof Error) throw commandRefused('CLIENT PAUSE WRITE', reply)
    this.#heldUntil = askedAt + leaseMs
  }
}
