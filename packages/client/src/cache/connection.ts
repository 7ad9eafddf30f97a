import { type Clock, nextTick } from '../base/clock.js'
import { configError, type SwitchmasterError } from '../base/errors.js'
import { blocks } from '../commands/blocking.js'
import { specOf } from '../commands/spec.js'
import type { TopologyConnector } from '../connection/connector.js'
import { type ProcessListener, processListeners } from '../connection/process-writes.js'
import type { Gate } from '../delivery/gate.js'
import { record } from '../delivery/history.js'
import type { Adapter } from '../ioredis/adapter.js'
import { query, type Sendable } from '../ioredis/command.js'
import { isReplyError, onSettled } from '../ioredis/results.js'
import { abilitiesOf, versionInHello } from '../server/description.js'
import type { Session } from '../session/session.js'
import { Barriers } from './barriers.js'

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
  /** `undefined` for a client without sentinels. */
  readonly gate: Pick<Gate, 'isClosed' | 'isReplaying'> | undefined
  /** Whether a read can overtake the writes before it, or share a transaction whose invalidations follow all of its replies. */
  readonly batchesReads: boolean
  /** Whether there is anything in the cache that a heartbeat would keep in use. */
  readonly hasEntries: () => boolean
  /** Invalidations may be missed from now on, so nothing that was read so far may be kept. */
  readonly interrupted: () => void
  /** Barriers have passed. */
  readonly passed: () => void
  /** No command can be sent to prove that the barriers have passed. */
  readonly unproven: () => void
  /** Gets the replies and messages of all clients in this process while the connection is tracked. */
  readonly processListener: ProcessListener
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
  /** Whether it has not been interrupted. */
  isCurrent = true
  /** The same, once the server has confirmed it. */
  isOn = false
  leaseEnd: number = Number.NEGATIVE_INFINITY
  /** Cleared when the server turns out not to know HPTTL. */
  hasFieldExpiry: boolean
  readonly socket: object | undefined
  /** Whether a read that is sent before the confirmation can still reach the server ahead of CLIENT TRACKING. */
  readonly mayBeOvertaken: boolean

  constructor(socket: object | undefined, hasFieldExpiry: boolean, mayBeOvertaken: boolean) {
    this.mayBeOvertaken = mayBeOvertaken
    this.socket = socket
    this.hasFieldExpiry = hasFieldExpiry
  }
}

/** When a command was sent, and how many barriers its reply will pass. */
export interface Stamp {
  readonly tracking: Tracking
  readonly sequence: number
  readonly at: number
  readonly barriers: number
}

const CACHING_YES = ['caching', 'yes']

/** The client's connection as the cache sees it: whether it is tracked, and whether commands pass it in order. */
export class CacheConnection {
  readonly barriers: Barriers = new Barriers()
  readonly #parts: ConnectionParts
  #abilities = abilitiesOf(undefined)
  #tracking: Tracking | undefined
  #unwatch: (() => void) | undefined
  #cancelHeartbeat: () => void = () => {}
  /** The tracking whose PING has no reply yet. */
  #pinging: Tracking | undefined
  /** The socket that cannot be tracked, and the number of unanswered commands that will make one so. */
  #untrackable: unknown
  #endingTracking = 0
  /** Whether the server tracks only the keys that it is told to. That takes a command right before a read, outside any batch. */
  #isOptIn: boolean
  #stamps = 0
  #isProofDue = false
  /** Whether the cache has been consulted since the last barrier, and so probably will be after the next one. */
  #wasConsulted = false

  constructor(parts: ConnectionParts) {
    this.#parts = parts
    this.#isOptIn = !parts.batchesReads
  }

  get isTracking(): boolean {
    return this.#tracking !== undefined
  }

  /** Whether a command that is issued now may be held, or sent out of order. */
  get isHolding(): boolean {
    return this.#parts.gate?.isClosed === true
  }

  /** Whether a command that is issued now is written at once, behind all earlier ones. */
  get isSteady(): boolean {
    const { redis, session } = this.#parts
    return redis.isWritable && session.isOpen && !this.isHolding
  }

  /** A command behind a blocking one would not be answered in time, and would hide that command from a failover. */
  get isBlocked(): boolean {
    const last = this.#parts.redis.queues.inFlight.peekBack()
    return last !== undefined && blocks(last.command)
  }

  get isOff(): boolean {
    const { status, socket } = this.#parts.redis
    return this.#endingTracking > 0 || (status === 'ready' && socket === this.#untrackable)
  }

  /** Whether a read that was issued at this time may get a cached reply. */
  mayServe(issuedAt: number): boolean {
    const tracking = this.#tracking
    return (
      tracking !== undefined &&
      issuedAt < tracking.leaseEnd &&
      tracking.socket === this.#parts.redis.socket &&
      this.isSteady
    )
  }

  /** Whether it may get the reply to a command in flight. */
  mayFollow(stamp: Stamp | undefined, issuedAt: number): boolean {
    return stamp !== undefined && issuedAt < stamp.at + this.#parts.leaseMs && this.isSteady
  }

  /** Whether a command that is issued now would run at once, in this database. */
  mayAsk(database: number | undefined): boolean {
    const { session } = this.#parts
    return this.isSteady && !session.transactions.isUnderWay && session.database.index === database
  }

  /** Whether the invalidations of so many barriers have been read. */
  hasPassed(barriers: number): boolean {
    this.#wasConsulted = true
    return barriers <= this.barriers.passed
  }

