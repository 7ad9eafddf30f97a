import type { Command, Redis as IORedis } from 'ioredis'
import { systemClock } from '../base/clock.js'
import { insidesOf } from '../client.js'
import { isLogOnAnew } from '../credentials/log-on.js'
import { internals, type Sendable } from '../ioredis/internals.js'
import { isOfHandshake } from '../ioredis/own-command.js'
import type { Options } from '../options/types.js'
import { Redis } from '../redis.js'
import { Handover } from './handover.js'
import type { Handback, Undoing } from './session.js'

type Stream = Parameters<IORedis['sendCommand']>[1]

/** A client of a pool: it knows what its borrower has done to the connection. */
export class PooledRedis extends Redis {
  readonly #handover: Handover = new Handover(internals(this), systemClock)
  #ownListeners: ReadonlyMap<string | symbol, readonly unknown[]> = new Map()

  constructor(...args: unknown[]) {
    super(...(args as [Options & { replyMapping?: undefined }]))
    this.on('error', () => {})
  }

  /** Who listens by now belongs to the pool, and stays. */
  keepListeners(): void {
    this.#ownListeners = new Map(this.eventNames().map((event) => [event, this.listeners(event)]))
  }

  override sendCommand(command: Command, stream?: Stream): unknown {
    // ioredis sends its own greeting, the first one before this class has its fields.
    const isGreeting = !(#handover in this) || isOfHandshake(internals(this), command as unknown as Sendable, stream)
    // A command that the session has seen is being resent.
    const isNew = !isGreeting && !(command as unknown as Sendable).isInSession && !isLogOnAnew(this, command)
    if (isNew) this.#handover.sending(command, stream !== undefined)
    return super.sendCommand(command, stream)
  }

  /** Whether it is connected, and to the right node. */
  get isFit(): boolean {
    return this.#handover.isFit
  }

  /** Whether the borrower has left commands unanswered that end by themselves, such as a write that it has not awaited. */
  get canDrain(): boolean {
    return !this.#handover.isBlocked
  }

  /** To be called when it is given back. */
  verdict(abandoned: boolean): Handback {
    const { session } = insidesOf(this)
    const verdict = this.#handover.verdict(abandoned || !session.isOpen)
    // A pipeline can leave a MULTI open, too.
    return verdict.type !== 'replace' && session.isInMulti ? { type: 'reset', commands: ['discard'] } : verdict
  }

  /** Resolves with whether that worked, in time. */
  undo(commands: readonly Undoing[]): Promise<boolean> {
    return this.#handover.undo(commands, this)
  }

  /** Forgets the borrower. */
  wipe(): void {
    this.#handover.wipe()
    for (const event of this.eventNames()) {
      const own = this.#ownListeners.get(event) ?? []
      for (const listener of this.listeners(event)) {
        if (!own.includes(listener)) this.off(event as string, listener as (...args: unknown[]) => void)
      }
    }
  }

  /** Cuts it off from whoever still holds it. */
  cut(): void {
    this.disconnect()
    this.stream?.destroy()
  }
}
