import { type Clock, queueMicrotask } from '../base/clock.js'
import { sleep } from '../base/sleep.js'
import type { Sendable } from '../ioredis/command.js'
import { delayReply, onResult } from '../ioredis/results.js'

/** Connections that a client opens beside its main one: for replica reads, or for durable writes. */
export interface SideConnections {
  /** Whether every command that depends on them has been answered. */
  readonly isIdle: boolean
  /** Rejects what is unanswered and frees the sockets. The next command may open them again. */
  end(): Promise<void>
}

/**
 * | state | entered by | the side connections |
 * |---|---|---|
 * | `open` | the constructor, `connect()` | take commands |
 * | `quitting` | QUIT | finish what they have; `disconnect()` ends them |
 * | `closing` | `close()` | finish what they have, within `drainMs` |
 * | `closed` | `disconnect()`, the end of the main connection or of a drain | have ended |
 */
export type SessionState = 'open' | 'quitting' | 'closing' | 'closed'

const DRAIN_POLL_MS = 2

/** The open or closing state of a session, and what it means for the side connections. */
export class Shutdown {
  readonly #clock: Clock
  readonly #sides: SideConnections[] = []
  #state: SessionState = 'open'
  /** Counts the calls of `connect()` that reopened the session, so that an earlier drain leaves it alone. */
  #generation = 0
  #isAnsweringQuit = false
  #hasEnded = false
  /** `close()` lets the main connection reconnect for its outstanding commands, which must not reopen the session. */
  #isClosingMain = false

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get state(): SessionState {
    return this.#state
  }

  attach(side: SideConnections): void {
    this.#sides.push(side)
  }

  reopen(): void {
    if (this.#state !== 'open') this.#generation++
    this.#state = 'open'
  }

  /** Delays the reply to QUIT until the commands issued before it are answered on every connection. */
  quit(command: Sendable): void {
    if (this.#state !== 'open') return
    this.#state = 'quitting'
    onResult(command, (error) => error && this.#state === 'quitting' && this.#quitFailed())
    delayReply(command, () => {
      this.#isAnsweringQuit = true
      queueMicrotask(() => {
        this.#isAnsweringQuit = false
      })
      const drained = this.#drain(Number.POSITIVE_INFINITY)
      return this.#sides.length === 0 ? undefined : drained
    })
  }

  close(drainMs: number): Promise<void> {
    if (this.#state !== 'closed') this.#state = 'closing'
    this.#isClosingMain = !this.#hasEnded
    return this.#drain(drainMs)
  }

  disconnect(): void {
    if (this.#state === 'open') void this.#end()
    if (this.#state !== 'quitting' || this.#isAnsweringQuit) return
    // ioredis answers a QUIT without a connection by calling disconnect() first, which must not cut the drain short.
    queueMicrotask(() => {
      if (this.#state === 'quitting' && !this.#isAnsweringQuit) void this.#end()
    })
  }

  /** The status of the main connection has changed. */
  statusChanged(status: string): void {
    this.#hasEnded = status === 'end'
    if (this.#hasEnded) this.#isClosingMain = false
    if (status === 'connecting' && this.#state === 'closed' && !this.#isClosingMain) this.reopen()
    if (this.#hasEnded && this.#state === 'open') void this.#end()
  }

  #quitFailed(): void {
    if (this.#hasEnded) void this.#drain(Number.POSITIVE_INFINITY)
    else this.#state = 'open'
  }

  async #drain(limitMs: number): Promise<void> {
    const generation = this.#generation
    const deadline = this.#clock.now() + limitMs
    const isBusy = () => this.#state !== 'closed' && this.#sides.some(({ isIdle }) => !isIdle)
    while (isBusy() && this.#clock.now() < deadline) await sleep(this.#clock, DRAIN_POLL_MS)
    if (generation === this.#generation) await this.#end()
  }

  async #end(): Promise<void> {
    this.#state = 'closed'
    await Promise.all(this.#sides.map((side) => side.end()))
  }
}
