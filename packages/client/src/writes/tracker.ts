import { SwitchmasterError } from '../base/errors.js'
import { specOf } from '../commands/spec.js'
import type { Access } from '../connection/access.js'
import type { TopologyConnector } from '../connection/connector.js'
import { selectedBy } from '../delivery/databases.js'
import { mayHaveRun } from '../delivery/history.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { Item, Sendable } from '../ioredis/command.js'
import { onSettled } from '../ioredis/results.js'
import type { Deliver, Input, Send, Stage, Status } from '../ioredis/stage.js'
import type { OnSample } from '../replication/replica-counter.js'
import { isMasterOf } from '../replication/sample.js'
import type { TimedSample } from '../replication/sample-log.js'
import { serverOf } from '../server/description.js'
import type { MasterRole } from '../server/replication.js'
import { hasParent, type Sighting } from '../server/sightings.js'
import { databaseOf } from '../session/session.js'
import { queuedIn, transactionOf } from '../session/transactions.js'
import { changeOf, UNKNOWN_REPLY } from './change.js'
import { Floor } from './floor.js'
import type { MarkerEvidence } from './marker-evidence.js'
import { WriteRecord } from './record.js'
import { SlowScripts } from './slow-scripts.js'

/** A command whose reply was withheld has the time by which its last reply had arrived. */
type Withheld = Sendable & { repliedBy?: number }

export interface TrackerParts extends Access {
  readonly redis: Adapter
  readonly connector: TopologyConnector
  readonly marker: MarkerEvidence | undefined
}

/** Asks for the master's offset on the client's own connection, behind its writes. */
export interface OwnSamples extends Stage {
  /** Whether a sample is on its way. */
  readonly isAwaited: boolean
  /** Passes a command on, with a ROLE behind it if one is due. Frequent writes usually do without. */
  forward(command: Sendable, stream: unknown, next: Send, isRateHigh: boolean): unknown
}

/** The change from one record to the next. */
export interface Move {
  readonly previous: WriteRecord
  readonly master: Sighting
  /** Whether the server has kept its data, so that the next record has taken over the writes. */
  readonly isContinued: boolean
  readonly isNewConnection: boolean
  /** Whether the previous master could still be asked for the offset of its last writes. */
  readonly lacksLastSample: boolean
}

/** Follows the records from one master to the next, to report lost writes. */
export interface WriteObserver {
  readonly journal:
    | { add(serial: number, write: Sendable, db: number, isCertain: boolean, group?: number): void }
    | undefined
  connected(master: Sighting): void
  /** A new connection has sent its queues. */
  restored(): void
  /** A write has no record, because the user may not call INFO. */
  untracked(): void
  /** The master has changed its replication ID. The observer chooses when the next record begins. */
  whenMovable(move: () => void): void
  /** The observer ends the previous record's sampling. */
  moved(move: Move): void
  /** The client has ended. Returns whether the tracking goes on, until {@link isFinished} says otherwise. */
  outlivesClient(): boolean
  isFinished(record: WriteRecord): boolean
  stopping(): void
}

/** Places each acknowledged write of one client in its master's replication history, for the lease and the loss reports. */
export class WriteTracker implements Stage {
  observer: WriteObserver | undefined
  /** A client with a marker writes to its socket itself, and has none. */
  readonly trailingRole: OwnSamples | undefined
  readonly #parts: TrackerParts
  readonly #scripts: SlowScripts
  #record: WriteRecord | undefined
  #active: WriteRecord | undefined
  /** When the last bytes arrived. The master had executed every command that has a reply by then. */
  #readAt = 0
  #serial = 0

