import { type Clock, nextTick } from '../base/clock.js'
import { configError, type SwitchmasterError } from '../base/errors.js'
import { blocks } from '../commands/blocking.js'
import { specOf } from '../commands/spec.js'
import type { TopologyConnector } from '../connection/connector.js'
import { record } from '../delivery/history.js'
import type { Adapter } from '../ioredis/adapter.js'
import { isReplyError, onSettled, Query, type Sendable } from '../ioredis/command.js'
import type { Input } from '../ioredis/stage.js'
import { abilitiesOf, versionInHello } from '../server/description.js'
import type { Session } from '../session/session.js'
import { PushHoister } from './nested-pushes.js'

export type Answered = (error: Error | undefined, reply?: unknown) => void

/** Sends a command of the cache's own behind those that have been issued. `args` are strings and Buffers. */
export type Ask = (name: string, args: readonly unknown[], done: Answered) => void

export interface ConnectionParts {
  readonly redis: Adapter
  readonly session: Session
  /** `undefined` for a client without sentinels. */
  readonly connector: TopologyConnector | undefined
  readonly clock: Clock
  readonly leaseMs: number
  /** Whether a command that is issued now may be held, or sent out of order. */
  readonly isHolding: () => boolean
  /** Whether a read can share a transaction with the writes before it, whose invalidations follow all of its replies. */
  readonly batchesReads: boolean
  /** Whether there is anything in the cache that a heartbeat would keep in use. */
  readonly hasEntries: () => boolean
  /** Invalidations may be missed from now on, so nothing that was read so far may be kept. */
  readonly interrupted: () => void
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
  /** Whether the server has confirmed it, and it has not been interrupted since. */
  isOn = false
  /** Counts the revocations. A reply proves nothing if there has been one since its command was issued. */
  generation = 0
  leaseEnd: number = Number.NEGATIVE_INFINITY
  /** Cleared when the server turns out not to know HPTTL. */
  hasFieldExpiry: boolean
  readonly socket: object | undefined
  readonly #leaseMs: number

  constructor(socket: object | undefined, leaseMs: number, hasFieldExpiry: boolean) {
    this.socket = socket
    this.#leaseMs = leaseMs
    this.hasFieldExpiry = hasFieldExpiry
  }

  /** Takes the successful reply to a command that was issued at `issuedAt`, in this `generation`. */
  renew(issuedAt: number, generation: number): void {
    if (generation === this.generation) this.leaseEnd = Math.max(this.leaseEnd, issuedAt + this.#leaseMs)
  }

  /** Ends the lease until a command that is issued from now on has its reply. */
  revoke(): void {
    this.generation++
    this.leaseEnd = Number.NEGATIVE_INFINITY
  }
}

/** The client's connection as the cache sees it: whether it is tracked, and whether commands pass it in order. */
export class CacheConnection {
  readonly #parts: ConnectionParts
  #abilities = abilitiesOf(undefined)
  #stopHoisting: () => void = () => {}
  #tracking: Tracking | undefined
  #unwatch: (() => void) | undefined
  #cancelHeartbeat: () => void = () => {}
  /** The tracking whose heartbeat has no reply yet. */
  #pinging: Tracking | undefined
  /** The socket that cannot be tracked, and the number of unanswered commands that will make one so. */
  #untrackable: unknown
  #endingTracking = 0

  constructor(parts: ConnectionParts) {
    this.#parts = parts
  }

  get isTracking(): boolean {
    return this.#tracking !== undefined
  }

  /** Whether a command that is issued now is written at once, behind all earlier ones. */
  get isSteady(): boolean {
    const { redis, session, isHolding } = this.#parts
    return redis.isWritable && session.isOpen && !isHolding()
  }

  get isOff(): boolean {
    const { status, socket } = this.#parts.redis
    return this.#endingTracking > 0 || (status === 'ready' && socket === this.#untrackable)
  }

  mayServe(now: number): boolean {
    const tracking = this.#tracking
    return (
      tracking !== undefined && now < tracking.leaseEnd && tracking.socket === this.#parts.redis.socket && this.isSteady
    )
  }

  /**
   * Moves invalidations out of replies until the handshake shows that the server needs none of that. The start of a
   * connection is the only point that is known to lie between two replies.
   */
  input(next: Input): Input {
    const hoister = new PushHoister()
    let state: 'on' | 'ending' | 'off' = 'on'
    this.#stopHoisting = () => {
      if (state === 'on') state = 'ending'
    }
    return (chunk) => {
      if (state === 'off' || chunk === null) return next(chunk)
      if (state === 'on') return next(hoister.take(chunk))
      state = 'off'
      return next(Buffer.concat([hoister.rest, chunk]))
    }
  }

