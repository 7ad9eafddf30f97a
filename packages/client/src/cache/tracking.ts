import type { Clock } from '../base/clock.js'
import { blocks } from '../commands/blocking.js'
import type { Internals } from '../ioredis/internals.js'

/** Sends a command of the cache's own behind those that have been issued, and reports how it ended. */
export type Ask = (
  name: string,
  args: readonly unknown[],
  done: (error: Error | undefined, reply?: unknown) => void,
) => void

export interface TrackingParts {
  readonly redis: Internals
  readonly clock: Clock
  readonly leaseMs: number
  readonly hasFieldExpiry: boolean
  readonly ask: Ask
  /** Whether a heartbeat is needed now, and can be sent without becoming part of a transaction. */
  readonly wantsHeartbeat: () => boolean
  /** `keys` is `null` if every key has changed. */
  readonly invalidated: (keys: readonly unknown[] | null) => void
  /** Tracking has not been turned on, so nothing that was read meanwhile may be kept. */
  readonly failed: (error: Error) => void
}

/** The lease survives one heartbeat that is late by a third of its length. */
const HEARTBEATS_PER_LEASE = 3

/**
 * The server's tracking of one connection, and the lease under which cached replies may be served.
 *
 * Replies and invalidations share the connection. The reply to a command that was issued at some time therefore proves
 * that every invalidation from before that time has been read, and the lease runs from that time.
 */
export class Tracking {
  readonly stream: Internals['stream']
  /** Counts the revocations. A reply proves nothing if there has been one since its command was issued. */
  generation = 0
  leaseEnd: number = Number.NEGATIVE_INFINITY
  /** Cleared when the server turns out not to know HPTTL. */
  hasFieldExpiry: boolean
  readonly #parts: TrackingParts
  #state: 'off' | 'on' | 'ended' = 'off'
  #isPinging = false
  #cancelHeartbeat: () => void = () => {}

  constructor(parts: TrackingParts) {
    const { stream, dataHandler } = parts.redis
    this.#parts = parts
    this.stream = stream
    this.hasFieldExpiry = parts.hasFieldExpiry
    if (!dataHandler) return
    const { returnPush } = dataHandler
    dataHandler.returnPush = (push) => {
      if (!Array.isArray(push) || String(push[0]) !== 'invalidate') returnPush.call(dataHandler, push)
      else if (this.#state === 'on') parts.invalidated(Array.isArray(push[1]) ? push[1] : null)
    }
  }

  get hasEnded(): boolean {
    return this.#state === 'ended'
  }

  /** Turns tracking on ahead of the first cacheable read, so a connection that has none costs the server nothing. */
  start(): void {
    if (this.#state !== 'off') return
    this.#state = 'on'
    this.#scheduleHeartbeat()
    this.#parts.ask('client', ['tracking', 'on'], (error) => {
      if (!error || this.#state !== 'on') return
      this.#state = 'off'
      this.#cancelHeartbeat()
      this.#parts.failed(error)
    })
  }

  /** Takes the successful reply to a command that was issued at `issuedAt`, in this `generation`. */
  renew(issuedAt: number, generation: number): void {
    if (generation === this.generation) this.leaseEnd = Math.max(this.leaseEnd, issuedAt + this.#parts.leaseMs)
  }

  /** Ends the lease until a command that is issued from now on has its reply. */
  revoke(): void {
    this.generation++
    this.leaseEnd = Number.NEGATIVE_INFINITY
  }

  end(): void {
    this.#state = 'ended'
    this.#cancelHeartbeat()
    this.revoke()
  }

  #scheduleHeartbeat(): void {
    this.#cancelHeartbeat = this.#parts.clock.after(this.#parts.leaseMs / HEARTBEATS_PER_LEASE, () => {
      this.#scheduleHeartbeat()
      this.#heartbeat()
    })
  }

  #heartbeat(): void {
    const { redis, clock, ask, wantsHeartbeat } = this.#parts
    const last = redis.commandQueue.peekBack()
    // A PING behind a blocking command would prove nothing in time, and would hide that command from a failover.
    if (this.#isPinging || (last && blocks(last.command)) || !wantsHeartbeat()) return
    const [issuedAt, generation] = [clock.now(), this.generation]
    this.#isPinging = true
    ask('ping', [], (error) => {
      this.#isPinging = false
      if (!error) this.renew(issuedAt, generation)
    })
  }
}
