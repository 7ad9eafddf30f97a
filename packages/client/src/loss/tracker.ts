import { afterSteps } from '../base/clock.js'
import { serverOf } from '../connection/server-identity.js'
import type { ClientSettings } from '../connection/settings.js'
import { hook, type Internals, type Sendable } from '../ioredis/internals.js'
import type { HistoryPoint } from '../server/replication.js'
import { boundsOf, isBeyond } from './bounds.js'
import type { Journal } from './journal.js'
import { hasParent, type Lineage, sharedOffset, withBranch } from './lineage.js'
import { type Master, WriteRecord } from './record.js'
import type { WritesLostEvent } from './report.js'

/** How long a report waits for the last sample of a replaced master. */
const LAST_SAMPLE_MS = 250

const NO_SAMPLE: HistoryPoint = { history: '', offset: -1 }

let hasWarned = false

const warnWithoutInfo = (): void => {
  if (hasWarned) return
  hasWarned = true
  process.emitWarning(
    'Lost writes are not reported, because this Redis user may not call INFO. Grant +info, or remove failover.reportLoss and failover.journal.',
    { type: 'SwitchmasterWarning', code: 'SWITCHMASTER_LOSS_NOT_REPORTED' },
  )
}

export interface TrackerParts {
  readonly redis: Internals
  readonly settings: ClientSettings
  readonly journal: Journal | undefined
  readonly report: (event: WritesLostEvent) => void
}

/** Carries a client's record of writes from each master to the next, and reports what the next one lacks. */
export class LossTracker {
  readonly #parts: TrackerParts
  #record: WriteRecord | undefined
  /** The record while it takes writes: not after the client has ended, nor on a connection without INFO. */
  #active: WriteRecord | undefined
  #lineage: Lineage = new Map()
  #serial = 0
  /** Defined while a report waits for the last sample of the previous master. */
  #conclude: (() => void) | undefined

  constructor(parts: TrackerParts) {
    this.#parts = parts
    hook(parts.redis, 'setStatus', (base, status, argument) => {
      if (status === 'ready') this.#connected()
      else if (status === 'close') this.#active?.seal()
      else if (status === 'end') this.#stop()
      base(status, argument)
    })
  }

  /** A point that the master has passed before any command that is issued now. */
  get latest(): HistoryPoint {
    return this.#active?.sampler.latest ?? NO_SAMPLE
  }

  /** The serial number of the next acknowledged write. */
  get nextSerial(): number {
    return this.#serial + 1
  }

  acknowledged(write: Sendable, sentAfter: HistoryPoint, isChange: boolean, db?: number, transaction?: number): void {
    if (this.#active) {
      this.#active.add(++this.#serial, sentAfter, isChange)
      this.#parts.journal?.add(this.#serial, write, db, isChange, transaction)
    } else if (this.#parts.redis.status === 'ready') warnWithoutInfo()
  }

  /** The client has changed its credentials on an open connection. */
  authenticated(): void {
    if (this.#parts.redis.status === 'ready') this.#active?.sampler.authenticated(this.#active)
  }

  #connected(): void {
    const { address, runId, replication } = serverOf(this.#parts.redis.stream) ?? {}
    if (address && runId && replication) this.#moveTo({ address, runId, replication }, replication.offset)
    else this.#stop()
  }

  #stop(): void {
    this.#conclude?.()
    this.#active?.seal()
    this.#active?.sampler.leave(this.#active)
    this.#active = undefined
  }

  #moveTo(master: Master, floor: number): void {
    this.#conclude?.()
    const previous = this.#record
    const canSample = this.#active !== undefined
    const next = new WriteRecord(master, floor, this.#parts.settings)
    next.onSample = (sample) => {
      // Commands are in flight on the client's connection, so this sample is no lower bound for them.
      if (next === this.#active && sample.role === 'master' && sample.history !== master.replication.history)
        this.#moveTo({ ...master, replication: sample }, -1)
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
      previous.sampler.leave(previous)
      if (!next.isCovered) next.sampler.request(next)
    } else if (previous.isCovered || isSameServer || !canSample) this.#compare(previous, next)
    else this.#compareAfterSample(previous, next)
  }

  #compareAfterSample(previous: WriteRecord, next: WriteRecord): void {
    const conclude = (): void => {
      cancel()
      previous.onSample = () => {}
      this.#conclude = undefined
      this.#compare(previous, next)
    }
    const cancel = afterSteps(this.#parts.settings.clock, LAST_SAMPLE_MS, conclude)
    this.#conclude = conclude
    previous.onSample = () => {
      if (previous.isCovered) conclude()
    }
    previous.sampler.request(previous)
  }

  #compare(previous: WriteRecord, next: WriteRecord): void {
    const { settings, journal, report } = this.#parts
    previous.sampler.leave(previous)
    const shared = sharedOffset(this.#lineage, previous.master.replication.history, next.master.replication.history)
    const { atLeast, atMost, kept, doubtful } = boundsOf(previous.spans, shared)
    // Up to the shared offset the two histories are equal, so the offsets of these writes stay valid.
    next.spans = [...kept, ...next.spans]
    const [first, last] = [doubtful[0], doubtful.at(-1)]
    if (!first || !last) return
    report({
      masterName: settings.masterName,
      atLeast,
      atMost,
      from: previous.address,
      to: next.address,
      since: first.since,
      until: last.until,
      commands: journal?.take(doubtful, (span) => isBeyond(span, shared)),
    })
  }
}