  /** Takes the HELLO of a handshake, whose reply has the server's version. */
  greeting(hello: Sendable): void {
    onSettled(hello, (_error, reply) => {
      this.#abilities = abilitiesOf(versionInHello(reply))
      if (this.#abilities.keepsPushesOutOfReplies) this.#stopHoisting()
    })
  }

  /** Returns the tracking for a read that is about to be sent, or `undefined` if its reply cannot be cached. */
  track(): Tracking | undefined {
    const { protocol, socket } = this.#parts.redis
    if (!this.isSteady || this.isOff) return undefined
    if (protocol !== 3) return void this.#turnOff(noResp3())
    // A maintenance handoff of ioredis replaces the socket without a change of status.
    if (this.#tracking && this.#tracking.socket !== socket) this.interrupt()
    if (this.#tracking === undefined) this.#startTracking()
    return this.#tracking
  }

  /** Stops the hits until the invalidations that `command` causes, or waits for, have been read. */
  barrier(command: Sendable): void {
    this.#tracking?.revoke()
    if (this.#parts.batchesReads) onSettled(command, () => this.#tracking?.revoke())
  }

  /** The command may be held for a later connection, so only its reply shows which one it has changed. */
  endsTracking(command: Sendable): void {
    const words = specOf(command).name === 'reset' ? command.name : `${command.name} ${command.args[0]}`
    this.#endingTracking++
    this.interrupt()
    onSettled(command, () => {
      this.#endingTracking--
      this.#turnOff(trackingEnded(words))
    })
  }

  /** Empties the cache, and discards the replies that are on their way. The next miss starts over. */
  interrupt(): void {
    if (this.#tracking) this.#tracking.isOn = false
    this.#cancelHeartbeat()
    this.#unwatch?.()
    this.#tracking = this.#unwatch = undefined
    this.#parts.interrupted()
  }

  /** The server has refused a command that the cache depends on. */
  refused(command: string, error: Error): void {
    if (isLasting(error)) this.#turnOff(commandRefused(command, error))
  }

  readonly ask: Ask = (name, args, done) => {
    void this.#parts.redis.send(record(new Query(name, args, done), { isInternal: true }))
  }

  /** Tracking starts with the first cacheable read, so a connection without one costs the server nothing. */
  #startTracking(): void {
    const { redis, connector, leaseMs } = this.#parts
    const tracking = new Tracking(redis.socket, leaseMs, this.#abilities.mayHaveFieldExpiry)
    this.#tracking = tracking
    // A failover can reorder reads and writes, and a rollback can keep the connection.
    this.#unwatch = connector?.watch.onChange(() => {
      if (connector.watch.isFenced || connector.leadsTo !== 'right') this.interrupt()
    })
    this.#scheduleHeartbeat(tracking)
    this.ask('client', ['tracking', 'on'], (error) => {
      if (tracking !== this.#tracking) return
      tracking.isOn = !error
      if (!error) return
      this.interrupt()
      this.refused('CLIENT TRACKING', error)
    })
  }

  #scheduleHeartbeat(tracking: Tracking): void {
    this.#cancelHeartbeat = this.#parts.clock.after(this.#parts.leaseMs / HEARTBEATS_PER_LEASE, () => {
      this.#scheduleHeartbeat(tracking)
      this.#heartbeat(tracking)
    })
  }

  #heartbeat(tracking: Tracking): void {
    const { redis, session, clock, hasEntries } = this.#parts
    const last = redis.queues.inFlight.peekBack()
    // A PING behind a blocking command would prove nothing in time, and would hide that command from a failover.
    if (this.#pinging === tracking || (last && blocks(last.command))) return
    if (!hasEntries() || !this.isSteady || session.transactions.isUnderWay) return
    const [issuedAt, generation] = [clock.now(), tracking.generation]
    this.#pinging = tracking
    this.ask('ping', [], (error) => {
      if (this.#pinging === tracking) this.#pinging = undefined
      if (!error) tracking.renew(issuedAt, generation)
    })
  }

  #turnOff(reason: Error): void {
    const { redis } = this.#parts
    if (this.#untrackable === redis.socket) return
    this.#untrackable = redis.socket
    this.interrupt()
    nextTick(() => redis.emitError(reason))
  }
}

const OFF = 'The cache is off until the next connection'

const commandRefused = (command: string, cause: Error): SwitchmasterError =>
  configError(`${OFF}, because the server refused ${command} (${cause.message}). Allow it, or set cache: false.`, cause)

const trackingEnded = (command: string): SwitchmasterError =>
  configError(
    `${OFF}, because ${command.toUpperCase()} changes how this connection receives invalidations. Send it on ` +
      'duplicate({ cache: false }).',
  )

const noResp3 = (): SwitchmasterError =>
  configError(`${OFF}, because the server does not support protocol 3. Set cache: false.`)

/** Whether the server will give the same answer again, unlike BUSY, LOADING or a timeout. */
const isLasting = (error: Error): boolean => isReplyError(error) && /^(?:NOPERM|ERR) /.test(error.message)
