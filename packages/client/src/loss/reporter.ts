import { channel } from 'node:diagnostics_channel'
import { sameAddress } from '../base/address.js'
import { afterSteps, nextTick } from '../base/clock.js'
import { SwitchmasterError } from '../base/errors.js'
import { specOf } from '../commands/spec.js'
import type { Access } from '../connection/access.js'
import { selectedBy } from '../delivery/databases.js'
import { mayHaveRun } from '../delivery/history.js'
import type { Stats } from '../delivery/tally.js'
import type { Adapter } from '../ioredis/adapter.js'
import { type Item, onSettled, type Sendable } from '../ioredis/command.js'
import type { Deliver, Stage, Status } from '../ioredis/stage.js'
import type { JournalLimits } from '../options/loss.js'
import { serverOf } from '../server/description.js'
import { databaseOf } from '../session/session.js'
import { type Transaction, transactionOf } from '../session/transactions.js'
import { boundsOf, cover, isBeyond, type Span } from './bounds.js'
import { changeOf } from './change.js'
import type { LossGroup, Orphan } from './group.js'
import { Journal } from './journal.js'
import { hasParent, type Lineage, sharedOffset, withBranch } from './lineage.js'
import type { MarkerEvidence } from './marker-evidence.js'
import { type Master, WriteRecord } from './record.js'
import type { WritesLostEvent } from './report.js'

/** How long a report waits for the last sample of a replaced master. */
const LAST_SAMPLE_MS = 250

/**
 * How long the writes of a closed pool connection are tracked after the replicas have acknowledged them. When a
 * partition ends, a replica can still acknowledge writes of a master that has been replaced.
 */
const ORPHAN_MS = 60_000

const writesLost = channel('switchmaster:writes-lost')

/** No command takes this for a reply which shows that nothing has changed. */
const UNKNOWN_REPLY = 1

/** WATCH and MULTI are refused inside a transaction without aborting it, and have no element in EXEC's reply. */
const queuedIn = ({ commands }: Transaction): Sendable[] =>
  commands.filter((command) => [undefined, 'unwatch'].includes(specOf(command).control))

type Withheld = Sendable & { wasWithheld?: true }

let hasWarned = false

const warnWithoutInfo = (): void => {
  if (hasWarned) return
  hasWarned = true
  process.emitWarning(
    'Lost writes are not reported, because this Redis user may not call INFO. Grant +info, or set failover.reportLoss to false.',
    { type: 'SwitchmasterWarning', code: 'SWITCHMASTER_LOSS_NOT_REPORTED' },
  )
}

interface LossParts extends Access {
  readonly redis: Adapter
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
  readonly #parts: LossParts
  readonly #journal: Journal | undefined
  #record: WriteRecord | undefined
  /** The record while it takes writes: not after the client has ended, nor on a connection without INFO. */
  #active: WriteRecord | undefined
  #lineage: Lineage = new Map()
  #serial = 0
  /** For a closed pool connection: since when all its writes are known to be replicated. */
  #replicatedSince: number | undefined
  /** The records of earlier masters that have not been compared with the current one, oldest first. */
  #unsettled: WriteRecord[] = []
  /** Defined while a report waits for the last sample of the previous master. */
  #stopSampling: (() => void) | undefined
  /** Defined while a report waits for the sentinels to confirm the current master. */
  #stopWatching: (() => void) | undefined

  constructor(parts: LossParts, journal: JournalLimits | undefined) {
    this.#parts = parts
    this.#journal = journal && new Journal(journal)
  }

  status(status: Status): void {
    if (status === 'ready') this.#connected()
    else if (status === 'close') this.#active?.seal()
    else if (status === 'end') this.#ended()
  }