  constructor(parts: TrackerParts, makeTrailingRole: (sampled: OnSample) => OwnSamples) {
    const { marker, settings } = parts
    this.#parts = parts
    this.#scripts = new SlowScripts(settings.clock, (sample, sentAt) => {
      this.#active?.coverWith(sample, Infinity)
      this.#active?.sampler.share(sample, sentAt)
    })
    if (marker) marker.onSample = this.offer
    else this.trailingRole = makeTrailingRole(this.#trailed)
  }

  /** The record of the last master. */
  get record(): WriteRecord | undefined {
    return this.#record
  }

  /** The same while it takes writes: not after the client has ended, nor on a connection without INFO. */
  get active(): WriteRecord | undefined {
    return this.#active
  }

  /** Shares the sample of a durable write's round with the process. */
  readonly offer: OnSample = (sample, sentAt) => this.#active?.sampler.offer(sample, sentAt)

  status(status: Status): void {
    if (status === 'ready') this.#connected()
    else if (status === 'restored') this.observer?.restored()
    else if (status === 'end' && !this.observer?.outlivesClient()) this.stop()
    else if (status === 'close') {
      this.#active?.seal()
      this.#scripts.disconnected()
    }
  }

  send(command: Sendable, stream: unknown, next: Send): unknown {
    const active = this.#active
    if (active === undefined) return next(command, stream)
    if (specOf(command).runsScript && stream === undefined && transactionOf(command) === undefined) {
      const isAtRisk = this.observer && active.mayDefer && active.sampler.isRequested
      if (isAtRisk && this.#parts.redis.status === 'ready') this.#scripts.precede(command, next)
    }
    if (this.trailingRole === undefined) return next(command, stream)
    return this.trailingRole.forward(command, stream, next, active.sampler.writeRate.isHigh)
  }

  input(_socket: unknown, next: Input): Input {
    const { clock } = this.#parts.settings
    return (chunk) => {
      this.#readAt = clock.now()
      return next(chunk)
    }
  }

  reply(item: Item, reply: unknown, next: Deliver): void {
    const command: Withheld = item.command
    const wasWithheld = command.repliedBy !== undefined
    const wasAwaited = !command.isSettled && !wasWithheld
    if (wasWithheld) command.repliedBy = this.#readAt
    this.#scripts.replied(command, reply)
    next(item, reply)
    if (reply instanceof Error) {
      if (wasAwaited && reply instanceof SwitchmasterError && reply.outcome === 'executed')
        this.#executedWithoutReply(command)
      return
    }
    if (wasAwaited && command.isResolved) this.#acknowledged(command, reply, false)
    else if (wasAwaited && !command.isSettled) this.#withheld(command, reply)
    // The sampler's connection must not outlast a rotation of the credentials.
    if (command.name === 'auth' && this.#parts.redis.status === 'ready') this.#active?.authenticated()
    if (!command.hasOvertaken) this.#active?.floor.replied()
  }

  stop(): void {
    this.observer?.stopping()
    this.#active?.seal()
    this.#active?.leave()
    this.#active = undefined
  }

  /** Without a new connection, commands can be in flight, so the master's offset is no lower bound for them. */
  moveTo(master: Sighting, isNewConnection: boolean): void {
    const { settings, watch, connector, marker } = this.#parts
    const previous = this.#record
    const canSample = this.#active !== undefined
    const floor = isNewConnection
      ? new Floor(master.replication.offset, settings.clock.now())
      : new Floor(-1, -Infinity)
    const next = new WriteRecord(master, floor, {
      watch,
      marker,
      client: connector,
      reports: this.observer !== undefined,
      awaitsOwnSample: () => this.trailingRole?.isAwaited ?? false,
    })
    next.onSample = (sample) => this.#sampled(next, sample)
    this.#record = this.#active = next
    if (!previous) return
    previous.seal()
    const isSameServer = previous.master.runId === master.runId
    const isSameHistory = previous.master.replication.history === master.replication.history
    // The server has changed its replication ID at an unknown moment, so these writes may belong to either history.
    if (isSameServer && !isSameHistory)
      for (const span of previous.spans) if (span.by > previous.historySeenAt) span.after = -1
    // A master takes a new ID, and keeps its data, when it creates or frees its replication backlog.
    const isContinued = isSameServer && (isSameHistory || !hasParent(master.replication))
    if (isContinued) next.continueFrom(previous)
    const lacksLastSample = canSample && !isSameServer && !previous.isCovered
    if (this.observer) this.observer.moved({ previous, master, isContinued, isNewConnection, lacksLastSample })
    else previous.leave()
  }

  #connected(): void {
    const { address, runId, replication, persistence } = serverOf(this.#parts.redis.socket) ?? {}
    if (address && runId && replication) {
      const master = { address, runId, replication, persistence }
      this.moveTo(master, true)
      this.observer?.connected(master)
    } else this.stop()
  }

  #sampled(record: WriteRecord, sample: TimedSample): void {
    const { position } = sample
    if (record !== this.#active || position?.role === 'slave') return
    const { status, queues } = this.#parts.redis
    if (status === 'end' && this.observer?.isFinished(record)) this.stop()
    else if (position && !isMasterOf(record.master.replication.history, sample)) {
      const move = (): void => {
        if (record === this.#active) this.moveTo({ ...record.master, replication: position }, false)
      }
      if (this.observer) this.observer.whenMovable(move)
      else move()
    } else record.floor.raise(sample.offset, sample.readAt, queues.inFlight.length)
  }

  /** The command is acknowledged if its reply is delivered later, or if it is retried. */
  #withheld(command: Withheld, reply: unknown): void {
    command.repliedBy = this.#readAt
    if (this.#active?.spans.length || changeOf(command, reply, this.#parts.watch.facts) !== 'none')
      this.#active?.sampler.request(this.#active, this.#readAt)
    onSettled(command, (error, late) => error || this.#acknowledged(command, late, true))
  }

  /** A sample on the client's own connection follows every command that has its reply, and precedes all others. */
  readonly #trailed = (sample: MasterRole, sentAt: number): void => {
    const active = this.#active
    if (!active) return
    active.coverWith(sample, Infinity)
    active.floor.raise(sample.offset, this.#parts.redis.queues.inFlight.length > 0 ? sentAt : this.#readAt, 0)
    active.sampler.offer(sample, sentAt)
  }

  /** Counts a write whose caller has been told that it was executed, although its reply is lost. */
  #executedWithoutReply(command: Sendable): void {
    const transaction = transactionOf(command)
    this.#acknowledged(command, transaction ? queuedIn(transaction).map(() => UNKNOWN_REPLY) : UNKNOWN_REPLY, true)
  }

  #acknowledged(command: Sendable, reply: unknown, isLate: boolean): void {
    const transaction = transactionOf(command)
    let db = databaseOf(command) ?? 0
    if (transaction === undefined) this.#executed(command, reply, command, isLate, db)
    else if (command === transaction.end && Array.isArray(reply)) {
      const number = this.#serial + 1
      const members = queuedIn(transaction)
      for (let index = 0; index < members.length; index++) {
        const member = members[index] as Sendable
        if (reply[index] instanceof Error) continue
        db = selectedBy(member) ?? db
        this.#executed(member, reply[index], command, isLate, db, number)
      }
    }
  }

  /**
   * `trigger` is the command that made the server execute `write`: itself, or EXEC. `isLate` means that the reply was
   * withheld, so that the write's place in the history is unknown.
   */
  #executed(write: Sendable, reply: unknown, trigger: Withheld, isLate: boolean, db: number, group?: number): void {
    const { watch, marker, redis } = this.#parts
    // Without the server's command table, the client's own INFO would count.
    const change = write.isOwn && write.name === 'info' ? 'none' : changeOf(write, reply, watch.facts)
    if (change === 'none') return
    const active = this.#active
    if (active) {
      const span = active.add(++this.#serial, trigger.repliedBy ?? this.#readAt, isLate, marker?.placementOf(trigger))
      // The first execution of a retried command may have survived.
      const isSingle = !mayHaveRun(trigger)
      const isChange = isSingle && change === 'certain'
      if (isSingle) span.single++
      if (isChange) span.changes++
      this.observer?.journal?.add(this.#serial, write, db, isChange, group)
    } else if (redis.status === 'ready') {
      watch.lease.untracked()
      this.observer?.untracked()
    }
  }
}