  /** Takes the HELLO of a handshake, whose reply has the server's version. */
  greeting(hello: Sendable): void {
    onSettled(hello, (_error, reply) => {
      this.#abilities = abilitiesOf(versionInHello(reply))
    })
  }

  /** Prepares for a read that is about to be sent. Returns whether its reply can be cached. */
  track(): boolean {
    const { protocol, socket } = this.#parts.redis
    if (!this.isSteady || this.isOff) return false
    if (protocol !== 3) this.#turnOff(noResp3())
    // A maintenance handoff of ioredis replaces the socket without a change of status.
    if (this.#tracking && this.#tracking.socket !== socket) this.interrupt()
    if (this.#tracking === undefined && protocol === 3) this.#startTracking()
    return protocol === 3
  }

  /** Has the server track keys. For a single key, the next command has to read it. */
  trackKeys(keys: readonly unknown[], failed: () => void): void {
    if (!this.#isOptIn) return
    const answered = (error: Error | undefined): void => {
      if (!error) return
      failed()
      if (!isLasting(error) || !this.#isOptIn) return
      // A user who may not send these commands gets the mode in which the server tracks every read.
      this.#isOptIn = false
      this.interrupt()
    }
    this.ask('client', CACHING_YES, answered)
    if (keys.length > 1) this.ask('exists', keys, answered)
  }

  /** Describes a command that is about to be sent, for {@link answered}. */
  stamp(at: number): Stamp | undefined {
    const tracking = this.#tracking
    if (tracking === undefined || !this.isSteady) return undefined
    // The commands that the gate has held have been counted, but follow those that ioredis is sending from its queues.
    const barriers = this.#parts.gate?.isReplaying ? 0 : this.barriers.cover()
    return { tracking, sequence: ++this.#stamps, at, barriers }
  }

  /**
   * A command has its result. An error reply shows that the earlier commands have run, but not that the server serves reads.
   * Any other error shows nothing.
   */
  answered({ tracking, at, barriers }: Stamp, error: Error | undefined): void {
    if (!tracking.isCurrent) return
    if (error && !isReplyError(error)) {
      this.barriers.uncover()
      this.#parts.unproven()
      return
    }
    if (!error) tracking.leaseEnd = Math.max(tracking.leaseEnd, at + this.#parts.leaseMs)
    if (barriers <= this.barriers.passed) return
    this.barriers.pass(barriers)
    this.#parts.passed()
  }

  /** This client sends a command that may change any key. */
  barrier(command: Sendable): void {
    const isExpected = this.#wasConsulted
    this.#wasConsulted = false
    if (this.#parts.batchesReads && !command.isSettled) {
      const ordered = this.barriers.addUnordered()
      onSettled(command, () => {
        ordered()
        if (isExpected || this.#wasConsulted) this.proveSoon()
      })
    } else {
      this.barriers.count++
      if (isExpected) this.proveSoon()
    }
  }

  /** Sends a PING at the end of this tick, unless another command in flight will pass the barriers. */
  proveSoon(): void {
    if (this.#isProofDue) return
    this.#isProofDue = true
    nextTick(() => {
      this.#isProofDue = false
      if (this.barriers.needProof && !this.#ping()) this.#parts.unproven()
    })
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
    if (this.#tracking) this.#tracking.isOn = this.#tracking.isCurrent = false
    processListeners.delete(this.#parts.processListener)
    this.barriers.uncover()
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
    void this.#parts.redis.send(record(query(name, args, done), { isInternal: true }))
  }

  /** Tracking starts with the first cacheable read, so a connection without one costs the server nothing. */
  #startTracking(): void {
    const { redis, connector, batchesReads, processListener } = this.#parts
    // With exactly-once writes, CLIENT TRACKING waits for the earlier commands, and reads pass it if one of those stalls.
    const mayBeOvertaken = batchesReads && redis.queues.has('in-flight')
    const tracking = new Tracking(redis.socket, this.#abilities.mayHaveFieldExpiry, mayBeOvertaken)
    this.#tracking = tracking
    processListeners.add(processListener)
    // A failover can reorder reads and writes, and a rollback can keep the connection.
    this.#unwatch = connector?.watch.onChange(() => {
      if (connector.watch.isFenced || connector.leadsTo !== 'right') this.interrupt()
    })
    this.#scheduleHeartbeat(tracking)
    // The server changes the mode only while tracking is off.
    if (!this.#isOptIn && !batchesReads) this.ask('client', ['tracking', 'off'], () => {})
    this.ask('client', ['tracking', 'on', ...(this.#isOptIn ? ['optin'] : [])], (error) => {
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
      if (this.#parts.hasEntries() && this.#pinging !== tracking && !this.isBlocked) this.#ping()
    })
  }

  /** Returns whether a PING could be sent. */
  #ping(): boolean {
    const { session, clock } = this.#parts
    const stamp = session.transactions.isUnderWay ? undefined : this.stamp(clock.now())
    if (stamp === undefined) return false
    this.#pinging = stamp.tracking
    this.ask('ping', [], (error) => {
      if (this.#pinging === stamp.tracking) this.#pinging = undefined
      this.answered(stamp, error)
    })
    return true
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
export const isLasting = (error: Error): boolean => isReplyError(error) && /^(?:NOPERM|ERR) /.test(error.message)
