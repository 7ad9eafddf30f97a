import type { Clock } from '../base/clock.js'
import { blocks } from '../commands/blocking.js'
import type { Internals, ReplyHandler } from '../ioredis/internals.js'
import type { Ask } from './question.js'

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
  #state: 'starting' | 'on' | 'ended' = 'starting'
  #isPinging = false
  #cancelHeartbeat: () => void = () => {}
  #stopListening: () => void = () => {}

  constructor(parts: TrackingParts) {
    this.#parts = parts
    this.stream = parts.redis.stream
    this.hasFieldExpiry = parts.hasFieldExpiry
  }

  get isOn(): boolean {
    return this.#state === 'on'
  }

  /** Turns tracking on. That waits for the first cacheable read, so a connection without one costs the server nothing. */
  start(): void {
    const { redis, ask, invalidated, failed } = this.#parts
    const handler = redis.dataHandler as ReplyHandler
    const { returnPush } = handler
    handler.returnPush = (push) => {
      if (!Array.isArray(push) || String(push[0]) !== 'invalidate') returnPush.call(handler, push)
      else invalidated(Array.isArray(push[1]) ? push[1] : null)
    }
    this.#stopListening = () => Object.assign(handler, { returnPush })
    this.#scheduleHeartbeat()
    ask('client', ['tracking', 'on'], (error) => {
      if (this.#state === 'ended') return
      if (error) failed(error)
      else this.#state = 'on'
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
    this.#stopListening()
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
