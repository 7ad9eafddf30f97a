import type { Clock } from '../base/clock.js'
import { TopologyConnector } from '../connection/connector.js'
import type { Delivery } from '../delivery/delivery.js'
import { hook, type Internals, type Sendable } from '../ioredis/internals.js'
import { onReply } from '../ioredis/on-reply.js'
import type { Session } from '../session/session.js'
import { commandRefused, isLasting, noResp3, trackingEnded } from './errors.js'
import { type Ask, Question } from './question.js'
import { ServerVersion } from './server-version.js'
import { Tracking, type TrackingParts } from './tracking.js'

export interface ConnectionParts extends Pick<TrackingParts, 'leaseMs' | 'invalidated'> {
  readonly redis: Internals
  readonly session: Session
  /** `undefined` for a client without sentinels. */
  readonly delivery: Delivery | undefined
  readonly clock: Clock
  /** Sends a command without showing it to the cache. */
  readonly send: (command: Sendable) => unknown
  /** Whether there is anything in the cache that a heartbeat would keep in use. */
  readonly hasEntries: () => boolean
  /** Invalidations may be missed from now on, so nothing that was read so far may be kept. */
  readonly interrupted: () => void
}

/** The client's connection as the cache sees it: whether it is tracked, and whether commands pass it in order. */
export class CacheConnection {
  readonly server: ServerVersion
  readonly #parts: ConnectionParts
  #tracking: Tracking | undefined
  #unwatch: (() => void) | undefined
  /** The socket that cannot be tracked, and the number of unanswered commands that will make one so. */
  #untrackable: unknown
  #endingTracking = 0

  constructor(parts: ConnectionParts) {
    this.#parts = parts
    this.server = new ServerVersion(parts.redis)
    hook(parts.redis, 'setStatus', (base, status, argument) => {
      if (status === 'close' || status === 'end') this.interrupt()
      base(status, argument)
    })
  }

  /** After WATCH, a cached reply could be older than the watch. */
  get isInTransaction(): boolean {
    const { redis, session, delivery } = this.#parts
    return session.isInMulti || (delivery ? delivery.transactions.isUnderWay : redis.condition?.watching === true)
  }

  /** Whether a command that is issued now is written at once, behind all earlier ones. */
  get isSteady(): boolean {
    const { redis, session, delivery } = this.#parts
    return redis.status === 'ready' && session.isOpen && !delivery?.gate.isClosed && redis.stream?.writable === true
  }

  get isOff(): boolean {
    const { status, stream } = this.#parts.redis
    return this.#endingTracking > 0 || (status === 'ready' && stream === this.#untrackable)
  }

  mayServe(now: number): boolean {
    const tracking = this.#tracking
    return (
      tracking !== undefined && now < tracking.leaseEnd && tracking.stream === this.#parts.redis.stream && this.isSteady
    )
  }

  /** Returns the tracking for a read that is about to be sent, or `undefined` if its reply cannot be cached. */
  track(): Tracking | undefined {
    const { condition, stream } = this.#parts.redis
    if (!this.isSteady || this.isOff) return undefined
    if (condition?.protocol !== 3) return void this.#turnOff(noResp3())
    // A maintenance handoff of ioredis replaces the socket without a change of status.
    if (this.#tracking && this.#tracking.stream !== stream) this.interrupt()
    if (this.#tracking === undefined) this.#startTracking()
    return this.#tracking
  }

  /** Stops the hits until the invalidations that `command` causes, or waits for, have been read. */
  barrier(command: Sendable): void {
    const isBatched = this.#parts.delivery?.tracker !== undefined
    this.#tracking?.revoke()
    // `resend: 'once'` puts later reads into the same transaction, whose invalidations follow all of its replies.
    if (isBatched) onReply(command, () => this.#tracking?.revoke())
  }

  /** The command may be held for a later connection, so only its reply shows which one it has changed. */
  endsTracking(command: Sendable): void {
    const words = [command.name, ...(/^(?:client|hello)$/i.test(command.name) ? [command.args[0]] : [])]
    this.#endingTracking++
    this.interrupt()
    onReply(command, () => {
      this.#endingTracking--
      this.#turnOff(trackingEnded(words.join(' ')))
    })
  }

  /** Empties the cache, and discards the replies that are on their way. The next miss starts over. */
  interrupt(): void {
    this.#tracking?.end()
    this.#unwatch?.()
    this.#tracking = this.#unwatch = undefined
    this.#parts.interrupted()
  }

  /** The server has refused a command that the cache depends on. */
  refused(command: string, error: Error): void {
    if (isLasting(error)) this.#turnOff(commandRefused(command, error))
  }

  readonly ask: Ask = (name, args, done) => {
    const question = new Question(name, args, done)
    this.#parts.delivery?.ledger.record(question, { isInternal: true })
    this.#parts.send(question)
  }

  #startTracking(): void {
    const { redis, hasEntries } = this.#parts
    const { connector } = redis
    if (connector instanceof TopologyConnector) {
      // A failover can reorder reads and writes, and a rollback can keep the connection.
      this.#unwatch = connector.watch.onChange(() => {
        if (connector.watch.isFenced || connector.leadsTo !== 'right') this.interrupt()
      })
    }
    this.#tracking = new Tracking({
      ...this.#parts,
      hasFieldExpiry: this.server.mayHaveFieldExpiry,
      ask: this.ask,
      wantsHeartbeat: () => hasEntries() && this.isSteady && !this.isInTransaction,
      failed: (error) => {
        this.interrupt()
        this.refused('CLIENT TRACKING', error)
      },
    })
    this.#tracking.start()
  }

  #turnOff(reason: Error): void {
    const { redis } = this.#parts
    if (this.#untrackable === redis.stream) return
    this.#untrackable = redis.stream
    this.interrupt()
    process.nextTick(() => redis.silentEmit('error', reason))
  }
}