  reply(item: Item, reply: unknown, next: Deliver): void {
    const command: Withheld = item.command
    const wasAwaited = !command.isSettled && !command.wasWithheld
    next(item, reply)
    if (reply instanceof Error) {
      if (wasAwaited && reply instanceof SwitchmasterError && reply.outcome === 'executed')
        this.#executedWithoutReply(command)
      return
    }
    if (wasAwaited && command.isResolved) this.#acknowledged(command, reply, false)
    else if (wasAwaited && !command.isSettled) {
      // The command is acknowledged if its reply is delivered later, or if it is retried.
      command.wasWithheld = true
      onSettled(command, (error, late) => error || this.#acknowledged(command, late, true))
    }
    // The sampler's connection must not outlast a rotation of the credentials.
    if (command.name === 'auth' && this.#parts.redis.status === 'ready')
      this.#active?.sampler.authenticated(this.#active)
    this.#active?.floor.replied()
  }

  /** Emits a report of a side connection, which has published it already, as a report of this client. */
  forward(event: WritesLostEvent): void {
    this.#count(event)
    this.#parts.redis.emit('writes-lost', event)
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
      for (const [index, member] of queuedIn(transaction).entries()) {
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
  #executed(write: Sendable, reply: unknown, trigger: Sendable, isLate: boolean, db: number, group?: number): void {
    const change = changeOf(write, reply, this.#parts.watch.facts)
    if (change === 'none') return
    // The first execution of a retried command may have survived.
    const isChange = change === 'certain' && !mayHaveRun(trigger)
    const active = this.#active
    if (active) {
      active.add(++this.#serial, isLate ? -1 : active.floor.offset, isChange)
      this.#journal?.add(this.#serial, write, db, isChange, group)
    } else if (this.#parts.redis.status === 'ready') warnWithoutInfo()
  }

  #connected(): void {
    const { address, runId, replication } = serverOf(this.#parts.redis.socket) ?? {}
    if (address && runId && replication) {
      const master = { address, runId, replication }
      this.#moveTo(master, replication.offset)
      this.group?.connected(master)
    } else this.stop()
  }

  #ended(): void {
    const hasWrites = this.#unsettled.length > 0 || Boolean(this.#active?.spans.length)
    if (!hasWrites || !this.group?.adopt(this)) this.stop()
  }

  #hasExpired(record: WriteRecord): boolean {
    const now = this.#parts.settings.clock.now()
    this.#replicatedSince =
      record.isReplicated && this.#unsettled.length === 0 ? (this.#replicatedSince ?? now) : undefined
    return now - (this.#replicatedSince ?? now) > ORPHAN_MS
  }

  follow(master: Master): void {
    if (master.runId !== this.#record?.master.runId) this.#moveTo(master, -1)
  }

  stop(): void {
    this.group?.release(this)
    this.#stopSampling?.()
    this.#settle()
    this.#active?.seal()
    this.#active?.sampler.leave(this.#active)
    this.#active = undefined
  }

  #moveTo(master: Master, floor: number): void {
    this.#stopSampling?.()
    const previous = this.#record
    const canSample = this.#active !== undefined
    const next = new WriteRecord(master, floor, this.#parts.settings)
    next.onSample = (sample) => {
      if (next !== this.#active || sample.role !== 'master') return
      const { status, queues } = this.#parts.redis
      if (status === 'end' && this.#hasExpired(next)) this.stop()
      else if (sample.history === master.replication.history) next.floor.raise(sample.offset, queues.inFlight.length)
      // Commands are in flight on the client's connection, so this sample is no lower bound for them.
      else this.#moveTo({ ...master, replication: sample }, -1)
    }
    this.#record = next
    this.#active = next
    this.#lineage = withBranch(this.#lineage, master.replication)
    if (!previous) return
    previous.seal()
    const isSameServer = previous.master.runId === master.runId
    const isSameHistory = previous.master.replication.history === master.replication.history
    // The server has changed its replication ID at an unknown moment, so these writes may belong to either history.
    if (isSameServer && !isSameHistory) for (const span of previous.spans) if (span.upTo === Infinity) span.after = -1
    // A master takes a new ID, and keeps its data, when it creates or frees its replication backlog.
    if (isSameServer && (isSameHistory || !hasParent(master.replication))) {
      next.spans = previous.spans
      previous.spans = []
      if (!next.isCovered) next.sampler.request(next)
    }
    if (previous.spans.length > 0) this.#unsettled.push(previous)
    if (previous.isCovered || isSameServer || !canSample) previous.sampler.leave(previous)
    else this.#takeLastSample(previous)
    this.#settleIfFinal()
  }

  #takeLastSample(previous: WriteRecord): void {
    const stop = (): void => {
      cancel()
      previous.sampler.leave(previous)
      this.#stopSampling = undefined
    }
    const done = (): void => {
      stop()
      this.#settleIfFinal()
    }
    const cancel = afterSteps(this.#parts.settings.clock, LAST_SAMPLE_MS, done)
    this.#stopSampling = stop
    previous.onSample = () => {
      if (previous.isCovered) done()
    }
    previous.sampler.request(previous)
  }

  /** A report cannot be withdrawn, and a switch that is rolled back brings back the writes that its master lacked. */
  readonly #settleIfFinal = (): void => {
    if (this.#stopSampling || this.#unsettled.length === 0) return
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
    // Up to the shared offset the histories are equal, so the offsets of the surviving writes stay valid.
    current.spans = [...kept, ...current.spans]
  }

  /** Reports the writes of `previous` that `next` may lack, and returns the others. */
  #compare(previous: WriteRecord, next: WriteRecord): Span[] {
    const { history, offset } = next.master.replication
    // The client is back on this history, and had all these replies before it connected again.
    if (previous.master.replication.history === history) cover(previous.spans, Infinity, offset)
    const shared = sharedOffset(this.#lineage, previous.master.replication.history, history)
    const { atLeast, atMost, kept, doubtful } = boundsOf(previous.spans, shared)
    const [first, last] = [doubtful[0], doubtful.at(-1)]
    if (!first || !last) return kept
    // A client that is closed in the middle of a switch cannot know which master will remain.
    const isFinal = this.#isFinal
    this.#report({
      masterName: this.#parts.settings.masterName,
      atLeast: isFinal ? atLeast : 0,
      atMost,
      from: previous.address,
      to: next.address,
      since: first.since,
      until: last.until,
      commands: this.#journal?.take(doubtful, (span) => isFinal && isBeyond(span, shared)),
    })
    return kept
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
