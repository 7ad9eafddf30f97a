import { channel } from 'node:diagnostics_channel'
import { sameAddress } from '../base/address.js'
import { afterSteps, nextTick } from '../base/clock.js'
import { SwitchmasterError } from '../base/errors.js'
import { warnOnce } from '../base/warn.js'
import { specOf } from '../commands/spec.js'
import type { Access } from '../connection/access.js'
import type { TopologyConnector } from '../connection/connector.js'
import { selectedBy } from '../delivery/databases.js'
import { mayHaveRun } from '../delivery/history.js'
import type { Stats } from '../delivery/tally.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { Item, Sendable } from '../ioredis/command.js'
import { onSettled } from '../ioredis/results.js'
import type { Deliver, Input, Send, Stage, Status } from '../ioredis/stage.js'
import type { JournalLimits } from '../options/loss.js'
import { isMasterOf } from '../replication/sample.js'
import { ANSWER_MS, survey } from '../replication/survey.js'
import { serverOf } from '../server/description.js'
import type { MasterRole } from '../server/replication.js'
import type { Sighting } from '../server/sightings.js'
import { databaseOf } from '../session/session.js'
import { type Transaction, transactionOf } from '../session/transactions.js'
import { SILENCE_MS } from '../topology/phase.js'
import { changeOf, UNKNOWN_REPLY } from '../writes/change.js'
import { Floor } from '../writes/floor.js'
import { type MarkerEvidence, type MarkerProgress, readMarker } from '../writes/marker-evidence.js'
import { type RecordParts, WriteRecord } from '../writes/record.js'
import { SlowScripts } from '../writes/slow-scripts.js'
import { divide, type Span } from '../writes/span.js'
import { TrailingRole } from '../writes/trailing-role.js'
import { boundsOf, type Fate, fateOf } from './bounds.js'
import { compare } from './evidence.js'
import type { LossGroup, Orphan } from './group.js'
import { Journal } from './journal.js'
import { hasParent, isExact, lineageOf, sharedBy } from './lineage.js'
import type { WritesLostEvent } from './report.js'

/**
 * How long the writes of a closed pool connection are tracked after the replicas have acknowledged them. When a
 * partition ends, a replica can still acknowledge writes of a master that has been replaced.
 */
const ORPHAN_MS = 60_000

const writesLost = channel('switchmaster:writes-lost')

/** WATCH and MULTI are refused inside a transaction without aborting it, and have no element in EXEC's reply. */
const queuedIn = ({ commands }: Transaction): Sendable[] =>
  commands.filter((command) => (specOf(command).control ?? 'unwatch') === 'unwatch')

/** A command whose reply was withheld has the time by which its last reply had arrived. */
type Withheld = Sendable & { repliedBy?: number }

const warnWithoutInfo = (): void =>
  warnOnce(
    'SWITCHMASTER_LOSS_NOT_REPORTED',
    'Lost writes are not reported, because this Redis user may not call INFO. Grant +info, or set failover.reportLoss to false.',
  )

interface LossParts extends Access, Pick<RecordParts, 'reports'> {
  readonly redis: Adapter
  readonly connector: TopologyConnector
  readonly marker: MarkerEvidence | undefined
}

/**
 * Records each acknowledged write of one client, carries that record from each master to the next, and reports what the next
 * one lacks.
 */
export class LossReporter implements Stage, Orphan {
  /** The sums of all reports so far. */
  lost: Stats['lost'] = { atLeast: 0, atMost: 0 }
  /** The other connections of its pool. */
  group: LossGroup | undefined
  /** A client with a marker writes to its socket itself, and has none. */
  readonly trailingRole: TrailingRole | undefined
  readonly #parts: LossParts
  readonly #journal: Journal | undefined
  readonly #scripts: SlowScripts
  #record: WriteRecord | undefined
  /** The record while it takes writes: not after the client has ended, nor on a connection without INFO. */
  #active: WriteRecord | undefined
  /** When the last bytes arrived. The master had executed every command that has a reply by then. */
  #readAt = 0
  #serial = 0
  #isRestored = false
  /** For a closed pool connection: since when all its writes are known to be replicated. */
  #replicatedSince: number | undefined
  /** The records of earlier masters that have not been compared with the current one, oldest first. */
  #unsettled: WriteRecord[] = []
  /** What the marker showed on the current master, before this client wrote there. */
  #progress: MarkerProgress | undefined
  /** Defined from the start of a connection until its marker has been read, if there are writes to settle. */
  #onProgress: ((progress: MarkerProgress | undefined) => void) | undefined
  /** Whether a connection was lost before it had read the marker. It may have created a missing one, but has sent no batch. */
  #hasMissedMarker = false
  /** Each function stops the wait for one piece of evidence. */
  readonly #waits = new Set<() => void>()
  /** Defined while a report waits for the sentinels to confirm the current master. */
  #stopWatching: (() => void) | undefined

