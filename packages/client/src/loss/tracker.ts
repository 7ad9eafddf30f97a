import { sameAddress } from '../base/address.js'
import { afterSteps } from '../base/clock.js'
import { serverOf } from '../connection/server-identity.js'
import type { ClientSettings } from '../connection/settings.js'
import { hook, type Internals, type Sendable } from '../ioredis/internals.js'
import type { MasterWatch } from '../topology/master-watch.js'
import { boundsOf, cover, isBeyond, type Span } from './bounds.js'
import type { LossGroup, Orphan } from './group.js'
import type { Journal } from './journal.js'
import { hasParent, type Lineage, sharedOffset, withBranch } from './lineage.js'
import { type Master, WriteRecord } from './record.js'
import type { WritesLostEvent } from './report.js'

/** How long a report waits for the last sample of a replaced master. */
const LAST_SAMPLE_MS = 250

/**
 * How long the writes of a closed pool connection are tracked after the replicas have acknowledged them. When a
 * partition ends, a replica can still acknowledge writes of a master that has been replaced.
 */
const ORPHAN_MS = 60_000

let hasWarned = false

const warnWithoutInfo = (): void => {
  if (hasWarned) return
  hasWarned = true
  process.emitWarning(
    'Lost writes are not reported, because this Redis user may not call INFO. Grant +info, or set failover.reportLoss to false.',
    { type: 'SwitchmasterWarning', code: 'SWITCHMASTER_LOSS_NOT_REPORTED' },
  )
}

export interface TrackerParts {
  readonly redis: Internals
  readonly settings: ClientSettings
  readonly watch: MasterWatch
  readonly journal: Journal | undefined
  readonly report: (event: WritesLostEvent) => void
}

/** Carries a client's record of writes from each master to the next, and reports what the next one lacks. */
export class LossTracker implements Orphan {
  group: LossGroup | undefined
  readonly #parts: TrackerParts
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

  constructor(parts: TrackerParts) {
    this.#parts = parts
    hook(parts.redis, 'setStatus', (base, status, argument) => {
      if (status === 'ready') this.#connected()
      else if (status === 'close') this.#active?.seal()
      else if (status === 'end') this.#ended()
      base(status, argument)
    })
  }

  /** The serial number of the next acknowledged write. */
  get nextSerial(): number {
    return this.#serial + 1
  }

  /** Counts a reply of the connection, after the writes that it has acknowledged. */
  replied(): void {
    this.#active?.floor.replied()
  }

  /** `isLate` means that the reply was withheld, so that the write's place in the history is unknown. */
  acknowledged(write: Sendable, isLate: boolean, isChange: boolean, db: number, transaction?: number): void {
    const record = this.#active
    if (record) {
      record.add(++this.#serial, isLate ? -1 : record.floor.offset, isChange)
      this.#parts.journal?.add(this.#serial, write, db, isChange, transaction)
    } else if (this.#parts.redis.status === 'ready') warnWithoutInfo()
  }

  /** The client has changed its credentials on an open connection. */
  authenticated(): void {
    if (this.#parts.redis.status === 'ready') this.#active?.sampler.authenticated(this.#active)
  }

  #connected(): void {
    const { address, runId, replication } = serverOf(this.#parts.redis.stream) ?? {}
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
      const { status, commandQueue } = this.#parts.redis
      if (status === 'end' && this.#hasExpired(next)) this.stop()
      else if (sample.history === master.replication.history) next.floor.raise(sample.offset, commandQueue.length)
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
    const { settings, journal, report } = this.#parts
    const { history, offset } = next.master.replication
    // The client is back on this history, and had all these replies before it connected again.
    if (previous.master.replication.history === history) cover(previous.spans, Infinity, offset)
    const shared = sharedOffset(this.#lineage, previous.master.replication.history, history)
    const { atLeast, atMost, kept, doubtful } = boundsOf(previous.spans, shared)
    const [first, last] = [doubtful[0], doubtful.at(-1)]
    if (!first || !last) return kept
    // A client that is closed in the middle of a switch cannot know which master will remain.
    const isFinal = this.#isFinal
    report({
      masterName: settings.masterName,
      atLeast: isFinal ? atLeast : 0,
      atMost,
      from: previous.address,
      to: next.address,
      since: first.since,
      until: last.until,
      commands: journal?.take(doubtful, (span) => isFinal && isBeyond(span, shared)),
    })
    return kept
  }
}
