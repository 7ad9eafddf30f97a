import type { Clock } from '../base/clock.js'

/**
 * Measures how long an application goes without replies when a connection is replaced. A frozen or partitioned master
 * falls silent long before its connection is given up, and that time counts too.
 */
export class Outage {
  readonly #clock: Clock
  /** When the last reply arrived, or the first command was sent after a time without any. */
  #activeAt = 0
  #since: number | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** For how long the server has sent nothing. It has a meaning only while a reply is due. */
  get silentMs(): number {
    return this.#clock.now() - this.#activeAt
  }

  /** Returns the length of the silence that has ended. */
  active(): number {
    const before = this.#activeAt
    this.#activeAt = this.#clock.now()
    return this.#activeAt - before
  }

  /** `isReplyDue` means that a command was in flight which does not block. */
  lost(isReplyDue: boolean): void {
    this.#since ??= isReplyDue ? this.#activeAt : this.#clock.now()
  }

  /** The client has ended, so the time until the application connects it again is no outage. */
  cancel(): void {
    this.#since = undefined
  }

  /** Returns the length of the outage that a new connection has ended, in milliseconds, if there was one. */
  end(): number | undefined {
    this.active()
    const ms = this.#since === undefined ? undefined : Math.round(this.#activeAt - this.#since)
    this.#since = undefined
    return ms
  }
}