  constructor(parts: LossParts, journal: JournalLimits | undefined) {
    this.#parts = parts
    this.#journal = journal && new Journal(journal)
    this.#scripts = new SlowScripts(parts.settings.clock, (sample, sentAt) => {
      this.#active?.coverWith(sample, Infinity)
      this.#active?.sampler.share(sample, sentAt)
    })
    const { redis, connector, marker, settings } = parts
    if (marker) marker.onSample = (sample, sentAt) => this.#active?.sampler.offer(sample, sentAt)
    else this.trailingRole = new TrailingRole({ redis, connector, clock: settings.clock, sampled: this.#trailed })
  }

  status(status: Status): void {
    this.#isRestored = status === 'restored'
    if (status === 'ready') this.#connected()
    else if (status === 'restored') void this.#parts.marker?.progress.then(this.#onProgress)
    else if (status === 'end') this.#ended()
    else if (status === 'close') {
      this.#active?.seal()
      this.#scripts.disconnected()
    }
  }

  send(command: Sendable, stream: unknown, next: Send): unknown {
    const active = this.#active
    // The gate must not close in the middle of a pipeline, or of what ioredis sends on a new connection.
    const isBoundary = (stream === undefined || command.pipelineIndex === 0) && !command.isOwn && this.#isRestored
    if (isBoundary) this.#parts.watch.lease.check()
    if (active === undefined) return next(command, stream)
    if (specOf(command).runsScript && stream === undefined && transactionOf(command) === undefined) {
      const { reports, redis } = this.#parts
      const isAtRisk = reports && active.mayDefer && active.sampler.isRequested && redis.status === 'ready'
      if (isAtRisk) this.#scripts.precede(command, next)
    }
    return this.trailingRole ? this.trailingRole.forward(command, stream, next) : next(command, stream)
  }

  input(_socket: unknown, next: Input): Input {
    const { clock } = this.#parts.settings
    return (chunk) => {
      this.#readAt = clock.now()
      this.trailingRole?.count(this.#serial, this.#readAt)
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
    if (command.name === 'auth' && this.#parts.redis.status === 'ready')
      this.#active?.sampler.authenticated(this.#active)
    if (!command.hasOvertaken) this.#active?.floor.replied()
  }

  /** Emits a report of a side connection, which has published it already, as a report of this client. */
  forward(event: WritesLostEvent): void {
    this.#count(event)
    this.#parts.redis.emit('writes-lost', event)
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
      this.#journal?.add(this.#serial, write, db, isChange, group)
    } else if (redis.status === 'ready' && this.#parts.reports) warnWithoutInfo()
  }

  #connected(): void {
    const { address, runId, replication, persistence } = serverOf(this.#parts.redis.socket) ?? {}
    if (address && runId && replication) {
      const master = { address, runId, replication, persistence }
      this.#moveTo(master, true)
      this.group?.connected(master)
    } else this.stop()
  }

  #ended(): void {
    const hasWrites = this.#unsettled.length > 0 || Boolean(this.#active?.spans.length)
    if (!hasWrites || !this.#parts.reports || !this.group?.adopt(this)) this.stop()
  }

  #hasExpired(record: WriteRecord): boolean {
    const now = this.#parts.settings.clock.now()
    this.#replicatedSince =
      record.isReplicated && this.#unsettled.length === 0 ? (this.#replicatedSince ?? now) : undefined
    return now - (this.#replicatedSince ?? now) > ORPHAN_MS
  }

  follow(master: Sighting): void {
    if (master.runId !== this.#record?.master.runId) this.#moveTo(master, false)
  }

  stop(): void {
    this.group?.release(this)
    this.#stopWaiting()
    this.#settle()
    this.#active?.seal()
    this.#active?.leave()
    this.#active = undefined
  }

  /** Without a new connection, commands can be in flight, so the master's offset is no lower bound for them. */
  #moveTo(master: Sighting, isNewConnection: boolean): void {
    const { settings, watch } = this.#parts
    this.#stopWaiting()
    const previous = this.#record
    const canSample = this.#active !== undefined
    const floor = isNewConnection
      ? new Floor(master.replication.offset, settings.clock.now())
      : new Floor(-1, -Infinity)
    const awaitsOwnSample = (): boolean => this.trailingRole?.isAwaited ?? false
    const next = new WriteRecord(master, floor, { ...this.#parts, awaitsOwnSample })
    next.onSample = (sample) => {
      const { position } = sample
      if (next !== this.#active || position?.role === 'slave') return
      const { status, queues } = this.#parts.redis
      if (status === 'end' && this.#hasExpired(next)) this.stop()
      else if (position && !isMasterOf(master.replication.history, sample))
        this.#historyChanged(next, { ...master, replication: position })
      else floor.raise(sample.offset, sample.readAt, queues.inFlight.length)
    }
    this.#record = next
    this.#active = next
    if (!previous) return
    previous.seal()
    const isSameServer = previous.master.runId === master.runId
    const isSameHistory = previous.master.replication.history === master.replication.history
    // The server has changed its replication ID at an unknown moment, so these writes may belong to either history.
    if (isSameServer && !isSameHistory)
      for (const span of previous.spans) if (span.by > previous.historySeenAt) span.after = -1
    // A master takes a new ID, and keeps its data, when it creates or frees its replication backlog.
    if (isSameServer && (isSameHistory || !hasParent(master.replication))) next.continueFrom(previous)
    else this.#progress = undefined
    const { reports } = this.#parts
    if (previous.spans.length > 0 && reports) this.#unsettled.push(previous)
    if (previous.isCovered || isSameServer || !canSample || !reports) previous.leave()
    else this.#takeLastSample(previous)
    if (this.#unsettled.length === 0) return
    if (this.#progress === undefined && this.#parts.marker) this.#awaitMarker(master, isNewConnection)
    const lineage = lineageOf(watch.facts.sightings.all)
    const { history } = master.replication
    if (!this.#unsettled.every((old) => isExact(sharedBy(lineage, old.master.replication.history, history))))
      this.#await((done) => survey(watch, settings.clock, history, done))
    if (watch.isMasterSuspected && this.#unsettled.some((old) => sameAddress(old.address, master.address)))
      this.#awaitOutcome()
    this.#settleIfFinal()
  }

  /** A restarted master changes its ID when its first replica connects. Moving on would end the wait for its marker. */
  #historyChanged(record: WriteRecord, master: Sighting): void {
    const { marker, redis } = this.#parts
    const move = (): void => {
      if (record === this.#active) this.#moveTo(master, false)
    }
    if (marker && this.#onProgress && redis.status === 'ready') void marker.progress.then(() => nextTick(move))
    else move()
  }

  /** Delays the reports until `done` is called. `start` returns the function that ends the wait. */
  #await(start: (done: () => void) => () => void): void {
    const stop = start(() => {
      stop()
      this.#waits.delete(stop)
      this.#settleIfFinal()
    })
    this.#waits.add(stop)
  }

  #stopWaiting(): void {
    for (const stop of this.#waits) stop()
    this.#waits.clear()
  }

  #takeLastSample(previous: WriteRecord): void {
    this.#await((done) => {
      const { settings, watch } = this.#parts
      const cancel = afterSteps(settings.clock, watch.withLatency(ANSWER_MS), done)
      previous.onSample = () => {
        if (previous.isCovered) done()
      }
      previous.sampler.request(previous, previous.spans.at(-1)?.by)
      return () => {
        cancel()
        previous.leave()
      }
    })
  }

  /** A master that returns during its own failover is usually replaced, and only its successor shows what is lost. */
  #awaitOutcome(): void {
    const { watch, settings } = this.#parts
    this.#await((done) => {
      const cancel = settings.clock.after(SILENCE_MS, done)
      const stopWatching = watch.onChange(() => watch.isMasterSuspected || done())
      return () => {
        cancel()
        stopWatching()
      }
    })
  }

  /** A new connection reads the marker itself. That of a closed pool connection is read on a side connection. */
  #awaitMarker({ address }: Sighting, isNewConnection: boolean): void {
    const { redis, marker } = this.#parts
    const location = redis.status === 'end' ? marker?.location : undefined
    if (!isNewConnection && !location) {
      this.#divideAt(undefined)
      return
    }
    this.#await((done) => {
      const stopped = new AbortController()
      const onProgress = (progress: MarkerProgress | undefined): void => {
        if (this.#onProgress !== onProgress) return
        this.#progress = this.#hasMissedMarker && progress?.wasMissing ? undefined : progress
        this.#hasMissedMarker = false
        this.#onProgress = undefined
        this.#divideAt(this.#progress)
        done()
      }
      this.#onProgress = onProgress
      if (location) void readMarker(location, address, this.#parts, stopped.signal).then(onProgress)
      return () => {
        stopped.abort()
        this.#hasMissedMarker ||= this.#onProgress === onProgress
        this.#onProgress = undefined
      }
    })
  }

  #divideAt(progress: MarkerProgress | undefined): void {
    for (const record of this.#unsettled) record.spans = divide(record.spans, progress?.done ?? -Infinity)
  }

  /** A report cannot be withdrawn, and a switch that is rolled back brings back the writes that its master lacked. */
  readonly #settleIfFinal = (): void => {
    if (this.#waits.size > 0 || this.#unsettled.length === 0) return
    if (this.#isFinal) this.#settle()
    else this.#stopWatching ??= this.#parts.watch.onChange(this.#settleIfFinal)
  }

  get #isFinal(): boolean {
    const { master, facts, isFenced } = this.#parts.watch
    // While writes are held, a promotion that was rolled back can still take effect.
    return !facts.isProvisional && !isFenced && (master === undefined || sameAddress(master, this.#record?.address))
  }

  #settle(): void {
    this.#stopWatching?.()
    this.#stopWatching = undefined
    const current = this.#record
    if (!current) return
    const kept = this.#unsettled.splice(0).flatMap((previous) => this.#compare(previous, current))
    current.spans = [...kept, ...current.spans]
    // Later samples show that this master and its replicas have stored the surviving writes too.
    if (kept.length > 0 && current === this.#active) current.sampler.request(current)
  }

  /** Reports the writes of `previous` that `next` may lack, and returns the others. */
  #compare(previous: WriteRecord, next: WriteRecord): Span[] {
    const { watch, settings } = this.#parts
    const { master, address } = next
    const masterSince = watch.facts.masterSince({ address, epoch: watch.topology.epoch })
    const comparison = compare(previous, { master, masterSince, sightings: watch.facts.sightings.all })
    const evidence = { ...comparison.evidence, progress: this.#progress }
    const { atLeast, unreplicated, atMost, kept, doubtful } = boundsOf(previous.spans, evidence)
    const [first, last] = [doubtful[0], doubtful.at(-1)]
    if (first && last) {
      // A client that is closed in the middle of a switch cannot know which master will remain.
      const isFinal = this.#isFinal
      const finalFateOf = (span: Span): Fate => (isFinal ? fateOf(span, evidence) : 'unknown')
      const isByMarker = doubtful.every((span) => finalFateOf(span) === 'missing')
      this.#report({
        masterName: settings.masterName,
        atLeast: isFinal ? atLeast : 0,
        atMost,
        unreplicated: isFinal ? unreplicated : 0,
        reason: isByMarker ? 'marker' : isFinal ? comparison.reason : 'unconfirmed-master',
        from: previous.address,
        to: address,
        since: first.since,
        until: last.until,
        commands: this.#journal?.take(doubtful, finalFateOf),
      })
    }
    return next.inherited(kept, previous, comparison)
  }

  #count({ atLeast, atMost }: WritesLostEvent): void {
    this.lost = { atLeast: this.lost.atLeast + atLeast, atMost: this.lost.atMost + atMost }
  }

  #report(event: WritesLostEvent): void {
    this.#count(event)
    nextTick(() => {
      writesLost.publish(event)
      this.#parts.redis.emit('writes-lost', event)
    })
  }
}
